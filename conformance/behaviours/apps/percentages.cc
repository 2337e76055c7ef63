// Roll-outs whose bounds are percentages.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kDeployments;

namespace {

Value Rolling(int replicas, std::string_view max_surge, std::string_view max_unavailable) {
  return Deployment("web", replicas, Obj({{"app", "web"}}))
      .With({"spec", "strategy"},
            Obj({{"type", "RollingUpdate"},
                 {"rollingUpdate", Obj({{"maxSurge", max_surge}, {"maxUnavailable", max_unavailable}})}}));
}

}  // namespace

BEHAVIOUR("apps/deployment/rounds-percentages-in-favour-of-its-pods") {
  const Value deployment = t.MustCreate(kDeployments, Rolling(4, "30%", "30%"));
  AwaitRollout(t, "web");
  t.Step("new pods that cannot be scheduled: the rollout goes as far as it is allowed to");
  t.MustPatch(kDeployments, "web", client::PatchType::kStrategic,
              Obj({{"spec", Obj({{"template", Obj({{"spec", Obj({{"nodeSelector", Obj({{"no-such", "x"}})}})}})}})}}));
  const auto goes_so_far = [&] {
    const std::vector<Value> sets = SetsOf(t, deployment);
    return sets.size() == 2 && sets[0]["spec"]["replicas"].AsInt() == 3 && sets[1]["spec"]["replicas"].AsInt() == 3;
  };
  t.Cite("4094b129d6 42dd6c7975 6b4e5888d6 97f0f3c66a f68b310870");
  t.Eventually("three old pods are left, and there are six in total", goes_so_far);
  t.Always("it stays so", goes_so_far);
}

BEHAVIOUR("apps/deployment/goes-on-where-percentages-come-to-nothing") {
  t.MustCreate(kDeployments, Rolling(1, "0%", "10%"));
  AwaitRollout(t, "web");
  const Value annotations = Obj({{"kubectl.kubernetes.io/restartedAt", "1"}});
  t.MustPatch(kDeployments, "web", client::PatchType::kStrategic,
              Obj({{"spec", Obj({{"template", Obj({{"metadata", Obj({{"annotations", annotations}})}})}})}}));
  AwaitRollout(t, "web");
}

}  // namespace kp::conformance
