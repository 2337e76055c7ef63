#include "chaos/experiments/host/seed_series.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "chaos/faults/store_admin.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::chaos {
namespace {

const chaos::Experiment kExperiment = *chaos::Experiment::Parse(R"(
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: series}
spec:
  cluster: {members: 3, nodes: 1}
  steadyState: [{name: the API answers, path: /readyz}]
  faults: [{fault: kill, target: leader, for: 1s}]
)");

int LeaderOf(fixtures::Cluster& cluster) {
  StoreAdmin admin(cluster);
  std::optional<int> leader;
  admin.FindLeader([&](int found) { leader = found; });
  EXPECT_TRUE(cluster.Pump([&] { return leader.has_value(); }, 60s));
  return leader.value_or(-1);
}

// The leader, its successor after a crash, and the hash of the transcript.
std::string Failover(uint64_t, GroundCluster& ground) {
  auto& cluster = dynamic_cast<fixtures::SimCluster&>(*ground.cluster);
  const std::string first = std::to_string(LeaderOf(cluster));
  cluster.world().Crash("store-" + first);
  cluster.world().RunFor(10s);
  const std::string second = std::to_string(LeaderOf(cluster));
  return first + second + std::to_string(cluster.world().draw_log().hash());
}

TEST(SeedSeries, GivesEachSeedTheClusterThatItHasAlone) {
  const Ground ground;
  for (const uint64_t first : {30, 46}) {
    std::map<uint64_t, std::string> in_series;
    const auto collect = [&](const std::string& text) { in_series.emplace(first + in_series.size(), text); };
    ASSERT_EQ(RunSeeds({kExperiment, ground, first, 5, 1}, Failover, collect), 5U);
    for (const auto& [seed, result] : in_series) {
      auto alone = MakeCluster(kExperiment, ground, seed);
      ASSERT_TRUE(alone.ok()) << alone.status().ToString();
      EXPECT_EQ(result, Failover(seed, *alone)) << "seed " << seed;
    }
  }
}

// Without a new term, the followers would keep the election timeouts of the start.
TEST(SeedSeries, SeedsOfOneStartHaveDifferentLeadersAndSuccessors) {
  const Ground ground;
  ASSERT_EQ(SharedStartOf(kExperiment, 47), 32U);
  std::set<std::string> failovers;
  const auto collect = [&](const std::string& text) { failovers.insert(text.substr(0, 2)); };
  ASSERT_EQ(RunSeeds({kExperiment, ground, 32, 16}, Failover, collect), 16U);
  EXPECT_GT(failovers.size(), 3U) << "of the six pairs that three members can make";
}

}  // namespace
}  // namespace kp::chaos
