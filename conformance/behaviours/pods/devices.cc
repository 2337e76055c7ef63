// Devices that a driver on the node gives to pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;
using client::kResourceClaims;

namespace {

constexpr std::string_view kNodesDriver = "devices.kubeproof.dev";

// A class of devices, and two of them on a node that takes pods.
std::string OfferDevices(Context& t) {
  const std::string name = t.UniqueName("devices");
  const Value all = Obj({{"cel", Obj({{"expression", "device.driver == \"" + std::string(kNodesDriver) + "\""}})}});
  t.MustCreate(client::kDeviceClasses, Named(name).With({"spec", "selectors"}, Arr({all})));
  const Value pool = Obj({{"name", name}, {"generation", 1}, {"resourceSliceCount", 1}});
  const Value slice = Obj({{"driver", kNodesDriver},
                           {"pool", pool},
                           {"nodeName", NameOf(t.MustList(client::kNodes)[0])},
                           {"devices", Arr({Obj({{"name", "d0"}}), Obj({{"name", "d1"}})})}});
  t.MustCreate(client::kResourceSlices, Named(name).With("spec", slice));
  return name;
}

// A pod with a claim of the same name, whose container does this.
Value UseDevice(Context& t, const std::string& name, const std::string& device_class,
                const std::vector<std::string>& command) {
  const Value request = Obj({{"name", "r"}, {"exactly", Obj({{"deviceClassName", device_class}})}});
  t.MustCreate(kResourceClaims, Named(name).With({"spec", "devices", "requests"}, Arr({request})));
  const Value claims = Obj({{"claims", Arr({Obj({{"name", "device"}})})}});
  const Value pod = PodOf(name, {Container("c", command).With("resources", claims)});
  const Value wanted = Obj({{"name", "device"}, {"resourceClaimName", name}});
  return t.MustCreate(kPods, WithPolicy(pod.With({"spec", "resourceClaims"}, Arr({wanted})), "Never"));
}

}  // namespace

BEHAVIOUR("pods/devices/are-prepared-before-the-pod-starts") {
  t.KeepContainersAlive();
  const std::string device_class = OfferDevices(t);
  UseDevice(t, "good", device_class, {"tell", "env", "CLAIMED_DEVICE"});
  t.Cite("0f11c32f84 4255f8bacd b629974ee2 d2a680d255");
  const Value ended = AwaitPhase(t, "good", "Succeeded");
  t.Cite("0f11c32f84 1baee75d12 2396d5a610 2a8df91b50 4255f8bacd b629974ee2 d2a680d255");
  t.ExpectEq(StatusOf(ended, "c")["state"]["terminated"]["message"], "good\n", "what the driver gives");
  t.Cite("d2a680d255");
  const Value refused = UseDevice(t, "refused", device_class, {"exit", "0"});
  AwaitEvent(t, refused, "FailedPrepareDynamicResources", "ResourceClaim refused: the device is broken");
  KeepsPhase(t, "refused", "Pending");
}

BEHAVIOUR("pods/devices/are-returned-before-the-pod-has-ended") {
  t.KeepContainersAlive();
  UseDevice(t, "kept", OfferDevices(t), {"exit", "0"});
  t.Cite("d2a680d255");
  const Value pod = t.EventuallyObject(kPods, "kept", "its container has ended",
                                       [](const Value& now) { return StatusOf(now, "c")["state"].Has("terminated"); });
  t.Expect(!HasPhase(pod, "Succeeded"), "the pod has not ended while the driver has not taken the device back");
  AwaitPhase(t, "kept", "Succeeded");
}

BEHAVIOUR("pods/devices/go-with-their-driver") {
  t.KeepContainersAlive();
  const std::string name = OfferDevices(t);
  const Value spec = t.MustGet(client::kResourceSlices, name)["spec"];
  const std::string others = t.UniqueName("others");
  t.MustCreate(client::kResourceSlices, Named(others).With("spec", spec.With("driver", "other.kubeproof.dev")));
  t.Once([&] {
    t.Step("the driver leaves after this pod");
    UseDevice(t, "last", name, {"exit", "0"});
    AwaitPhase(t, "last", "Succeeded");
    t.Always(
        "the slice stays while the driver may come back", [&] { return t.Get(client::kResourceSlices, name).ok(); },
        15s);
  });
  t.EventuallyGone(client::kResourceSlices, name, 60s);
  t.MustGet(client::kResourceSlices, others);
}

BEHAVIOUR("pods/devices/are-in-the-containers-status") {
  t.KeepContainersAlive();
  UseDevice(t, "p", OfferDevices(t), {"sleep"});
  const Value pod = AwaitReadyPod(t, "p");
  const std::string device = "kubeproof.dev/claim=" + UidOf(t.MustGet(kResourceClaims, "p"));
  const Value health = Obj({{"resourceID", device}, {"health", "Unknown"}});
  t.Cite("6573292ed2 a65ac777ea c2cadabbc2");
  t.ExpectEq(StatusOf(pod, "c")["allocatedResourcesStatus"],
             Arr({Obj({{"name", "claim:device"}, {"resources", Arr({health})}})}), "the container's devices");
}

}  // namespace kp::conformance
