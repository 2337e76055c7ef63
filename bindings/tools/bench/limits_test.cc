#include "bindings/tools/bench/limits.h"

#include <gtest/gtest.h>

namespace kp::cli {
namespace {

TEST(MachineLimits, TheTightestOneApplies) {
  const MachineLimits limits{.sync_seconds = 0.009, .round_trip_seconds = 0.001, .copied_bytes_per_second = 1e6};
  EXPECT_DOUBLE_EQ(limits.OfReads(2, 10), 2000);
  EXPECT_DOUBLE_EQ(limits.OfWrites(2, 10), 200);
  EXPECT_DOUBLE_EQ(limits.OfReads(2, 1e5), 10);
  EXPECT_DOUBLE_EQ(limits.OfWrites(2, 1e5), 10);
}

TEST(MachineLimits, TlsCostsBothEndsTheirShareOfTheCores) {
  const MachineLimits limits{.sent_bytes_per_second = 500, .encrypted_bytes_per_second = 1000};
  EXPECT_DOUBLE_EQ(limits.OfTls(1, 250), 1);
  EXPECT_DOUBLE_EQ(limits.OfTls(2, 25), 20);
}

}  // namespace
}  // namespace kp::cli
