#include <gtest/gtest.h>

#include "reference/scheduler/spread.h"
#include "reference/scheduler/test_cluster.h"

namespace kp::scheduler {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kZone[] = "topology.kubernetes.io/zone";

Value Host(std::string_view name, std::string_view zone = "") {
  const Value labels = Obj({{"kubernetes.io/hostname", name}});
  return Node(name, "40", zone.empty() ? labels : labels.With(kZone, zone));
}

Value Web(std::string_view name, std::string_view node = "") {
  return Pod(name, "100m", node).With({"metadata", "labels"}, Obj({{"app", "web"}}));
}

Value Selecting(std::string_view kind, const Value& selector) {
  return Obj({{"kind", kind},
              {"metadata", Obj({{"name", "w"}, {"namespace", "default"}})},
              {"spec", Obj({{"selector", selector}})}});
}

const Value& WebService() {
  static const auto* service = new Value(Selecting("Service", Obj({{"app", "web"}})));
  return *service;
}

// Scores of the plugin by node: "a=100 b=50 ".
std::string Scores(const Value& pod, const ClusterState& cluster) {
  std::string text;
  for (const NodeVerdict& verdict : Cycle::Explain(PodInfo(pod), cluster).verdicts) {
    for (const auto& [plugin, score] : verdict.scores) {
      if (plugin == "PodTopologySpread") text += verdict.node + "=" + std::to_string(score / 2) + " ";
    }
  }
  return text;
}

ClusterState With(const std::vector<Value>& nodes, const std::vector<Value>& pods, const Value& workload) {
  ClusterState cluster = Holding(nodes, pods);
  cluster.workloads().Set(workload["kind"].AsString(), workload);
  return cluster;
}

TEST(DefaultSpread, PodsOfAServiceGoToDifferentNodes) {
  const std::vector<Value> nodes = {Host("a"), Host("b"), Host("c")};
  const ClusterState cluster = With(nodes, {Web("x", "a"), Pod("y", "1", "b")}, WebService());
  // Costs: 1 * ln 5 + 2 = 4, and 2 twice.
  EXPECT_EQ(Scores(Web("p"), cluster), "a=50 b=100 c=100 ");
  EXPECT_EQ(Scores(Pod("p", "1"), cluster), "") << "a pod that no Service selects";
  EXPECT_EQ(Scores(Web("p"), Holding(nodes, {Web("x", "a")})), "") << "without the Service";
}

TEST(DefaultSpread, FollowsGroupsThatAppearAndDisappear) {
  ClusterState cluster = With({Host("a"), Host("b"), Host("c")}, {}, WebService());
  EXPECT_EQ(Scores(Web("p"), cluster), "a=100 b=100 c=100 ");
  cluster.AddPod(std::make_shared<const PodInfo>(Web("x", "a")), "a");
  EXPECT_EQ(Scores(Web("p"), cluster), "a=50 b=100 c=100 ");
  cluster.AddPod(std::make_shared<const PodInfo>(Web("y", "b").With({"metadata", "labels", "tier"}, "1")), "b");
  EXPECT_EQ(Scores(Web("p"), cluster), "a=50 b=50 c=100 ");
  cluster.RemovePod("default/x");
  EXPECT_EQ(Scores(Web("p"), cluster), "a=100 b=50 c=100 ");
}

TEST(DefaultSpread, ZonesCountToo) {
  const std::vector<Value> nodes = {Host("a", "1"), Host("b", "1"), Host("c", "2")};
  // a: ln 5 + 2 + ln 4 + 4 = 9, b: 2 + ln 4 + 4 = 7, c: 2 + 4 = 6.
  EXPECT_EQ(Scores(Web("p"), With(nodes, {Web("x", "a")}, WebService())), "a=66 b=88 c=100 ");
  // In one zone a: ln 4 + 2 + ln 3 + 4 = 8, b: 2 + ln 3 + 4 = 7.
  EXPECT_EQ(Scores(Web("p"), With({Host("a", "1"), Host("b", "1")}, {Web("x", "a")}, WebService())), "a=87 b=100 ");
}

TEST(DefaultSpread, ZonesCountOnlyNodesThatThePodSelects) {
  const Value other = Host("d", "1").With({"metadata", "labels", "disk"}, "hdd");
  std::vector<Value> nodes = {Host("a", "1"), Host("c", "2"), other};
  for (Value& node : nodes)
    node = node["metadata"]["labels"].Has("disk") ? node : node.With({"metadata", "labels", "disk"}, "ssd");
  const ClusterState cluster = With(nodes, {Web("x", "d"), Web("y", "d")}, WebService());
  const Value picky = Web("p").With({"spec", "nodeSelector"}, Obj({{"disk", "ssd"}}));
  EXPECT_EQ(Scores(picky, cluster), "a=100 c=100 ");
}

TEST(DefaultSpread, ReplicasOfAControllerBelongTogether) {
  const auto owned = [](const Value& pod, std::string_view kind) {
    const Value owner = Obj({{"apiVersion", "apps/v1"}, {"kind", kind}, {"name", "w"}, {"controller", true}});
    return pod.With({"metadata", "ownerReferences"}, Arr({owner}));
  };
  const Value by_labels = Obj({{"matchLabels", Obj({{"app", "web"}})}});
  for (const auto& [kind, selector] : {std::pair{"ReplicaSet", by_labels},
                                       {"StatefulSet", by_labels},
                                       {"ReplicationController", Obj({{"app", "web"}})}}) {
    const ClusterState cluster = With({Host("a"), Host("b")}, {Web("x", "a")}, Selecting(kind, selector));
    EXPECT_EQ(Scores(owned(Web("p"), kind), cluster), "a=66 b=100 ") << kind;
    EXPECT_EQ(Scores(Web("p"), cluster), "") << kind;
  }
}

TEST(DefaultSpread, WorkloadsThatAreGoneSpreadNothing) {
  ClusterState cluster = With({Host("a"), Host("b")}, {Web("x", "a")}, WebService());
  cluster.workloads().Set("Service", WebService().With({"metadata", "name"}, "other"));
  cluster.workloads().Remove("Service", WebService());
  EXPECT_EQ(Scores(Web("p"), cluster), "a=66 b=100 ") << "another one selects it";
  cluster.workloads().Set("Service", WebService().With({"metadata", "name"}, "other").Without({"spec", "selector"}));
  EXPECT_EQ(Scores(Web("p"), cluster), "");
  const Value set = Selecting("ReplicaSet", Obj({{"matchLabels", Obj({{"app", "web"}})}}));
  const Value owner = Obj({{"kind", "ReplicaSet"}, {"name", "w"}, {"controller", true}});
  const Value owned = Web("p").With({"metadata", "ownerReferences"}, Arr({owner}));
  cluster.workloads().Set("ReplicaSet", set);
  EXPECT_EQ(Scores(owned, cluster), "a=66 b=100 ");
  EXPECT_EQ(Scores(owned.With({"metadata", "ownerReferences"}, Arr({owner.With("controller", false)})), cluster), "");
  cluster.workloads().Remove("ReplicaSet", set);
  cluster.workloads().Remove("Service", WebService().With({"metadata", "namespace"}, "unknown"));
  EXPECT_EQ(Scores(owned, cluster), "");
}

TEST(DefaultSpread, OwnConstraintsTakeItsPlace) {
  const Value rule = Obj({{"maxSkew", 1},
                          {"topologyKey", "no-such-label"},
                          {"whenUnsatisfiable", "ScheduleAnyway"},
                          {"labelSelector", Obj({{"matchLabels", Obj({{"app", "web"}})}})}});
  const Value pod = Web("p").With({"spec", "topologySpreadConstraints"}, Arr({rule}));
  EXPECT_EQ(Scores(pod, With({Host("a"), Host("b")}, {Web("x", "a")}, WebService())), "a=0 b=0 ");
}

TEST(DefaultSpread, PodsThatEndAndNodesThatMoveAreCountedAnew) {
  const Value ending = Web("x", "a").With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  ClusterState cluster = With({Host("a", "1"), Host("b", "1"), Host("c", "2")}, {ending, Web("y", "b")}, WebService());
  EXPECT_EQ(Scores(Web("p"), cluster), "a=88 b=66 c=100 ");
  cluster.SetNode(Host("b", "2"));
  EXPECT_EQ(Scores(Web("p"), cluster), "a=100 b=66 c=88 ");
  cluster.RemovePod("default/y");
  EXPECT_EQ(Scores(Web("p"), cluster), "a=100 b=100 c=100 ");
}

}  // namespace
}  // namespace kp::scheduler
