// How a new pod comes to run, step by step, and what is seen of it when somebody is missing on the way.
#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kPods;

namespace {

enum class Step : unsigned char { kStored, kBound, kRunning, kReady };

Step StepOf(const Value& pod) {
  if (IsReady(pod)) return Step::kReady;
  if (HasPhase(pod, "Running")) return Step::kRunning;
  return IsBound(pod) ? Step::kBound : Step::kStored;
}

}  // namespace

BEHAVIOUR("pods/status/comes-step-by-step") {
  t.KeepContainersAlive();
  const std::unique_ptr<Watcher> watch = t.Watch(kPods);
  t.MustCreate(kPods, Pod("p"));
  AwaitReadyPod(t, "p");
  t.Eventually("a watch has shown that it is ready",
               [&] { return !watch->events().empty() && IsReady(watch->events().back().object); });
  t.Cite("9dc21e9e8b");
  Step last = Step::kStored;
  t.Expect(StepOf(watch->events().front().object) == Step::kStored, "first, the pod is stored without a node");
  t.Cite("9dc21e9e8b");
  for (const WatchRecord& record : watch->events()) {
    const Step step = StepOf(record.object);
    t.Expect(step >= last, "no step is taken back");
    t.Expect(step != Step::kReady || last >= Step::kBound, "it had a node before it was ready");
    const bool runs = !StatusOf(record.object, "c")["state"]["running"].is_null();
    // A pod stays Pending until an injected container has started, too.
    const bool may_wait = runs && !InjectedSidecars().ordinary.empty();
    t.Expect(may_wait || runs == (step >= Step::kRunning), "it is Running exactly when its container is");
    last = step;
  }
}

BEHAVIOUR("pods/status/shows-where-it-stopped") {
  const auto stays = [&](const std::string& pod, const std::string& what,
                         const std::function<bool(const Value&)>& holds) {
    t.Always(
        what, [&] { return holds(t.MustGet(kPods, pod)); }, 2s);
  };
  t.Step("no scheduler is there");
  WhileAway(t, "scheduler-0", [&] {
    t.MustCreate(kPods, Pod("a"));
    stays("a", "the pod is Pending, without a node and without the condition PodScheduled", [](const Value& pod) {
      return HasPhase(pod, "Pending") && !IsBound(pod) && ConditionOf(pod, "PodScheduled").is_null();
    });
  });
  const std::string node = AwaitReadyPod(t, "a")["spec"]["nodeName"].str();
  t.Step("no kubelet is there");
  WhileAway(t, "kubelet-" + node, [&] {
    t.MustCreate(kPods, Pod("b").With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", node}})));
    AwaitBound(t, "b");
    stays("b", "the pod is Pending, with a node, and nothing is known of its container", [](const Value& pod) {
      return HasPhase(pod, "Pending") && HasCondition(pod, "PodScheduled", "True") && StatusOf(pod, "c").is_null();
    });
  });
  AwaitReadyPod(t, "b");
}

}  // namespace kp::conformance
