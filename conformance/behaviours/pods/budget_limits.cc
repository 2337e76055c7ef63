// What PodDisruptionBudgets have no say in.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPodDisruptionBudgets;
using client::kPods;

namespace {

Value NeededLabels() { return Obj({{"app", "needed"}}); }

// A budget that allows no disruption of pods with these labels.
void NeedAll(Context& t, const Value& annotations = Value::EmptyObject()) {
  t.MustCreate(kPodDisruptionBudgets,
               Obj({{"apiVersion", "policy/v1"},
                    {"kind", "PodDisruptionBudget"},
                    {"metadata", Obj({{"name", "all"}, {"annotations", annotations}})},
                    {"spec", Obj({{"minAvailable", "100%"}, {"selector", Obj({{"matchLabels", NeededLabels()}})}})}}));
  t.EventuallyObject(kPodDisruptionBudgets, "all", "it is in effect", [](const Value& budget) {
    return budget["status"]["observedGeneration"] == budget["metadata"]["generation"];
  });
}

Context::ApiResult EvictNeeded(Context& t, const std::string& pod) {
  return t.CreateAt({kPods, t.ns(), pod, "eviction"},
                    Obj({{"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", Obj({{"name", pod}})}}));
}

// A new template, whose pods take the place of old ones.
void RenewNeeded(Context& t) {
  const Value steps = Obj({{"rollingUpdate", Obj({{"maxSurge", 0}, {"maxUnavailable", 1}})}});
  const Value labels = Obj({{"metadata", Obj({{"labels", Obj({{"new", "yes"}})}})}});
  t.MustPatch(kDeployments, "needed", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"strategy", steps}, {"template", labels}})}}));
}

}  // namespace

BEHAVIOUR("pods/budget/does-not-hold-deletions-and-rollouts-back") {
  t.KeepContainersAlive();
  t.MustCreate(kDeployments, Deployment("needed", 2, NeededLabels()));
  AwaitRollout(t, "needed");
  NeedAll(t);
  const std::string pod = NameOf(ActivePods(t, "app=needed").at(0));
  t.Cite("424d96917b");
  t.Once([&] { t.ExpectError(EvictNeeded(t, pod), 429, "TooManyRequests"); });
  t.EndCitation();
  t.Step("delete the pod");
  t.MustDelete(kPods, pod);
  t.EventuallyGone(kPods, pod);
  AwaitRollout(t, "needed");
  t.Step("a new template without spare pods");
  RenewNeeded(t);
  AwaitRollout(t, "needed");
  t.Step("fewer replicas");
  t.MustPatch(kDeployments, "needed", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 0}})}}));
  t.Eventually("no pod is left", [&] { return ActivePods(t, "app=needed").empty(); });
}

BEHAVIOUR("pods/budget/holds-rollouts-back-when-strict") {
  t.KeepContainersAlive();
  const Value one_by_one = Obj({{"maxSurge", 0}, {"maxUnavailable", 1}});
  t.MustCreate(
      kDeployments,
      Deployment("needed", 2, NeededLabels()).With({"spec", "strategy"}, Obj({{"rollingUpdate", one_by_one}})));
  AwaitRollout(t, "needed");
  NeedAll(t, Obj({{"kubeproof.test/strict", "true"}}));
  t.Step("a new template, whose pods fit on no node");
  const Value labels = Obj({{"labels", Obj({{"new", "yes"}})}});
  const Value nowhere = Obj({{"nodeSelector", Obj({{"zone", "none"}})}});
  t.MustPatch(kDeployments, "needed", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"template", Obj({{"metadata", labels}, {"spec", nowhere}})}})}}));
  t.Eventually("a new pod is there", [&] { return ActivePods(t, "app=needed,new").size() == 1; });
  t.Always(
      "both old pods stay", [&] { return ActivePods(t, "app=needed,!new").size() == 2; }, 1s);
  t.Step("allow one disruption");
  t.MustPatch(kPodDisruptionBudgets, "all", client::PatchType::kMerge, Obj({{"spec", Obj({{"minAvailable", 1}})}}));
  t.Eventually("one of the old pods goes", [&] { return ActivePods(t, "app=needed,!new").size() == 1; });
}

BEHAVIOUR("pods/budget/does-not-hold-taints-back") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, WithLabels(PodFor("p", node), NeededLabels()));
  AwaitBound(t, "p");
  NeedAll(t);
  AddTaint(t, node, Obj({{"key", "broken"}, {"effect", "NoExecute"}}));
  t.EventuallyObject(kPods, "p", "it is being deleted", IsTerminating);
}

}  // namespace kp::conformance
