// The share of sidecars in the score of a node.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

BEHAVIOUR("scheduling/score/counts-the-sidecars-on-a-node") {
  // CPU and memory are requested in the proportion of the node, so that all nodes stay equally balanced.
  const auto with_eighths = [](std::string_view name, int eighths) {
    const Value requests = Obj({{"cpu", std::to_string(eighths)}, {"memory", std::to_string(eighths) + "Gi"}});
    return Container(name).With({"resources", "requests"}, requests);
  };
  const auto with_container = [&](const Value& pod, int eighths) {
    return pod.With({"spec", "containers"}, Arr({with_eighths("c", eighths)}));
  };
  const BareNodeOptions options = {.cpu = "8", .memory = "8Gi", .labels = Obj({{"test", t.ns()}})};
  const std::string fuller = BareNode(t, options);
  const std::string emptier = BareNode(t, options);
  t.MustCreate(client::kPods, with_container(PodFor("four", emptier), 4));
  AwaitBound(t, "four");
  if (IsRemote(t)) {
    t.MustCreate(client::kPods, with_container(PodForLabel("control", "test", t.ns()), 1));
    if (AwaitBound(t, "control") == emptier) t.NotApplicable(reports::Inferred("scoring-strategy", kPacksPods));
    t.MustDelete(client::kPods, "control", {.grace_period_seconds = 0});
  }
  const Value sidecar = with_eighths("sidecar", 3).With("restartPolicy", "Always");
  t.MustCreate(client::kPods,
               with_container(PodFor("six", fuller), 3).With({"spec", "initContainers"}, Arr({sidecar})));
  AwaitBound(t, "six");
  t.MustCreate(client::kPods, with_container(PodForLabel("new", "test", t.ns()), 1));
  t.ExpectEq(AwaitBound(t, "new"), emptier, "the node with fewer requests");
}

}  // namespace kp::conformance
