#include "chaos/experiments/host/generator/steady_load.h"

#include <gtest/gtest.h>

#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::chaos {
namespace {

TEST(SteadyLoad, KeepsAHighRateInShortBurstsWhileNoCallReturns) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 0});
  std::map<Time, int> starts;
  const auto start = [&](int64_t) {
    ++starts[cluster.env().Now()];
    return std::make_unique<TrafficCall>(cluster.env());
  };
  const SteadyLoad load(cluster.env(), {.rate = 200000, .start = start});
  cluster.Pump([] { return false; }, 100ms);
  int sent = 0;
  for (const auto& [time, calls] : starts) {
    EXPECT_LE(calls, 64);
    sent += calls;
  }
  EXPECT_NEAR(sent, 20000, 400);
}

TEST(SteadyLoad, ReportsTheCallsInFlightAfterAStop) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 0});
  std::vector<Duration> expired;
  SteadyLoad load(cluster.env(), {.rate = 0.5,
                                  .timeout = 10s,
                                  .delay = 1s,
                                  .start = [&](int64_t) { return std::make_unique<TrafficCall>(cluster.env()); },
                                  .on_result = [&](Duration at, const CallResult&) { expired.push_back(at); }});
  cluster.Pump([] { return false; }, 4s);
  load.Stop();
  EXPECT_FALSE(load.is_drained());
  ASSERT_TRUE(cluster.Pump([&] { return load.is_drained(); }, 1min));
  EXPECT_EQ(expired, (std::vector<Duration>{1s, 3s}));
}

}  // namespace
}  // namespace kp::chaos
