// Pods that go near others, and away from them.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value WithApp(const Value& pod, std::string_view app) { return WithLabels(pod, Obj({{"app", app}})); }

Value PodsOf(std::string_view app, std::string_view topology_key) {
  return Obj({{"labelSelector", Obj({{"matchLabels", Obj({{"app", app}})}})}, {"topologyKey", topology_key}});
}

// `side` is podAffinity or podAntiAffinity.
Value WithRule(const Value& pod, std::string_view side, const Value& term) {
  return pod.With({"spec", "affinity", side, "requiredDuringSchedulingIgnoredDuringExecution"}, Arr({term}));
}

}  // namespace

BEHAVIOUR("scheduling/neighbours/pods-that-avoid-each-other-take-a-node-each") {
  const std::vector<Value> open = OpenNodes(t, 2);
  for (const char* name : {"a", "b", "c", "d"}) {
    t.MustCreate(kPods,
                 WithRule(WithApp(PodOnOneOf(name, open), "web"), "podAntiAffinity", PodsOf("web", kHostnameLabel)));
  }
  std::set<std::string> nodes;
  t.Cite("f3e803ef51");
  t.Eventually("two have a node", [&] {
    nodes.clear();
    const std::vector<Value> pods = t.MustList(kPods);
    for (const Value& pod : pods) nodes.insert(pod["spec"]["nodeName"].str());
    return std::ranges::count_if(pods, IsBound) == 2;
  });
  nodes.erase("");
  t.ExpectEq(nodes.size(), size_t{2}, "nodes that have one of them");
  int waiting = 0;
  for (const Value& pod : t.MustList(kPods)) {
    if (IsBound(pod)) continue;
    AwaitUnschedulable(t, NameOf(pod), " 2 node(s) didn't match pod anti-affinity rules");
    ++waiting;
  }
  t.ExpectEq(waiting, 2, "pods that wait");
}

BEHAVIOUR("scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, WithRule(PodFor("first", node), "podAntiAffinity", PodsOf("web", kHostnameLabel)));
  AwaitBound(t, "first");
  t.MustCreate(kPods, WithApp(PodFor("other", node), "db"));
  AwaitBound(t, "other");
  t.MustCreate(kPods, WithApp(PodFor("avoided", node), "web"));
  AwaitUnschedulable(t, "avoided", " 1 node(s) didn't satisfy existing pods anti-affinity rules");
  t.MustDelete(kPods, "first", {.grace_period_seconds = 0});
  t.ExpectEq(AwaitBound(t, "avoided"), node, "the node that is free of the one that avoids it");
}

BEHAVIOUR("scheduling/neighbours/a-pod-waits-for-those-it-wants-near") {
  const std::vector<Value> nodes = OpenNodes(t, 2);
  t.MustCreate(kPods, WithRule(PodOnOneOf("p", nodes), "podAffinity", PodsOf("db", kHostnameLabel)));
  t.Cite("9acd395ee7 b5b6969b96");
  AwaitUnschedulable(t, "p", " 2 node(s) didn't match pod affinity rules");
  t.MustCreate(kPods, WithApp(PodOnOneOf("db", {nodes[1]}), "db"));
  t.ExpectEq(AwaitBound(t, "p"), NameOf(nodes[1]), "the node that has the other pod");
}

BEHAVIOUR("scheduling/neighbours/the-first-of-a-group-has-nobody-to-join") {
  const std::vector<Value> open = OpenNodes(t, 2);
  std::set<std::string> nodes;
  t.Cite("8edc071969");
  for (const char* name : {"a", "b", "c"}) {
    t.MustCreate(kPods, WithRule(WithApp(PodOnOneOf(name, open), "web"), "podAffinity", PodsOf("web", kHostnameLabel)));
    nodes.insert(AwaitBound(t, name));
  }
  t.ExpectEq(nodes.size(), size_t{1}, "nodes that the group has");
}

BEHAVIOUR("scheduling/neighbours/namespaces-are-selected-by-label") {
  const std::string mark = t.UniqueName("m");
  const std::vector<Value> nodes = OpenNodes(t, 1);
  t.MustCreate(kPods, WithApp(PodOnOneOf("other", nodes), "db"));
  AwaitBound(t, "other");
  const Value term =
      PodsOf("db", kHostnameLabel).With("namespaceSelector", Obj({{"matchLabels", Obj({{"mark", mark}})}}));
  t.MustCreate(kPods, WithRule(PodOnOneOf("p", nodes), "podAffinity", term));
  AwaitUnschedulable(t, "p", " 1 node(s) didn't match pod affinity rules");
  t.MustPatch(client::kNamespaces, t.ns(), client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"labels", Obj({{"mark", mark}})}})}}));
  // Who watches two kinds sees no order between them: of a pod it may hear before it hears of the label.
  int tries = 0;
  t.Eventually("a pod created now is scheduled there", [&] {
    const std::string name = "later-" + std::to_string(++tries);
    t.MustCreate(kPods, WithRule(PodOnOneOf(name, nodes), "podAffinity", term));
    return IsBound(t.EventuallyObject(kPods, name, "the scheduler has considered it", [](const Value& p) {
      return IsBound(p) || !ConditionOf(p, "PodScheduled").is_null();
    }));
  });
}

BEHAVIOUR("scheduling/neighbours/preferred-ones-decide-among-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string node = BareNode(t, {.labels = Obj({{"mark", mark}})});
  BareNode(t, {.labels = Obj({{"mark", mark}})});
  t.MustCreate(kPods, WithApp(PodFor("db", node), "db"));
  AwaitBound(t, "db");
  const Value preference = Obj({{"weight", 100}, {"podAffinityTerm", PodsOf("db", kHostnameLabel)}});
  for (const char* name : {"a", "b", "c"}) {
    t.MustCreate(kPods,
                 PodForLabel(name, "mark", mark)
                     .With({"spec", "affinity", "podAffinity", "preferredDuringSchedulingIgnoredDuringExecution"},
                           Arr({preference})));
    t.ExpectEq(AwaitBound(t, name), node, "the node of the pod that " + std::string(name) + " likes");
  }
}

}  // namespace kp::conformance
