#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

// Ready nodes with their leases, seen by a controller from a clock that is never set and one that is.
class Nodes {
 public:
  explicit Nodes(std::initializer_list<const char*> names) {
    for (const char* name : names) {
      const Value ready = Obj({{"type", "Ready"}, {"status", "True"}});
      nodes_[name] = Obj({{"metadata", Obj({{"name", name}})}, {"status", Obj({{"conditions", Arr({ready})}})}});
      Renew(name, "0");
    }
    view_.Set(client::kNodes, &nodes_);
    view_.Set(client::kLeases, &leases_);
    view_.Set(client::kPods, &pods_);
    Plan first = Look();
    EXPECT_TRUE(first.writes.empty());
  }
  void Renew(const std::string& name, std::string_view time) {
    leases_["kube-node-lease/" + name] = Obj(
        {{"metadata", Obj({{"name", name}, {"namespace", "kube-node-lease"}})}, {"spec", Obj({{"renewTime", time}})}});
  }
  Value& operator[](const std::string& name) { return nodes_[name]; }
  // What its kubelet says of itself.
  void Tell(const std::string& name, std::string_view ready, std::string_view since) {
    nodes_[name] = nodes_[name].With({"status", "conditions"},
                                     Arr({Obj({{"type", "Ready"}, {"status", ready}, {"lastTransitionTime", since}})}));
  }
  void PutPod(const std::string& name, std::string_view node, std::string_view ready) {
    const Value condition = Obj({{"type", "Ready"}, {"status", ready}, {"lastTransitionTime", "before"}});
    pods_["d/" + name] = Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}})},
                              {"spec", Obj({{"nodeName", node}})},
                              {"status", Obj({{"conditions", Arr({condition})}})}});
    view_.OnChange(client::kPods, {}, pods_["d/" + name]);
  }
  Plan LookAt(const std::string& name) { return controller_->Reconcile(view_, name, wall_); }
  // The same when nothing that it plans can be done.
  Plan LookInVain(Duration passed) {
    const ClusterView::Objects before = nodes_;
    Plan plan = Look(passed);
    nodes_ = before;
    return plan;
  }
  // A look at the nodes after `passed`, at a wall clock that was set `by` meanwhile. What it plans is done.
  Plan Look(Duration passed = {}, Duration by = {}) {
    steady_ += passed;
    wall_ += passed + by;
    view_.set_steady(steady_);
    std::set<std::string> keys;
    for (const auto& [name, node] : nodes_) {
      keys.merge(WokenBy(client::kNodes, Value(), node, *controller_, view_));
    }
    Plan all;
    for (const std::string& key : keys) {
      const Plan plan = controller_->Reconcile(view_, key, wall_);
      for (const Write& write : plan.writes) {
        (write.ref.resource == client::kPods ? pods_["d/" + write.ref.name] : nodes_[write.ref.name]) = write.body;
        all.writes.push_back(write);
      }
      all.events.insert(all.events.end(), plan.events.begin(), plan.events.end());
    }
    return all;
  }
  // Effects of its taints, in order: "NoSchedule,NoExecute,".
  std::string TaintsOf(const std::string& name) const {
    std::string effects;
    for (const Value& taint : nodes_.at(name)["spec"]["taints"].items()) effects += taint["effect"].str() + ",";
    return effects;
  }

 private:
  std::unique_ptr<Controller> controller_ = MakeNodeLifecycleController({});
  ClusterView::Objects nodes_, leases_, pods_;
  ClusterView view_;
  Time steady_{1h};
  WallTime wall_{std::chrono::hours(24 * 365 * 55)};
};

TEST(NodeLifecycle, GivesUpANodeThatIsSilentForTheGracePeriod) {
  Nodes nodes{"n"};
  EXPECT_TRUE(nodes.Look(50s).writes.empty());
  const Plan plan = nodes.Look(1ms);
  EXPECT_FALSE(plan.writes.empty());
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(plan.events[0].message, "Node n status is now: NodeNotReady");
  nodes.Look();
  EXPECT_TRUE(nodes.Look(1s).empty()) << "all is said";
}

TEST(NodeLifecycle, EvictsFromASilentNodeWhileAnotherIsReady) {
  Nodes nodes{"a", "b"};
  nodes.Look(30s);
  nodes.Renew("b", "1");
  nodes.Look(21s);
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,");
  nodes.Look(5s);
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,NoExecute,");
  EXPECT_EQ(nodes.TaintsOf("b"), "");
}

TEST(NodeLifecycle, EvictsNothingWhenEveryNodeIsSilent) {
  Nodes nodes{"a", "b"};
  nodes.Look(30s);
  nodes.Renew("b", "1");
  nodes.Look(21s);
  nodes.Look(5s);
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,NoExecute,");
  nodes.Look(50s);
  nodes.Look(5s);
  for (const char* name : {"a", "b"}) EXPECT_EQ(nodes.TaintsOf(name), "NoSchedule,") << name;
}

TEST(NodeLifecycle, GivesNoNodeUpWhenTheClockIsSet) {
  for (Duration by : {5min, -5min}) {
    Nodes nodes{"n"};
    EXPECT_TRUE(nodes.Look(1s, by).writes.empty()) << FormatDuration(by);
  }
}

// Kubelets of nodes without status are still starting.
TEST(NodeLifecycle, GivesANewNodeLonger) {
  Nodes nodes{"a"};
  nodes["new"] = Obj({{"metadata", Obj({{"name", "new"}})}});
  EXPECT_TRUE(nodes.Look().writes.empty());
  nodes.Renew("a", "1");
  EXPECT_TRUE(nodes.Look(60s).writes.empty());
  const Plan plan = nodes.Look(1s);
  EXPECT_TRUE(plan.events.empty()) << "it was never ready";
  const std::string now = "2024-12-18T00:01:01Z";
  std::vector<Value> conditions;
  for (const char* type : {"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"}) {
    conditions.push_back(Obj({{"type", type},
                              {"status", "Unknown"},
                              {"reason", "NodeStatusNeverUpdated"},
                              {"message", "Kubelet never posted node status."},
                              {"lastHeartbeatTime", now},
                              {"lastTransitionTime", now}}));
  }
  EXPECT_EQ(nodes["new"]["status"]["conditions"], Value::Array(conditions));
}

TEST(NodeLifecycle, HearsANodeByItsStatusAsWell) {
  Nodes nodes{"n"};
  nodes.Look(30s);
  nodes["n"] = nodes["n"].With({"status", "conditions"},
                               Arr({nodes["n"]["status"]["conditions"][0].With("lastHeartbeatTime", "later")}));
  nodes.Look();
  EXPECT_TRUE(nodes.Look(49s).writes.empty());
  nodes.Look(2s);
  const Value& ready = nodes["n"]["status"]["conditions"][0];
  EXPECT_EQ(ready["reason"], Value("NodeStatusUnknown"));
  EXPECT_EQ(ready["message"], Value("Kubelet stopped posting node status."));
  EXPECT_EQ(ready["lastHeartbeatTime"], Value("later"));
}

TEST(NodeLifecycle, PodsOfANodeThatIsNotReadyAreNotReady) {
  Nodes nodes{"n", "m"};
  nodes.PutPod("there", "n", "True");
  nodes.PutPod("unready", "n", "False");
  nodes.PutPod("elsewhere", "m", "True");
  EXPECT_FALSE(nodes.LookAt("n").requeue_after.has_value());
  nodes.Tell("n", "False", "1");
  const Plan plan = nodes.LookAt("n");
  ASSERT_EQ(plan.writes.size(), 2U) << "beside the taint";
  EXPECT_EQ(plan.writes[1].ref.name, "there");
  EXPECT_EQ(plan.writes[1].ref.subresource, "status");
  EXPECT_EQ(plan.writes[1].body["status"]["conditions"],
            Arr({Obj({{"type", "Ready"}, {"status", "False"}, {"lastTransitionTime", "2024-12-18T00:00:00Z"}})}));
  EXPECT_EQ(plan.requeue_after, 5s) << "others may turn ready";
  EXPECT_TRUE(nodes.LookAt("unknown").empty());
}

TEST(NodeLifecycle, NodesLoseTheirPodsOneAfterTheOther) {
  Nodes nodes{"a", "b", "c", "d", "e"};
  nodes.Tell("a", "False", "2");
  nodes.Tell("b", "False", "1");
  nodes.Look();
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,");
  EXPECT_EQ(nodes.TaintsOf("b"), "NoExecute,NoSchedule,") << "it has waited longer";
  EXPECT_EQ(nodes.LookAt("*").requeue_after, 5s);
  nodes.Look(9s);
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,");
  nodes.Look(1s);
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,NoExecute,");
  nodes.Tell("a", "True", "3");
  nodes.Look();
  EXPECT_EQ(nodes.TaintsOf("a"), "");
}

TEST(NodeLifecycle, OnlyReadyNodesThatCountShowThatOthersCanBeHeard) {
  for (const bool counts : {true, false}) {
    Nodes nodes{"a", "b"};
    nodes.Tell("a", "False", "1");
    if (!counts) nodes["b"] = nodes["b"].With({"metadata", "labels", "node.kubernetes.io/exclude-disruption"}, "");
    nodes.Look();
    nodes.Look();
    EXPECT_EQ(nodes.TaintsOf("a"), counts ? "NoExecute,NoSchedule," : "NoSchedule,");
  }
  Nodes nodes{"a", "b"};
  for (const char* name : {"a", "b"}) nodes.Tell(name, "False", "1");
  nodes.Look();
  EXPECT_EQ(nodes.TaintsOf("a"), "NoSchedule,") << "both can be heard, and neither is ready";
}

// The control plane was cut off, and hears the first of them again.
TEST(NodeLifecycle, NodesThatCouldNotBeHeardGetTimeToSpeak) {
  Nodes nodes{"a", "b"};
  EXPECT_FALSE(nodes.LookInVain(51s).writes.empty());
  EXPECT_FALSE(nodes.LookInVain(5s).writes.empty());
  EXPECT_FALSE(nodes.LookInVain(5s).writes.empty());
  nodes.Renew("b", "1");
  nodes.LookInVain(5s);
  EXPECT_TRUE(nodes.LookInVain(5s).writes.empty());
  nodes.Renew("b", "2");
  EXPECT_TRUE(nodes.LookInVain(45s).writes.empty());
  EXPECT_FALSE(nodes.LookInVain(1s).writes.empty()) << "a has had its time";
}

}  // namespace
}  // namespace kp::controllers
