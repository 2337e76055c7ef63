#include "conformance/engine/health_output.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

TEST(HealthTable, ExplainsItsColumnsAndNamesTheMissingOnes) {
  const std::string table = HealthTable({.node_checks = {{"a", {{"api", CheckOutcome::kFailed}}}}});
  EXPECT_THAT(table, testing::HasSubstr("\n(-: not checked; api: paths to and from the API server)\n"
                                        "checked on no node: state, start, "));
}

}  // namespace
}  // namespace kp::conformance
