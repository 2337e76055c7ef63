// The status and events of a PodDisruptionBudget.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"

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

BEHAVIOUR("pods/budget/warns-of-a-new-pod-without-controller") {
  t.MustCreate(client::kPodDisruptionBudgets,
               Named("db").With("spec", things::Parsed("{maxUnavailable: 1, selector: {matchLabels: {app: db}}}")));
  const Value budget =
      t.EventuallyObject(client::kPodDisruptionBudgets, "db", "the controller has observed it",
                         [](const Value& now) { return now["status"]["observedGeneration"].AsInt() > 0; });
  t.MustCreate(client::kPods, WithLabels(IdlePod("p"), Obj({{"app", "db"}})));
  AwaitEvent(t, budget, "UnmanagedPods");
}

BEHAVIOUR("pods/budget/reads-the-scale-of-a-custom-resource") {
  const Value version = things::VersionWith("{type: object, properties: {size: {type: integer}}}");
  const Value scale = things::Parsed("{specReplicasPath: .spec.size, statusReplicasPath: .status.size}");
  const things::OwnKind kind = things::Define(t, Arr({version.With({"subresources", "scale"}, scale)}));
  const Value thing = t.MustCreate(kind.resource, kind.Object("db", "{size: 5}"));
  const Value owner = things::Parsed("{kind: Thing, name: db, controller: true}")
                          .With("apiVersion", thing["apiVersion"])
                          .With("uid", UidOf(thing));
  t.MustCreate(client::kPods,
               WithLabels(IdlePod("p"), Obj({{"app", "db"}})).With({"metadata", "ownerReferences"}, Arr({owner})));
  t.MustCreate(client::kPodDisruptionBudgets,
               Named("db").With("spec", things::Parsed("{maxUnavailable: 1, selector: {matchLabels: {app: db}}}")));
  // Kubernetes discovers new kinds every 30 seconds, and retries a budget only when it or one of its pods changes.
  int attempt = 0;
  t.Eventually(
      "the budget expects five pods and needs four",
      [&] {
        const Value patch = Named("db").With({"metadata", "annotations", "attempt"}, std::to_string(++attempt));
        t.MustPatch(client::kPodDisruptionBudgets, "db", client::PatchType::kMerge, patch);
        t.Sleep(1s);
        const Value status = t.MustGet(client::kPodDisruptionBudgets, "db")["status"];
        return status["expectedPods"].AsInt() == 5 && status["desiredHealthy"].AsInt() == 4;
      },
      90s);
}

}  // namespace kp::conformance
