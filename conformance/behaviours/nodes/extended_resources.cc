// Extended resources that a client advertises for a node with a kubelet.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/scheduling/priority_class.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

// Advertises two units on one of the cluster's nodes during `test`, and then withdraws them.
void WithTwoUnits(Context& t, FunctionRef<void(const Value& node, const std::string& resource)> test) {
  const Value node = OpenNodes(t, 1)[0];
  const std::string resource = "kubeproof.test/" + t.UniqueName("dongle");
  const auto advertise = [&](const Value& amount) {
    const Value patch = Obj({{"status", Obj({{"capacity", Obj({{resource, amount}})}})}});
    return t.Patch(kNodes, NameOf(node), client::PatchType::kMerge, patch, "status");
  };
  const auto await_allocatable = [&](const Value& amount, std::string_view what) {
    const auto has_it = [&](const Value& now) {
      return now["status"]["capacity"][resource] == amount && now["status"]["allocatable"][resource] == amount;
    };
    t.EventuallyObject(kNodes, NameOf(node), what, has_it);
  };
  t.Must(advertise("2"), "add the resource to the node's capacity");
  try {
    await_allocatable("2", "the kubelet makes the resource allocatable");
    test(node, resource);
  } catch (const TestEnd&) {
    (void)advertise(Value());
    throw;
  }
  t.Must(advertise(Value()), "remove the resource from the node's capacity");
  await_allocatable(Value(), "the resource is no longer allocatable");
}

Value Taking(std::string_view name, const Value& node, const std::string& resource) {
  const Value pod = PodOnOneOf(name, {node});
  const Value container = pod["spec"]["containers"][0].With({"resources", "limits", resource}, "2");
  return pod.With({"spec", "containers"}, Arr({container}));
}

}  // namespace

BEHAVIOUR("nodes/extended-resources/are-advertised-and-consumed") {
  t.Cite("021e1c12ec 15da902413 47a1b39152 a3276b76d6 b949815c14");
  WithTwoUnits(t, [&](const Value& node, const std::string& resource) {
    t.MustCreate(kPods, Taking("first", node, resource));
    AwaitReadyPod(t, "first");
    t.MustCreate(kPods, Taking("second", node, resource));
    AwaitUnschedulable(t, "second", "Insufficient " + resource);
    t.MustDelete(kPods, "first");
    AwaitReadyPod(t, "second");
  });
}

BEHAVIOUR("nodes/extended-resources/are-freed-by-preemption") {
  WithTwoUnits(t, [&](const Value& node, const std::string& resource) {
    t.MustCreate(kPods, Taking("low", node, resource));
    AwaitReadyPod(t, "low");
    const std::string important = MustCreatePriorityClass(t, 1000);
    t.MustCreate(kPods, Taking("high", node, resource).With({"spec", "priorityClassName"}, important));
    AwaitReadyPod(t, "high");
    t.Expect(IsGoing(t, "low"), "the pod of lower priority has been preempted");
  });
}

BEHAVIOUR("nodes/extended-resources/are-checked-by-the-kubelet") {
  WithTwoUnits(t, [&](const Value& node, const std::string& resource) {
    t.MustCreate(kPods, Taking("first", node, resource));
    AwaitReadyPod(t, "first");
    t.MustCreate(kPods, Taking("second", node, resource).With({"spec", "nodeName"}, NameOf(node)));
    t.ExpectEq(AwaitPhase(t, "second", "Failed")["status"]["reason"], "OutOf" + resource, "the reason");
  });
}

}  // namespace kp::conformance
