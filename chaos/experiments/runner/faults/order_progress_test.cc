#include "chaos/experiments/runner/faults/order_progress.h"

#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

class OrderProgressTest : public testing::Test {
 protected:
  static constexpr Duration kUptime = 1000h;  // the node's clock when the order is sent

  void Receive(const FaultReport& fault, Duration sent, Duration received) {
    const api::Value lease = ToLease("a", {.faults = {{"f", fault}}, .clock = kUptime + sent}, WallTime());
    progress_.OnReport("a", ToAgentReport(lease), start_ + received);
  }

  const Time start_ = Time() + 1h;
  OrderProgress progress_{{.name = "f", .faults = {{"a", {.lasts = 20s}}}}, start_};
};

TEST_F(OrderProgressTest, UsesTheAgentsTimesHoweverLateTheyArrive) {
  Receive({}, 0s, 10ms);
  Receive({FaultState::kOver, "killed 1 process", kUptime + 1s, kUptime + 21s}, 21s, 50s);
  EXPECT_EQ(progress_.measured()->from, start_ + 1010ms);
  EXPECT_EQ(progress_.measured()->to, start_ + 21010ms);
  EXPECT_EQ(progress_.problem(), "");
}

TEST_F(OrderProgressTest, AnEarlyEndIsAProblemEvenIfItIsReportedAfterTheWithdrawal) {
  Receive({}, 0s, 0s);
  progress_.OnWithdrawn(start_ + 20s);
  Receive({FaultState::kOver, "hit 1 packet", kUptime, kUptime + 10s}, 30s, 30s);
  EXPECT_EQ(progress_.problem(), "ended after 10s: on a, the agent saw no renewal of the fault request");
}

TEST_F(OrderProgressTest, AnEndOnRequestIsNoProblem) {
  progress_.OnWithdrawn(start_ + 5s);
  Receive({FaultState::kOver, "hit 1 packet", kUptime, kUptime + 5s}, 5s, 5s);
  EXPECT_EQ(progress_.problem(), "");
}

TEST_F(OrderProgressTest, AFaultThatBreaksOffKeepsItsEffect) {
  Receive(FaultReport{FaultState::kOn, "hit 1 call", kUptime}.BrokenOff("the agent was restarted", kUptime + 2s), 4s,
          4s);
  EXPECT_EQ(progress_.problem(), "ended after 2s: on a, the agent was restarted");
  EXPECT_EQ(progress_.effect(), "a hit 1 call");
}

TEST_F(OrderProgressTest, ADeliveredOrderMayHaveHappenedUnlessItIsRefused) {
  EXPECT_FALSE(progress_.MayHaveHappened());
  Receive({}, 0s, 0s);
  EXPECT_TRUE(progress_.MayHaveHappened());
  Receive({FaultState::kFailed, "no process runs"}, 1s, 1s);
  EXPECT_FALSE(progress_.MayHaveHappened());
}

}  // namespace
}  // namespace kp::chaos
