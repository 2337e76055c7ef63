// Rules about pods of one revision, nodes that do not count, and further resources.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

Value OfRevision(const Value& pod, std::string_view revision) {
  return WithLabels(pod, Obj({{"app", "web"}, {"revision", revision}}));
}

// About pods of the app with the revision of the pod that has the rule.
Value SameRevision(std::string_view topology_key) {
  return Obj({{"labelSelector", Obj({{"matchLabels", Obj({{"app", "web"}})}})},
              {"matchLabelKeys", Arr({"revision"})},
              {"topologyKey", topology_key}});
}

}  // namespace

BEHAVIOUR("scheduling/neighbours/compares-pods-of-one-revision") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, OfRevision(PodFor("old", node), "1"));
  AwaitBound(t, "old");
  const auto avoiding = [&](std::string_view name, std::string_view revision) {
    return OfRevision(PodFor(name, node), revision)
        .With({"spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"},
              Arr({SameRevision("kubernetes.io/hostname")}));
  };
  t.MustCreate(kPods, avoiding("new", "2"));
  AwaitBound(t, "new");
  t.MustCreate(kPods, avoiding("same", "1"));
  AwaitUnschedulable(t, "same", " node(s) didn't match pod anti-affinity rules");
}

BEHAVIOUR("scheduling/spread/compares-pods-of-one-revision") {
  // Of other tests' nodes none has this label.
  const std::string key = t.UniqueName("zone");
  const std::string node = BareNode(t, {.labels = Obj({{key, "one"}})});
  BareNode(t, {.labels = Obj({{key, "two"}})});
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, OfRevision(PodFor(name, node), "1"));
    AwaitBound(t, name);
  }
  const auto spread = [&](std::string_view name, std::string_view revision) {
    const Value rule = SameRevision(key)
                           .With("maxSkew", 1)
                           .With("whenUnsatisfiable", "DoNotSchedule")
                           .With("nodeAffinityPolicy", "Ignore");
    return OfRevision(PodFor(name, node), revision).With({"spec", "topologySpreadConstraints"}, Arr({rule}));
  };
  t.Cite("a05ae77962 a56d508455");
  t.MustCreate(kPods, spread("new", "2"));
  AwaitBound(t, "new");
  t.MustCreate(kPods, spread("same", "1"));
  AwaitUnschedulable(t, "same", " node(s) didn't match pod topology spread constraints");
}

BEHAVIOUR("scheduling/spread/can-leave-out-tainted-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string key = t.UniqueName("zone");
  BareNode(t, {.labels = Obj({{"mark", mark}, {key, "one"}})});
  AddTaint(t, BareNode(t, {.labels = Obj({{"mark", mark}, {key, "two"}})}),
           Obj({{"key", "kubeproof.test/closed"}, {"effect", "NoSchedule"}}));
  const auto pod = [&](std::string_view name, std::string_view policy) {
    const Value rule = Obj({{"maxSkew", 1},
                            {"topologyKey", key},
                            {"whenUnsatisfiable", "DoNotSchedule"},
                            {"nodeTaintsPolicy", policy},
                            {"labelSelector", Obj({{"matchLabels", Obj({{"app", "web"}})}})}});
    return WithLabels(PodForLabel(name, "mark", mark), Obj({{"app", "web"}}))
        .With({"spec", "topologySpreadConstraints"}, Arr({rule}));
  };
  t.Cite("316eb7891b 99a5fdb45d");
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, pod(name, "Honor"));
    AwaitBound(t, name);
  }
  t.MustCreate(kPods, pod("c", "Ignore"));
  t.Cite("141437ebfb 316eb7891b 99a5fdb45d");
  AwaitUnschedulable(t, "c", " node(s) didn't match pod topology spread constraints");
}

BEHAVIOUR("scheduling/fit/counts-further-resources") {
  const std::string node = BareNode(t);
  const Value amounts = Obj({{"example.com/gadget", "2"}});
  t.Must(t.Patch(kNodes, node, client::PatchType::kMerge,
                 Obj({{"status", Obj({{"capacity", amounts}, {"allocatable", amounts}})}}), "status"),
         "give the node gadgets");
  const std::string mark = Marked(t, node);
  for (const char* name : {"a", "b", "c"}) {
    const Value pod = PodForLabel(name, "mark", mark);
    const Value one = Obj({{"example.com/gadget", "1"}});
    const Value container = pod["spec"]["containers"][0].With("resources", Obj({{"requests", one}, {"limits", one}}));
    t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({container})));
    if (name[0] != 'c') AwaitBound(t, name);
  }
  AwaitUnschedulable(t, "c", "1 Insufficient example.com/gadget");
}

BEHAVIOUR("scheduling/taints/a-wish-decides-among-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string open = BareNode(t, {.pods = 3, .labels = Obj({{"mark", mark}})});
  const std::string last = BareNode(t, {.labels = Obj({{"mark", mark}})});
  t.Cite("718c9564dd");
  AddTaint(t, last, Obj({{"key", "kubeproof.test/last"}, {"effect", "PreferNoSchedule"}}));
  t.EndCitation();
  const std::string both = t.UniqueName("m");
  for (const std::string& node : {last, open}) {
    t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"mark", both}})}})}}));
  }
  for (const char* name : {"a", "b", "c", "d"}) {
    t.MustCreate(kPods, PodForLabel(name, "mark", both));
    t.Cite("028d321b45 2dc8f77aff d1610df16e");
    t.ExpectEq(AwaitBound(t, name), name[0] == 'd' ? last : open, "the node of " + std::string(name));
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/score/a-taint-outweighs-a-preferred-affinity") {
  const std::string mark = t.UniqueName("m");
  const std::string open = BareNode(t, {.labels = Obj({{"mark", mark}})});
  const std::string liked = BareNode(t, {.labels = Obj({{"liked", mark}})});
  AddTaint(t, liked, Obj({{"key", "kubeproof.test/last"}, {"effect", "PreferNoSchedule"}}));
  t.MustPatch(kNodes, liked, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"mark", mark}})}})}}));
  t.MustCreate(kPods, PodForLabel("probe", "mark", mark).With({"spec", "nodeSelector", "liked"}, mark));
  AwaitBound(t, "probe");
  const Value term = Obj({{"matchExpressions", Arr({Obj({{"key", "liked"}, {"operator", "Exists"}})})}});
  const Value preferred =
      Obj({{"preferredDuringSchedulingIgnoredDuringExecution", Arr({Obj({{"weight", 100}, {"preference", term}})})}});
  // With equal weights, the emptier node would get a pod as soon as the other had more.
  for (const char* name : {"a", "b", "c", "d"}) {
    t.MustCreate(kPods, PodForLabel(name, "mark", mark).With({"spec", "affinity", "nodeAffinity"}, preferred));
    t.Cite("c7d1a9da04 e52f4fee0b");
    t.ExpectEq(AwaitBound(t, name), open, "the node of " + std::string(name));
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/score/equals-are-chosen-by-chance") {
  const std::string mark = t.UniqueName("m");
  for (int i = 0; i < 2; ++i) BareNode(t, {.labels = Obj({{"mark", mark}})});
  std::set<std::string> nodes;
  // Both are empty each time. That one is never chosen has a chance of one in a billion.
  for (int i = 0; i < 30 && nodes.size() < 2; ++i) {
    const std::string name = "p" + std::to_string(i);
    t.MustCreate(kPods, PodForLabel(name, "mark", mark));
    nodes.insert(AwaitBound(t, name));
    client::DeleteOptions at_once;
    at_once.grace_period_seconds = 0;
    t.MustDelete(kPods, name, at_once);
    t.EventuallyGone(kPods, name);
  }
  t.Cite("41ddb3b724");
  t.ExpectEq(nodes.size(), size_t{2}, "nodes that were chosen");
}

}  // namespace kp::conformance
