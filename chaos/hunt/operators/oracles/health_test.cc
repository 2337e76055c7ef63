#include "chaos/hunt/operators/oracles/health.h"

#include <gtest/gtest.h>

namespace kp::chaos::operators {
namespace {

TEST(Health, AMissingObjectHasNoVerdictOnlyIfAnOperatorThatIsCutOffHasCreatedNothing) {
  const Findings missing = {{.rule = rule::kMissing, .object = "services a/db"}};
  RunRecord run{.steps = {{}, {.end = {.creations = {{"secrets a/db", 1}}}}}};
  EXPECT_FALSE(MayBeBlocked(run, missing, 0));
  run.is_cut_off = true;
  EXPECT_TRUE(MayBeBlocked(run, missing, 0));
  EXPECT_FALSE(MayBeBlocked(run, missing, 1));
  EXPECT_FALSE(MayBeBlocked(run, {{.rule = rule::kLeftBehind, .object = "services a/db"}}, 0));
}

}  // namespace
}  // namespace kp::chaos::operators
