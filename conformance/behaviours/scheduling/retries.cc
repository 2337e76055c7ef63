// Changes that make a pending pod schedulable. A scheduler that misses one retries the pod only after five minutes.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"

namespace kp::conformance {
namespace {

Value OfApp(const Value& pod, std::string_view app) { return WithLabels(pod, Obj({{"app", app}})); }

Value TermAbout(std::string_view app) {
  return Obj({{"labelSelector", Obj({{"matchLabels", Obj({{"app", app}})}})}, {"topologyKey", kHostnameLabel}});
}

Value Avoiding(const Value& pod, const Value& terms) {
  return pod.With({"spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}, terms);
}

struct SkewedNodes {
  std::string used;
  std::string full;
};

// Leaves the pod "pending" unschedulable: one node has a pod of its group, and the other has no CPU for it.
SkewedNodes BlockBySkew(Context& t) {
  const Value labels = Obj({{"test", t.ns()}});
  const std::string used = BareNode(t, {.labels = labels});
  const std::string full = BareNode(t, {.cpu = "1", .labels = labels});
  t.MustCreate(client::kPods, OfApp(PodFor("first", used), "web"));
  AwaitBound(t, "first");
  // Its binding shows that the scheduler knows the second node. Its deletion with that node would cause a retry.
  t.MustCreate(client::kPods, PodFor("probe", full));
  AwaitBound(t, "probe");
  t.MustDelete(client::kPods, "probe", {.grace_period_seconds = 0});
  const Value constraint = TermAbout("web").With("maxSkew", 1).With("whenUnsatisfiable", "DoNotSchedule");
  t.MustCreate(client::kPods, WithRequest(OfApp(PodForLabel("pending", "test", t.ns()), "web"), "cpu", "2")
                                  .With({"spec", "topologySpreadConstraints"}, Arr({constraint})));
  AwaitUnschedulable(t, "pending", " 1 node(s) didn't match pod topology spread constraints");
  return {used, full};
}

}  // namespace

BEHAVIOUR("scheduling/retry/when-a-pod-of-one-avoided-group-goes") {
  const std::string node = BareNode(t);
  t.MustCreate(client::kPods, OfApp(PodFor("db", node), "db"));
  AwaitBound(t, "db");
  t.MustCreate(client::kPods, Avoiding(PodFor("pending", node), Arr({TermAbout("db"), TermAbout("cache")})));
  AwaitUnschedulable(t, "pending", " 1 node(s) didn't match pod anti-affinity rules");
  t.MustDelete(client::kPods, "db", {.grace_period_seconds = 0});
  AwaitBound(t, "pending");
}

BEHAVIOUR("scheduling/retry/when-its-own-labels-change") {
  const std::string node = BareNode(t);
  t.MustCreate(client::kPods, Avoiding(PodFor("first", node), Arr({TermAbout("web")})));
  AwaitBound(t, "first");
  t.MustCreate(client::kPods, OfApp(PodFor("pending", node), "web"));
  AwaitUnschedulable(t, "pending", " 1 node(s) didn't satisfy existing pods anti-affinity rules");
  t.MustPatch(client::kPods, "pending", client::PatchType::kMerge, OfApp(Value::EmptyObject(), "db"));
  AwaitBound(t, "pending");
}

BEHAVIOUR("scheduling/retry/when-an-empty-domain-goes") {
  const SkewedNodes nodes = BlockBySkew(t);
  t.Cite("99b511aa4b");
  t.MustDelete(client::kNodes, nodes.full);
  t.ExpectEq(AwaitBound(t, "pending"), nodes.used, "the node of the pod");
}

BEHAVIOUR("scheduling/retry/when-another-pod-evens-the-spread") {
  const SkewedNodes nodes = BlockBySkew(t);
  t.MustCreate(client::kPods, OfApp(PodFor("second", nodes.full), "web"));
  t.ExpectEq(AwaitBound(t, "pending"), nodes.used, "the node of the pod");
}

BEHAVIOUR("scheduling/retry/when-a-nominated-pod-goes") {
  const std::string node = BareNode(t, {.cpu = "2"});
  t.MustCreate(client::kPods, WithRequest(PodFor("victim", node), "cpu", "1"));
  AwaitBound(t, "victim");
  const std::string high = MustCreatePriorityClass(t, 1000);
  t.MustCreate(client::kPods, WithRequest(PodFor("high", node), "cpu", "2").With({"spec", "priorityClassName"}, high));
  t.EventuallyObject(client::kPods, "high", "the node is nominated for it",
                     [&](const Value& pod) { return pod["status"]["nominatedNodeName"].AsString() == node; });
  t.Eventually("the victim is terminating", [&] { return IsGoing(t, "victim"); });
  t.MustCreate(client::kPods, WithRequest(PodFor("pending", node), "cpu", "1"));
  AwaitUnschedulable(t, "pending", " 1 Insufficient cpu");
  t.MustDelete(client::kPods, "high");
  AwaitBound(t, "pending");
}

BEHAVIOUR("scheduling/retry/the-condition-names-the-generation-that-was-tried") {
  t.MustCreate(client::kPods, Pod("pending").With({"spec", "nodeSelector"}, Obj({{"example.com/absent", "yes"}})));
  t.EventuallyObject(
      client::kPods, "pending", "the condition PodScheduled has observed generation 1",
      [](const Value& pod) { return ConditionOf(pod, "PodScheduled")["observedGeneration"].AsInt() == 1; });
}

BEHAVIOUR("scheduling/explain/a-new-reason-keeps-the-transition-time") {
  t.MustCreate(client::kPods,
               IdlePod("p").With({"spec", "schedulingGates"}, Arr({Obj({{"name", "example.com/hold"}})})));
  const Value condition =
      Obj({{"type", "PodScheduled"}, {"status", "False"}, {"lastTransitionTime", "2020-01-01T00:00:00Z"}});
  t.Must(t.Patch(client::kPods, "p", client::PatchType::kStrategic,
                 Obj({{"status", Obj({{"conditions", Arr({condition})}})}}), "status"),
         "backdate the condition");
  t.MustPatch(client::kPods, "p", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"schedulingGates", Value::Array({})}})}}));
  AwaitUnschedulable(t, "p");
  t.Cite("40a8e422b8");
  const Value pod = t.MustGet(client::kPods, "p");
  t.ExpectEq(ConditionOf(pod, "PodScheduled")["lastTransitionTime"], condition["lastTransitionTime"],
             "lastTransitionTime");
}

}  // namespace kp::conformance
