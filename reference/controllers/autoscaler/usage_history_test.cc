#include "reference/controllers/autoscaler/usage_history.h"

#include <gtest/gtest.h>

namespace kp::controllers {
namespace {

class UsageHistoryTest : public testing::Test {
 protected:
  // The usage that counts for the pod after a look at this time; -1 for none.
  int64_t Look(Duration time, std::optional<int64_t> sample, const char* metric = "cpu", const char* uid = "1") {
    const api::Value pod = api::Obj({{"metadata", api::Obj({{"name", "a"}, {"uid", uid}})}});
    PodUsages latest;
    if (sample) latest["a"] = {*sample, WallTime{} + time, 10s};
    const PodUsages averages = history_.Average(metric, {api::PodView(pod)}, latest, WallTime{} + time);
    return averages.empty() ? -1 : averages.at("a").milli;
  }

  UsageHistory history_;
};

TEST_F(UsageHistoryTest, AveragesTheLastMinuteAndCountsEachSampleOnce) {
  EXPECT_EQ(Look(0s, 900), 900);
  EXPECT_EQ(Look(30s, 100), 500);
  EXPECT_EQ(Look(30s, 100), 500);
  EXPECT_EQ(Look(60s, 200), 150);
}

TEST_F(UsageHistoryTest, StandsInForMissingSamplesForFiveMinutes) {
  Look(0s, 900);
  EXPECT_EQ(Look(300s, std::nullopt), 900);
  EXPECT_EQ(Look(301s, std::nullopt), -1);
}

TEST_F(UsageHistoryTest, KeepsMetricsAndPodsOfTheSameNameApart) {
  Look(0s, 900);
  EXPECT_EQ(Look(15s, 100, "memory"), 100);
  EXPECT_EQ(Look(15s, 100, "cpu", "2"), 100);
}

}  // namespace
}  // namespace kp::controllers
