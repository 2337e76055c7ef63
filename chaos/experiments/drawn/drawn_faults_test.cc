#include "chaos/experiments/drawn/drawn_faults.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/agent/orders.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/codecs/yaml.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Obj;
using api::Value;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using Timing = DrawnFaults::Timing;

// The simulator injects the faults of kubelets and nodes without agents, so these need only their Leases.
class DrawnFaultsTest : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster_.AwaitReady());
    Create({client::kNamespaces, "", "", ""}, Obj({{"metadata", Obj({{"name", kAgentNamespace}})}}));
  }

  void Create(const client::ObjectRef& ref, const Value& object) {
    const auto made = CreateObject(cluster_, ref, object);
    ASSERT_TRUE(made.ok()) << made.status().message();
  }

  void AddAgents(const std::vector<std::string>& nodes = {"node-1", "node-2", "node-3"}) {
    for (const std::string& node : nodes)
      Create(AgentRef(""), ToLease(node, {.clock = 1s}, cluster_.env().Wall() + 1h));
  }

  void AddComponent(const std::string& component, const std::string& node) {
    const Value pod =
        *api::ParseYaml("{metadata: {name: " + component + "-" + node + ", labels: {component: " + component +
                        "}}, spec: {nodeName: " + node + ", containers: [{name: main, image: kubeproof/testpod}]}}");
    Create({client::kPods, "kube-system", "", ""}, pod);
    Work(5s);
  }

  void Work(Duration time) {
    cluster_.Pump([] { return false; }, time);
  }

  static std::vector<std::string> VictimsOf(const FaultMenu& menu, const std::string& name) {
    std::vector<std::string> names;
    for (const FaultOffer& offer : menu.offers) {
      for (const Candidate& victim : offer.victims) {
        if (offer.name() == name) names.push_back(victim.name);
      }
    }
    return names;
  }

  // It has only the pause of the kubelet of node-1.
  FaultMenu SmallMenu() {
    AddAgents({"node-1"});
    FaultMenu menu = *SurveyFaults(cluster_);
    std::erase_if(menu.offers, [](const FaultOffer& offer) { return offer.name() != "pause kubelet"; });
    menu.offers.at(0).plan.lasts = {20s, 20s};
    return menu;
  }

  fixtures::SimCluster cluster_{{.seed = 1, .members = 1, .nodes = 3}};
};

TEST_F(DrawnFaultsTest, AClusterWithoutAgentsIsAnError) {
  EXPECT_THAT(SurveyFaults(cluster_).status().message(), HasSubstr("have no agents"));
}

TEST_F(DrawnFaultsTest, AHiddenControlPlaneLeavesTheFaultsOfNodesAndALimit) {
  AddAgents({"node-1", "node-2"});
  const Value role = Value().With({"metadata", "labels", "node-role.kubernetes.io/control-plane"}, "");
  ASSERT_TRUE(PatchObject(cluster_, {client::kNodes, "", "node-1", ""}, role).ok());
  const FaultMenu menu = *SurveyFaults(cluster_);
  EXPECT_EQ(menu.offers.size(), 3U);
  EXPECT_THAT(VictimsOf(menu, "kill kubelet"), ElementsAre("node-1", "node-2"));
  EXPECT_THAT(VictimsOf(menu, "partition node"), ElementsAre("node-2"));
  EXPECT_THAT(menu.limits, ElementsAre(HasSubstr("1 kubelet, 1 node, because no agent"),
                                       HasSubstr("apiserver, controller-manager, etcd, scheduler, because"),
                                       HasSubstr("1 node, because they may run members of etcd")));
}

TEST_F(DrawnFaultsTest, EtcdAndItsNodesAreHitOnlyIfAMajorityIsLeft) {
  AddAgents();
  AddComponent("etcd", "node-1");
  AddComponent("etcd", "node-2");
  const FaultMenu of_two = *SurveyFaults(cluster_);
  EXPECT_THAT(VictimsOf(of_two, "kill etcd"), ElementsAre());
  EXPECT_THAT(VictimsOf(of_two, "partition node"), ElementsAre("node-3"));
  EXPECT_THAT(of_two.limits, Contains(HasSubstr("2 etcd pods, 2 nodes, because etcd would lose its quorum")));
  AddComponent("etcd", "node-3");
  const FaultMenu of_three = *SurveyFaults(cluster_);
  EXPECT_EQ(VictimsOf(of_three, "kill etcd").size(), 3U);
  EXPECT_EQ(VictimsOf(of_three, "partition node").size(), 3U);
}

TEST_F(DrawnFaultsTest, AFaultIsMetOnlyIfTheTestWorksMeanwhile) {
  const FaultMenu menu = SmallMenu();
  DrawnFaults faults(cluster_, menu, {.run = "own"});
  faults.Start(Timing::kBefore);
  Work(15s);
  ASSERT_TRUE(faults.Settle());
  faults.Start(Timing::kBefore);
  ASSERT_TRUE(faults.Settle());
  faults.Start(Timing::kSoon);
  ASSERT_TRUE(faults.Settle());
  ASSERT_EQ(faults.rounds().size(), 2U);
  EXPECT_TRUE(faults.WasMet(faults.rounds()[0]));
  EXPECT_FALSE(faults.WasMet(faults.rounds()[1]));
}

TEST_F(DrawnFaultsTest, NoFaultFollowsOneFromWhichTheClusterHasNotRecovered) {
  const FaultMenu menu = SmallMenu();
  DrawnFaults faults(cluster_, menu, {.run = "own"});
  faults.Start(Timing::kBefore);
  Work(21s);
  ASSERT_TRUE(cluster_.faults()->Pause("kubelet-node-1").ok());
  EXPECT_FALSE(faults.Settle());
  EXPECT_EQ(faults.trouble(), "the node node-1 is not ready");
  faults.Start(Timing::kBefore);
  EXPECT_FALSE(faults.Settle());
  EXPECT_EQ(faults.rounds().size(), 1U);
}

TEST_F(DrawnFaultsTest, NoFaultBeginsWhileAPodOfTheControlPlaneIsMissing) {
  FaultMenu menu = SmallMenu();
  menu.pods = {"etcd-node-2"};
  DrawnFaults faults(cluster_, menu, {.run = "own"});
  faults.Start(Timing::kBefore);
  EXPECT_FALSE(faults.Settle());
  EXPECT_EQ(faults.trouble(), "the pod kube-system/etcd-node-2 is gone");
  EXPECT_FALSE(faults.rounds().at(0).span);
}

TEST_F(DrawnFaultsTest, NoFaultBeginsBesideThatOfAnotherExperiment) {
  const FaultMenu menu = SmallMenu();
  Create(OrderRef(""), Order{.name = "fault-a", .run = "other"}.ToObject());
  DrawnFaults faults(cluster_, menu, {.run = "own"});
  faults.Start(Timing::kBefore);
  EXPECT_TRUE(faults.Settle());
  EXPECT_THAT(faults.rounds().at(0).problem, HasSubstr("another experiment"));
  EXPECT_FALSE(faults.rounds().at(0).span);
}

TEST_F(DrawnFaultsTest, AKilledPodHasNotRecoveredWhileItShowsItsOldContainer) {
  AddAgents();
  AddComponent("kube-scheduler", "node-1");
  const FaultMenu menu = *SurveyFaults(cluster_);
  const Value containers = (*ListControlPlane(cluster_))[0]["status"]["containerStatuses"];
  EXPECT_EQ(FindTrouble(cluster_, menu), "");
  EXPECT_THAT(FindTrouble(cluster_, menu, {"node-1", "kube-scheduler-node-1", containers}),
              HasSubstr("has not been restarted"));
}

}  // namespace
}  // namespace kp::chaos
