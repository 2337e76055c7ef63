#include "chaos/faults/schedule.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::chaos {
namespace {

const std::vector<std::string> kProcesses = {
    "apiserver-0", "controller-manager-0", "kubelet-node-1", "kubelet-node-2", "store-0", "store-1", "store-2"};

const std::vector<Choice>& SimulatedChoices() {
  static const std::vector<Choice> kChoices = ChoicesOf(*fixtures::SimCluster({.store_only = true}).faults());
  return kChoices;
}

std::vector<PlannedFault> Draw(uint64_t seed, int count) {
  Schedule schedule(kProcesses, Random(seed), {.choices = SimulatedChoices()});
  std::vector<PlannedFault> faults;
  for (int i = 0; i < count; ++i) faults.push_back(schedule.Next());
  return faults;
}

TEST(Schedule, IsTheSameForTheSameSeedOnly) {
  const auto texts = [](uint64_t seed) {
    std::string text;
    for (const PlannedFault& fault : Draw(seed, 20)) text += FormatDuration(fault.gap) + " " + fault.ToString() + "\n";
    return text;
  };
  EXPECT_EQ(texts(1), texts(1));
  EXPECT_NE(texts(1), texts(2));
}

TEST(Schedule, DrawsEveryChoiceBeforeAnyTwice) {
  std::set<std::string_view> names;
  for (const PlannedFault& fault : Draw(3, static_cast<int>(SimulatedChoices().size()))) {
    EXPECT_TRUE(names.insert(fault.Name()).second) << fault.ToString();
  }
}

TEST(Schedule, KeepsToItsBounds) {
  for (const PlannedFault& fault : Draw(5, 500)) {
    EXPECT_GE(fault.gap, 50ms);
    EXPECT_LE(fault.gap, 1s);
    EXPECT_GE(fault.duration, 100ms);
    EXPECT_LE(fault.duration, 3s);
    EXPECT_NE(fault.fault.process, fault.fault.peer) << fault.ToString();
  }
}

TEST(Schedule, DiskFaultsAreForTheStore) {
  for (const PlannedFault& fault : Draw(7, 500)) {
    if (fault.fault.kind == FaultKind::kFailSync || fault.fault.kind == FaultKind::kFullDisk) {
      EXPECT_EQ(ComponentOf(fault.fault.process), "store") << fault.ToString();
    }
  }
}

TEST(Schedule, BreaksLinksThatAreUsed) {
  for (const PlannedFault& fault : Draw(8, 500)) {
    if (fault.fault.peer.empty()) continue;
    const bool used = ComponentOf(fault.fault.process) == "apiserver" || ComponentOf(fault.fault.peer) == "apiserver" ||
                      (ComponentOf(fault.fault.process) == "store" && ComponentOf(fault.fault.peer) == "store");
    EXPECT_TRUE(used) << fault.ToString();
  }
}

TEST(Schedule, SparesNoComponent) {
  std::map<std::string_view, int> hits;
  const std::vector<PlannedFault> faults = Draw(9, 500);
  for (const PlannedFault& fault : faults) ++hits[ComponentOf(fault.fault.process)];
  for (const char* component : {"apiserver", "controller-manager", "kubelet", "store"}) EXPECT_GT(hits[component], 50);
}

TEST(Schedule, OnlyDrawsTheKindsItMay) {
  Schedule schedule(kProcesses, Random(1), {.choices = {{FaultKind::kKill}, {FaultKind::kPause}}});
  for (int i = 0; i < 50; ++i) {
    const FaultKind kind = schedule.Next().fault.kind;
    EXPECT_TRUE(kind == FaultKind::kKill || kind == FaultKind::kPause);
  }
}

// Programs read them in results.json.
TEST(Schedule, NamesItsFaultsAsInReports) {
  std::set<std::string_view> names;
  for (const PlannedFault& fault : Draw(3, static_cast<int>(SimulatedChoices().size()))) {
    names.insert(fault.Name());
  }
  for (const char* name : {"delay", "fail-sync", "full-disk", "kill", "loss", "one-way-partition", "partition", "pause",
                           "reset-streams", "skew-clock", "stall-disk"}) {
    EXPECT_TRUE(names.contains(name)) << name;
  }
}

TEST(PlannedFault, BreaksALinkInBothDirectionsUnlessItSaysOne) {
  PlannedFault planned{.fault = {.kind = FaultKind::kPartition, .process = "store-0", .peer = "store-1"},
                       .duration = 1200ms};
  EXPECT_EQ(planned.ToString(), "partition store-0 | store-1 for 1.2s");
  EXPECT_EQ(planned.Resolved().Parts(),
            (std::vector<fixtures::Fault>{{.kind = FaultKind::kPartition, .process = "store-0", .peer = "store-1"},
                                          {.kind = FaultKind::kPartition, .process = "store-1", .peer = "store-0"}}));
  planned.one_way = true;
  EXPECT_EQ(planned.ToString(), "one-way-partition store-0 -> store-1 for 1.2s");
  EXPECT_EQ(planned.Resolved().Parts().size(), 1u);
}

}  // namespace
}  // namespace kp::chaos
