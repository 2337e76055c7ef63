#include "chaos/faults/quorum_budget.h"

#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

using fixtures::Fault;
using fixtures::FaultKind;

const std::vector<std::string> kProcesses = {"apiserver-0", "kubelet-node-1", "store-0", "store-1", "store-2"};

TEST(QuorumBudget, SparesAMajority) {
  QuorumBudget budget(kProcesses);
  const Fault first{FaultKind::kKill, "store-0"};
  EXPECT_TRUE(budget.Allows(first));
  budget.Charge(first);
  EXPECT_FALSE(budget.Allows({FaultKind::kPause, "store-1"}));
  EXPECT_TRUE(budget.Allows({FaultKind::kPause, "store-0"}));
  EXPECT_TRUE(budget.Allows({FaultKind::kKill, "apiserver-0"}));
  budget.Refund(first);
  EXPECT_TRUE(budget.Allows({FaultKind::kPause, "store-1"}));
}

TEST(QuorumBudget, WhatDisablesNobodyIsFree) {
  QuorumBudget budget(kProcesses);
  const Fault slow{.kind = FaultKind::kDelay, .process = "store-0", .peer = "store-1"};
  budget.Charge(slow);
  EXPECT_TRUE(budget.Allows({FaultKind::kKill, "store-2"}));
  budget.Charge({FaultKind::kKill, "store-2"});
  EXPECT_TRUE(budget.Allows(slow));
}

TEST(QuorumBudget, APartitionOfTwoMembersCutsOffOne) {
  QuorumBudget budget(kProcesses);
  const Fault cut{.kind = FaultKind::kPartition, .process = "store-0", .peer = "store-1"};
  EXPECT_TRUE(budget.Allows(cut));
  budget.Charge(cut);
  EXPECT_FALSE(budget.Allows({FaultKind::kKill, "store-2"}));
}

TEST(QuorumBudget, ASingleMemberIsNeverHurt) {
  EXPECT_FALSE(QuorumBudget({"apiserver-0", "store-0"}).Allows({FaultKind::kFullDisk, "store-0"}));
}

}  // namespace
}  // namespace kp::chaos
