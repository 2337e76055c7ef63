// The deletion of pods that cannot start.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/deletion/of-a-pod-that-cannot-start-ends-in-failed") {
  t.KeepContainersAlive();
  const Value pods[] = {
      PodOf("variables", {Container("c").With("envFrom", Json(R"([{"configMapRef": {"name": "absent"}}])"))}),
      PodOf("volume", {Container("c").With("volumeMounts", Json(R"([{"name": "v", "mountPath": "/v"}])"))})
          .With({"spec", "volumes"}, Json(R"([{"name": "v", "configMap": {"name": "absent"}}])")),
      Pod("init").With({"spec", "initContainers"}, Arr({Container("first", {"sleep"})}))};
  for (const Value& pod : pods) t.MustCreate(kPods, pod);
  const auto watch = t.Watch(kPods);
  t.Eventually("the watch has begun", [&] { return !watch->events().empty(); });
  for (const Value& pod : pods) {
    t.EventuallyObject(
        kPods, NameOf(pod), "its container waits",
        [](const Value& now) { return StatusOf(now, "c")["state"].Has("waiting"); }, 60s);
    t.MustDelete(kPods, NameOf(pod));
  }
  t.Cite("77e3f2c1f6 8bd526a7ca b5e5d2a2f9");
  for (const Value& pod : pods) {
    t.EventuallyGone(kPods, NameOf(pod), 180s);  // a kubelet waits two minutes for volumes
    const auto has_failed = [&](const WatchRecord& event) {
      return NameOf(event.object) == NameOf(pod) && event.object["status"]["phase"].AsString() == "Failed";
    };
    t.InTime([&] {
      t.Eventually("pod " + NameOf(pod) + " was Failed",
                   [&] { return std::ranges::any_of(watch->events(), has_failed); });
    });
  }
}

BEHAVIOUR("pods/deletion/does-not-wait-for-an-absent-device-driver") {
  t.KeepContainersAlive();
  const std::string name = t.UniqueName("absent");
  const std::string driver = name + ".kubeproof.dev";
  const Value selector = Obj({{"cel", Obj({{"expression", "device.driver == \"" + driver + "\""}})}});
  t.MustCreate(client::kDeviceClasses, Named(name).With({"spec", "selectors"}, Arr({selector})));
  const Value slice = Json(R"({"allNodes": true, "devices": [{"name": "d"}],
                               "pool": {"name": "p", "generation": 1, "resourceSliceCount": 1}})");
  t.MustCreate(client::kResourceSlices, Named(name).With("spec", slice.With("driver", driver)));
  const Value request = Obj({{"name", "r"}, {"exactly", Obj({{"deviceClassName", name}})}});
  t.MustCreate(client::kResourceClaims, Named("c").With({"spec", "devices", "requests"}, Arr({request})));
  const Value container = Container("c").With({"resources", "claims"}, Json(R"([{"name": "d"}])"));
  const Value claims = Json(R"([{"name": "d", "resourceClaimName": "c"}])");
  const Value pod = t.MustCreate(kPods, PodOf("p", {container}).With({"spec", "resourceClaims"}, claims));
  // A simulated node starts the pod without its driver.
  t.Eventually(
      "the kubelet has tried to start the pod",
      [&] { return !EventsAbout(t, pod, "FailedPrepareDynamicResources").empty() || IsReady(t.MustGet(kPods, "p")); },
      90s);
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPods, "p", 90s);
}

}  // namespace kp::conformance
