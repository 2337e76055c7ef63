// The conditions of a PodDisruptionBudget.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

BEHAVIOUR("pods/budget/keeps-conditions-of-other-controllers") {
  const auto await_observed = [&] {
    return t.EventuallyObject(
        client::kPodDisruptionBudgets, "db", "the controller has observed the spec",
        [](const Value& budget) { return budget["status"]["observedGeneration"] == budget["metadata"]["generation"]; });
  };
  const Value selector = Obj({{"matchLabels", Obj({{"app", "db"}})}});
  t.MustCreate(client::kPodDisruptionBudgets,
               Named("db").With("spec", Obj({{"minAvailable", 1}, {"selector", selector}})));
  await_observed();
  const Value condition = Obj({{"type", "example.com/Reviewed"},
                               {"status", "True"},
                               {"reason", "Approved"},
                               {"message", "set by a test"},
                               {"lastTransitionTime", FormatRfc3339(t.cluster().env().Wall())}});
  t.Must(t.Patch(client::kPodDisruptionBudgets, "db", client::PatchType::kStrategic,
                 Obj({{"status", Obj({{"conditions", Arr({condition})}})}}), "status"),
         "add a condition");
  t.MustPatch(client::kPodDisruptionBudgets, "db", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"minAvailable", 2}})}}));
  t.Expect(HasCondition(await_observed(), "example.com/Reviewed", "True"), "the added condition is still there");
}

}  // namespace kp::conformance
