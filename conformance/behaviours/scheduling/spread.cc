// Pods in equal numbers over zones.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kPods;

namespace {

constexpr std::string_view kZone = "topology.kubernetes.io/zone";
constexpr std::string_view kUneven = " node(s) didn't match pod topology spread constraints";

std::string NodeIn(Context& t, std::string_view mark, std::string_view zone) {
  return BareNode(t, {.labels = Obj({{"mark", mark}, {kZone, zone}})});
}

Value Constraint(std::string_view when_unsatisfiable) {
  return Obj({{"maxSkew", 1},
              {"topologyKey", kZone},
              {"whenUnsatisfiable", when_unsatisfiable},
              {"labelSelector", Obj({{"matchLabels", Obj({{"app", "web"}})}})}});
}

Value SpreadPod(std::string_view name, std::string_view mark, const Value& constraint) {
  return WithLabels(PodForLabel(name, "mark", mark), Obj({{"app", "web"}}))
      .With({"spec", "topologySpreadConstraints"}, Arr({constraint}));
}

}  // namespace

BEHAVIOUR("scheduling/spread/keeps-zones-even") {
  const std::string mark = t.UniqueName("m");
  const std::string small = NodeIn(t, mark, "one");
  std::map<std::string, int> pods;
  for (int i = 0; i < 3; ++i) NodeIn(t, mark, "two");
  t.Cite("21d7115b18 480d53e1cc 53a5eb451a bd4f9c732b c6aefa94a5");
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) {
    t.MustCreate(kPods, SpreadPod(name, mark, Constraint("DoNotSchedule")));
    ++pods[AwaitBound(t, name)];
  }
  t.ExpectEq(pods[small], 3, "pods on the only node of its zone");
}

BEHAVIOUR("scheduling/spread/waits-for-a-zone-that-may-have-more") {
  const std::string mark = t.UniqueName("m");
  NodeIn(t, mark, "one");
  const Value constraint = Constraint("DoNotSchedule").With("minDomains", 2);
  t.MustCreate(kPods, SpreadPod("a", mark, constraint));
  t.Cite("0c8cbfa0fa");
  AwaitBound(t, "a");
  t.MustCreate(kPods, SpreadPod("b", mark, constraint));
  AwaitUnschedulable(t, "b", " 1" + std::string(kUneven));
  t.EndCitation();
  const std::string node = NodeIn(t, mark, "two");
  t.ExpectEq(AwaitBound(t, "b"), node, "the node of the second zone");
}

BEHAVIOUR("scheduling/spread/counts-only-nodes-that-the-pod-may-use") {
  const Value node = OpenNodes(t, 2)[0];
  const auto create = [&](std::string_view name, const Value& constraint) {
    t.MustCreate(
        kPods, WithLabels(PodOnOneOf(name, {node}), Obj({{"app", "web"}}))
                   .With({"spec", "topologySpreadConstraints"}, Arr({constraint.With("topologyKey", kHostnameLabel)})));
  };
  t.Cite("4ba319ff12 970268f539 99a5fdb45d c526f2e619");
  for (const char* name : {"a", "b"}) {
    create(name, Constraint("DoNotSchedule"));
    AwaitBound(t, name);
  }
  t.Cite("99a5fdb45d c526f2e619");
  create("c", Constraint("DoNotSchedule").With("nodeAffinityPolicy", "Ignore"));
  AwaitUnschedulable(t, "c", " 1" + std::string(kUneven));
}

BEHAVIOUR("scheduling/spread/replicas-go-to-different-nodes") {
  const std::string mark = t.UniqueName("m");
  const Value labels = Obj({{"mark", mark}});
  BareNode(t, {.labels = labels});
  for (const char* name : {"x", "y"}) {
    t.MustCreate(kPods, WithRequest(PodFor(name, BareNode(t, {.labels = labels})), "cpu", "1"));
    AwaitBound(t, name);
  }
  t.Step("six small replicas, which would all fit on the emptiest node");
  const Value web = Obj({{"app", "web"}});
  const Value pod = WithLabels(PodForLabel("p", "mark", mark), web);
  t.MustCreate(client::kReplicaSets,
               ReplicaSet("web", 6, web)
                   .With({"spec", "template"}, Obj({{"metadata", Obj({{"labels", web}})}, {"spec", pod["spec"]}})));
  std::map<std::string, int> pods;
  t.Eventually("all have a node", [&] {
    pods.clear();
    int bound = 0;
    for (const Value& replica : ActivePods(t, "app=web")) {
      if (!IsBound(replica)) continue;
      ++pods[replica["spec"]["nodeName"].str()];
      ++bound;
    }
    return bound == 6;
  });
  t.Cite("0bd4b27c77");
  // A scheduler that has not heard of the ReplicaSet yet spreads nothing.
  t.InTime([&] {
    t.ExpectEq(pods.size(), size_t{3}, "nodes with replicas");
    for (const auto& [node, count] : pods) t.ExpectEq(count, 2, "replicas on " + node);
  });
}

BEHAVIOUR("scheduling/spread/a-wish-decides-among-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string small = NodeIn(t, mark, "one");
  for (int i = 0; i < 3; ++i) NodeIn(t, mark, "two");
  std::map<std::string, int> pods;
  t.Cite("eff5d8c03b");
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) {
    t.MustCreate(kPods, SpreadPod(name, mark, Constraint("ScheduleAnyway")));
    ++pods[AwaitBound(t, name)];
  }
  t.ExpectEq(pods[small], 3, "pods on the only node of its zone");
}

}  // namespace kp::conformance
