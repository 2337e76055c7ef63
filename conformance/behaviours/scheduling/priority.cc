// Priority and preemption.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;
using client::kPriorityClasses;

namespace {

// The highest that a user's class can have, since pods without a class may have the value of a default class.
constexpr int kHighestValue = 1'000'000'000;

Value PodOfClass(std::string_view name, const std::string& node, std::string_view cpu,
                 std::string_view priority_class) {
  const Value pod = WithRequest(PodFor(name, node), "cpu", cpu);
  return priority_class.empty() ? pod : pod.With({"spec", "priorityClassName"}, priority_class);
}

void AwaitLeaving(Context& t, const std::string& name) {
  t.Eventually(name + " is to leave", [&] { return t.MustGet(kPods, name)["metadata"].Has("deletionTimestamp"); });
}

void Remove(Context& t, const std::string& name) {
  client::DeleteOptions at_once;
  at_once.grace_period_seconds = 0;
  t.MustDelete(kPods, name, at_once);
}

// Pods of this class go before others, and send them away where `policy` is not Never.
std::string NewClass(Context& t, std::string_view policy) {
  const std::string name = t.UniqueName("class");
  t.MustCreate(kPriorityClasses, Named(name).With("value", kHighestValue).With("preemptionPolicy", policy));
  const Value pod = PodWith("{}").With({"metadata", "name"}, name).With({"spec", "priorityClassName"}, name);
  t.Eventually("pods of the class can be created", [&] { return t.Create(kPods, pod, {.dry_run = true}).ok(); });
  return name;
}

}  // namespace

BEHAVIOUR("scheduling/priority/comes-with-the-class") {
  t.Cite("3c1be41d31");
  const std::string name = NewClass(t, "Never");
  const Value wanted = PodWith("{}").With({"spec", "priorityClassName"}, name);
  t.Cite("3c1be41d31 3e135f0e82");
  const Value created = t.Must(t.Create(kPods, wanted, {.dry_run = true}), "create a pod of the class");
  t.Cite("193b7ae373 31d5f4a44c 3c1be41d31 3e135f0e82 8ed455892a a6fbace0d9 d336078239");
  t.ExpectEq(created["spec"]["priority"], kHighestValue, "the pod's priority");
  t.Cite("1283bde7d8 2d13b5e133");
  t.ExpectEq(created["spec"]["preemptionPolicy"], "Never", "the pod's policy");
  t.Cite("135f8c739f");
  t.ExpectError(t.Create(kPods, wanted.With({"spec", "preemptionPolicy"}, "PreemptLowerPriority"), {.dry_run = true}),
                403, "Forbidden", "PreemptionPolicy");
  t.EndCitation();
  const Value changed = Named(name).With("value", 1).With("preemptionPolicy", "Never");
  ExpectCause(t, t.MustFail(t.Update(kPriorityClasses, changed), 422, "Invalid"), "value");
}

BEHAVIOUR("scheduling/priority/has-classes-of-the-system") {
  t.Cite("062baa1e6d 135cb1fa64 2062ccc857 2f4baf1092 8ed455892a");
  t.ExpectEq(t.MustGet(kPriorityClasses, "system-cluster-critical")["value"], 2000000000, "the cluster's own");
  t.Cite("062baa1e6d 135cb1fa64 2f4baf1092 8ed455892a c34e5f77c5");
  t.ExpectEq(t.MustGet(kPriorityClasses, "system-node-critical")["value"], 2000001000, "the nodes' own");
  t.EndCitation();
  // A dry run, so that a server that is wrong here is not harmed by the question.
  const std::string path = PathTo(t, kPriorityClasses, "system-node-critical");
  t.ExpectEq(MustSend(t, "DELETE", path + "?dryRun=All", 403).body["reason"], "Forbidden", "the reason");
}

BEHAVIOUR("validation/priorityclasses/fields") {
  ExpectAccepted(
      t, kPriorityClasses,
      {{"the greatest", Named("a").With("value", 1000000000)}, {"less than none", Named("a").With("value", -5)}});
  t.Cite("1283bde7d8 135cb1fa64 2f4baf1092");
  ExpectRefused(t, kPriorityClasses,
                {{"more than users may have", Named("a").With("value", 1000000001), "value", kForbidden},
                 {"a name of the system", Named("system-a").With("value", 1), "metadata.name", kForbidden},
                 {"an unknown policy", Named("a").With("value", 1).With("preemptionPolicy", "Always"),
                  "preemptionPolicy", kNotSupported}});
}

BEHAVIOUR("scheduling/preemption/who-matters-less-makes-room") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, PodOfClass("small", node, "300m", ""));
  t.MustCreate(kPods, PodOfClass("large", node, "700m", ""));
  AwaitBound(t, "small");
  AwaitBound(t, "large");
  t.Cite("1283bde7d8 137d25ffc0");
  t.MustCreate(kPods, PodOfClass("high", node, "700m", NewClass(t, "PreemptLowerPriority")));
  t.Cite("1283bde7d8 137d25ffc0 15df5f96dc 32bc823422 6d73a9a791 79922215f8");
  AwaitLeaving(t, "large");
  t.Cite("15df5f96dc 32bc823422 6d73a9a791 79922215f8 f393503b1a");
  t.ExpectEq(ConditionOf(t.MustGet(kPods, "large"), "DisruptionTarget")["reason"], "PreemptionByScheduler",
             "the reason of the disruption");
  t.Cite("15df5f96dc 38fa8fc459 79922215f8");
  t.Eventually("the pod has a nominated node",
               [&] { return t.MustGet(kPods, "high")["status"]["nominatedNodeName"].AsString() == node; });
  t.Cite("15df5f96dc 79922215f8 f8d039115c");
  Remove(t, "large");
  AwaitBound(t, "high");
  t.EndCitation();
  t.Expect(!t.MustGet(kPods, "small")["metadata"].Has("deletionTimestamp"), "no pod is deleted unnecessarily");
}

BEHAVIOUR("scheduling/preemption/keeps-the-room") {
  const std::string node = BareNode(t, {.cpu = "1"});
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, PodOfClass(name, node, "500m", ""));
    AwaitBound(t, name);
  }
  t.MustCreate(kPods, PodOfClass("high", node, "1", NewClass(t, "PreemptLowerPriority")));
  AwaitLeaving(t, "a");
  AwaitLeaving(t, "b");
  Remove(t, "a");
  t.MustCreate(kPods, PodOfClass("late", node, "500m", ""));
  t.Cite("38fa8fc459");
  AwaitUnschedulable(t, "late");
  t.Always(
      "no other pod gets the freed resources", [&] { return t.MustGet(kPods, "late")["spec"]["nodeName"].empty(); },
      2s);
  t.EndCitation();
  Remove(t, "b");
  AwaitBound(t, "high");
}

BEHAVIOUR("scheduling/preemption/a-policy-can-forbid-it") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, PodOfClass("low", node, "1", ""));
  AwaitBound(t, "low");
  t.MustCreate(kPods, PodOfClass("high", node, "1", NewClass(t, "Never")));
  t.Cite("be46b5f5c1 e3b97f2b40");
  AwaitUnschedulable(t, "high");
  t.Always(
      "the other one stays", [&] { return !t.MustGet(kPods, "low")["metadata"].Has("deletionTimestamp"); }, 2s);
}

BEHAVIOUR("scheduling/preemption/its-outcome-is-told") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, PodOfClass("first", node, "1", ""));
  AwaitBound(t, "first");
  t.MustCreate(kPods, PodOfClass("equal", node, "1", ""));
  AwaitUnschedulable(t, "equal", "1 No preemption victims found for incoming pod");
  t.MustCreate(kPods, PodOfClass("patient", node, "1", NewClass(t, "Never")));
  AwaitUnschedulable(t, "patient", " preemption: not eligible due to preemptionPolicy=Never.");
}

BEHAVIOUR("scheduling/queue/higher-priority-first") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, PodOfClass("now", node, "1", ""));
  AwaitBound(t, "now");
  t.MustCreate(kPods, PodOfClass("low", node, "1", ""));
  AwaitUnschedulable(t, "low");
  t.MustCreate(kPods, PodOfClass("high", node, "1", NewClass(t, "Never")));
  AwaitUnschedulable(t, "high");
  // Nothing else may happen meanwhile: each change in the cluster would have them tried, and wait, again.
  t.Step("the longest back-off of both has passed; free the resources");
  t.Sleep(11s);
  Remove(t, "now");
  t.Cite("cc170ef27b");
  AwaitBound(t, "high");
  t.Always(
      "the pod with the lower priority still waits", [&] { return !IsBound(t.MustGet(kPods, "low")); }, 2s);
}

BEHAVIOUR("scheduling/assign/pods-are-labelled-with-their-zone") {
  const std::string node = BareNode(
      t, {.labels = Obj({{"topology.kubernetes.io/zone", "east-1"}, {"topology.kubernetes.io/region", "east"}})});
  t.MustCreate(kPods, PodFor("p", node));
  AwaitBound(t, "p");
  const Value labels = t.MustGet(kPods, "p")["metadata"]["labels"];
  t.Cite("44baa4b4f9 4bf766d3aa 7128ee9b5a");
  t.ExpectEq(labels["topology.kubernetes.io/zone"], "east-1", "its zone");
  t.ExpectEq(labels["topology.kubernetes.io/region"], "east", "its region");
}

}  // namespace kp::conformance
