#include "chaos/run/run.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "chaos/run/judge.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/injection/faults/fault_table.h"
#include "properties/history/formats.h"
#include "reference/base/mutant.h"

namespace kp::chaos {
namespace {

using history::Event;
using history::EventType;

struct Plan {
  std::string workload = "cas-register";
  std::string faults;
  uint64_t seed = 1;
  Duration time = 10s;
  double rate = 200;
  std::function<bool(const std::vector<Event>&)> observe;
  int members = 3;
};

RunResult Simulate(const Plan& plan) {
  fixtures::SimCluster cluster({.seed = plan.seed, .members = plan.members, .store_only = true});
  EXPECT_TRUE(cluster.AwaitReady());
  auto result = Run(cluster, {.workload = *workloads::FindWorkload(plan.workload),
                              .faults = *ParseFaults(plan.faults),
                              .clients = 5,
                              .time = plan.time,
                              .rate = plan.rate,
                              .seed = plan.seed,
                              .until_bad = true,
                              .observe = plan.observe});
  EXPECT_TRUE(result.ok()) << result.status().ToString();
  return *std::move(result);
}

std::string Verdict(const RunResult& result, const std::string& workload) {
  const auto verdict = Judge(result.events, workloads::FindWorkload(workload)->checkers);
  if (!verdict.ok()) return verdict.error().ToString();
  return verdict->valid == checkers::Valid::kTrue ? "valid" : verdict->explanation;
}

TEST(Run, EveryWorkloadOfAStoreIsValidWhileItsLeaderIsKilled) {
  for (const workloads::Workload& workload : workloads::Workloads()) {
    const std::string& name = workload.name;
    if (workload.on_api) continue;
    const RunResult result = Simulate({.workload = name, .faults = "kill:leader:every=2s:for=1s", .time = 5s});
    EXPECT_EQ(Verdict(result, name), "valid") << name;
    EXPECT_FALSE(result.stopped) << name;
    std::set<std::string> succeeded;
    for (const Event& event : result.events) {
      if (event.type == EventType::kOk) succeeded.insert(event.function);
    }
    // Transactions are one function.
    EXPECT_GE(succeeded.size(), succeeded.contains("txn") ? 1u : 2u) << name;
    EXPECT_GT(result.faults.at("kill").bit, 0) << name;
  }
}

TEST(Run, EveryFaultOfASimulatedStoreIsInjectedAndSurvived) {
  fixtures::SimCluster any({.members = 3, .store_only = true});
  for (const fixtures::FaultInfo& fault : FaultsIn(Scope::kProcess)) {
    const std::string name(fault.name);
    if (!CheckFaults(*ParseFaults(name), any).ok()) continue;
    const RunResult result = Simulate({.faults = name + ":every=1500ms:for=1s", .time = 9s});
    EXPECT_EQ(Verdict(result, "cas-register"), "valid") << name;
    EXPECT_TRUE(result.recovered) << name;
    ASSERT_TRUE(result.faults.contains(name));
    EXPECT_GT(result.faults.at(name).bit, 0) << name;
  }
}

RunResult SimulateThreeServers(const std::string& workload, uint64_t seed) {
  fixtures::SimCluster cluster({.seed = seed, .members = 3, .apiservers = 3, .nodes = 1});
  EXPECT_TRUE(cluster.AwaitReady());
  return *Run(
      cluster,
      {.workload = *workloads::FindWorkload(workload),
       .faults = *ParseFaults("reset:apiserver:every=500ms,kill:leader:every=4s:for=1s,delay:one:every=2s:for=1s"),
       .clients = 6,
       .time = 8s,
       .rate = 100,
       .seed = seed});
}

TEST(Run, EveryWorkloadOfTheApiIsValidUnderFaults) {
  for (const workloads::Workload& workload : workloads::Workloads()) {
    if (!workload.on_api) continue;
    EXPECT_EQ(Verdict(SimulateThreeServers(workload.name, 1), workload.name), "valid") << workload.name;
  }
}

TEST(Run, RepeatedWatchEventsAreNoticed) {
  SetActiveMutant("apiserver-watch-repeats-events");
  const std::string verdict = Verdict(SimulateThreeServers("kube-objects", 1), "kube-objects");
  SetActiveMutant("");
  EXPECT_NE(verdict.find("was delivered twice"), std::string::npos) << verdict;
}

std::string VerdictOnListsOfThreeServers(uint64_t seed) {
  const RunResult result = SimulateThreeServers("kube-list", seed);
  const auto saw_value = [](const Event& e) {
    return e.type == EventType::kOk && e.function == "read" && !e.value.is_null();
  };
  EXPECT_GT(std::ranges::count_if(result.events, saw_value), 20);
  return Verdict(result, "kube-list");
}

TEST(Run, ListsFromTheCachesOfSeveralApiServersAreLinearizable) {
  for (uint64_t seed = 1; seed <= 3; ++seed) EXPECT_EQ(VerdictOnListsOfThreeServers(seed), "valid") << seed;
}

TEST(Run, StaleListsAreNoticed) {
  SetActiveMutant("apiserver-list-is-one-behind");
  EXPECT_NE(VerdictOnListsOfThreeServers(1), "valid");
  SetActiveMutant("");
}

TEST(Run, EqualSeedsGiveEqualRecordings) {
  const auto text = [](uint64_t seed) {
    const Plan plan{.faults = "kill:one,partition:random-halves,delay:all", .seed = seed};
    return history::WriteHistory(Simulate(plan).events, history::Format::kJsonl);
  };
  const std::string first = text(3);
  EXPECT_EQ(first, text(3));
  EXPECT_NE(first, text(4));
}

TEST(Run, AnObserverStopsItAtOnce) {
  const RunResult result = Simulate({.observe = [](const auto& events) { return events.size() < 100; }});
  EXPECT_TRUE(result.stopped);
  EXPECT_EQ(result.events.size(), 100u);
}

// A run that never fails proves nothing: with these bugs it does, by one of a few seeds, and ends there.
struct Hunt {
  const char* mutant;
  const char* faults;
  Duration time = 5s;
  double rate = 2000;
  int members = 3;
};
class Caught : public testing::TestWithParam<Hunt> {
 protected:
  static constexpr int kCaught = 42;
  static void Run() {
    SetActiveMutant(GetParam().mutant);
    const Hunt& hunt = GetParam();
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      const RunResult result = Simulate({.workload = "register",
                                         .faults = hunt.faults,
                                         .seed = seed,
                                         .time = hunt.time,
                                         .rate = hunt.rate,
                                         .members = hunt.members});
      if (result.stopped && Verdict(result, "register") != "valid") std::exit(kCaught);
    }
    std::exit(0);
  }
};

TEST_P(Caught, BySomeSeed) { EXPECT_EXIT(Run(), testing::ExitedWithCode(kCaught), ""); }

INSTANTIATE_TEST_SUITE_P(
    Mutants, Caught,
    testing::Values(Hunt{"", "lying-sync:all:every=1s:for=10m,power-cut:all:every=1500ms:for=100ms"},
                    Hunt{"wal-ack-before-sync", "power-cut:all:every=1500ms:for=100ms"},
                    Hunt{"raft-leader-counts-undurable", "power-cut:majority:every=1500ms:for=100ms"},
                    Hunt{"raft-ack-before-quorum", "partition:leader"},
                    // Of those that are left, two that do not see each other ask the same two for
                    // their votes, at one time: answers are slow. All know as much, for little is
                    // written.
                    Hunt{"raft-vote-twice",
                         "kill:leader:every=5s:for=2s,partition:bridge:every=1s:for=10m,"
                         "delay:all:every=1s:for=10m:amount=200ms",
                         120s, 20, 5}),
    [](const auto& info) {
      std::string name = *info.param.mutant ? info.param.mutant : "none_but_disks_lie";
      std::ranges::replace(name, '-', '_');
      return name;
    });

TEST(Run, WhatAClusterCannotDoIsRefusedBeforehand) {
  fixtures::SimCluster cluster({.members = 1, .store_only = true});
  const auto of = [&](const char* workload, const char* faults) {
    return chaos::Run(cluster, {.workload = *workloads::FindWorkload(workload), .faults = *ParseFaults(faults)})
        .status();
  };
  EXPECT_EQ(of("kube-register", "").message(),
            "workload kube-register needs apiserver, which this cluster does not offer");
  EXPECT_EQ(of("register", "kill:apiserver").message(),
            "fault \"kill\": unknown target \"apiserver\"; expected one of one, leader, follower, minority, majority, "
            "all, any, or the "
            "name of a process or component");
}

}  // namespace
}  // namespace kp::chaos
