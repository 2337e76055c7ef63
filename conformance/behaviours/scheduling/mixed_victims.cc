// Preemption among pods that differ in more than their priority.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"

namespace kp::conformance {
namespace {

void CreateWithPriority(Context& t, const Value& pod, std::string_view cpu, int priority) {
  const std::string priority_class = MustCreatePriorityClass(t, priority);
  t.MustCreate(client::kPods, WithRequest(pod, "cpu", cpu).With({"spec", "priorityClassName"}, priority_class));
}

}  // namespace

BEHAVIOUR("scheduling/preemption/keeps-the-qos-class-of-its-victim") {
  const std::string node = BareNode(t, {.pods = 1});
  const Value victim = t.MustCreate(client::kPods, PodFor("victim", node));
  AwaitBound(t, "victim");
  CreateWithPriority(t, PodFor("high", node), "1", 1000);
  const Value preempted = t.EventuallyObject(client::kPods, "victim", "it is terminating", IsTerminating);
  t.ExpectEq(preempted["status"]["qosClass"], victim["status"]["qosClass"], "the QoS class of the victim");
}

BEHAVIOUR("scheduling/preemption/compares-priorities-when-budgets-tie") {
  const BareNodeOptions options = {.cpu = "2", .labels = Obj({{"test", t.ns()}})};
  const std::string first = BareNode(t, options);
  const std::string second = BareNode(t, options);
  const Value guarded = Obj({{"app", "db"}});
  t.MustCreate(client::kPodDisruptionBudgets,
               Named("db").With("spec", Obj({{"minAvailable", 2}, {"selector", Obj({{"matchLabels", guarded}})}})));
  CreateWithPriority(t, WithLabels(PodFor("low", first), guarded), "1", 1);
  CreateWithPriority(t, PodFor("high", first), "1", 100);
  CreateWithPriority(t, WithLabels(PodFor("middle", second), guarded), "2", 10);
  for (const char* name : {"low", "high", "middle"}) AwaitBound(t, name);
  CreateWithPriority(t, PodForLabel("highest", "test", t.ns()), "2", 1000);
  const Value preemptor =
      t.EventuallyObject(client::kPods, "highest", "a node is nominated for it",
                         [](const Value& pod) { return !pod["status"]["nominatedNodeName"].empty(); });
  t.ExpectEq(preemptor["status"]["nominatedNodeName"], second, "the node whose victims have the lower priority");
}

}  // namespace kp::conformance
