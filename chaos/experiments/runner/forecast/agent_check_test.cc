#include "chaos/experiments/runner/forecast/agent_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/agent/orders.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;

class AgentCheckTest : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster_.AwaitReady());
    Create({client::kNamespaces, "", "", ""}, api::Obj({{"metadata", api::Obj({{"name", kAgentNamespace}})}}));
    AddAgent("good", {});
  }
  void Create(const client::ObjectRef& ref, const api::Value& object) {
    ASSERT_TRUE(CreateObject(cluster_, ref, object).ok());
  }
  void AddAgent(const std::string& node, const AgentReport& report, Duration age = 0s) {
    Create(AgentRef(""), ToLease(node, report, cluster_.env().Wall() - age));
  }
  std::string Refusal(const std::string& node, const NodeBreakPlan& plan = {}) {
    return CheckAgents(plan, {{.name = node, .node = node}}, cluster_).status().message();
  }

  fixtures::SimCluster cluster_{{.seed = 1, .members = 1, .nodes = 1}};
};

TEST_F(AgentCheckTest, ALackCountsOnlyOnNodesWithCandidates) {
  AddAgent("arm", {.lacks = {{"kill", "impossible"}}});
  EXPECT_EQ(Refusal("good"), "");
  EXPECT_EQ(Refusal("arm"), "kill on arm: impossible");
}

TEST_F(AgentCheckTest, AnOldLeaseCountsOnlyIfItIsRenewed) {
  AddAgent("old", {}, 1h);
  EXPECT_THAT(Refusal("old"), HasSubstr("no agent is running on old"));
  runtime::Timer renewal(cluster_.env());
  renewal.Start(10s, [this] {
    cluster_.client().Patch(AgentRef("old"), client::PatchType::kMerge, ToLease("old", {}, cluster_.env().Wall() - 1h),
                            {}, [](const auto&) {});
  });
  EXPECT_EQ(Refusal("old"), "");
}

TEST_F(AgentCheckTest, RefusesWhatTheNodeDoesNotHaveForItself) {
  AddAgent("k3d", {.lacks_kubelet = true, .shares_machine = true});
  EXPECT_THAT(Refusal("k3d", {.fault = {.component = "kubelet"}}), HasSubstr("no kubelet process runs on k3d"));
  EXPECT_THAT(Refusal("k3d", {.fault = {.kind = FaultKind::kMemory}, .on_nodes = true, .size_percent = 80}),
              HasSubstr("at most 25%"));
}

TEST_F(AgentCheckTest, APlanSaysThatAgentsAreLimitedAndRefusesWhatTheyWould) {
  AddAgent("limited", {.namespaces = {"shop"}});
  const auto notes = CheckAgents({.ns = "shop"}, {{.node = "limited"}}, cluster_);
  ASSERT_TRUE(notes.ok()) << notes.status().message();
  EXPECT_THAT(*notes, testing::Contains("the agents are limited to the namespace shop"));
  EXPECT_THAT(Refusal("limited", {.ns = "bank"}), HasSubstr("limited to the namespace shop, and refuse pods of bank"));
  EXPECT_THAT(Refusal("limited", {.on_nodes = true}), HasSubstr("refuse faults of nodes"));
}

}  // namespace
}  // namespace kp::chaos
