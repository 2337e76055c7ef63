// Devices that pods claim: who gets which, and where the pod runs then.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kDeviceClasses;
using client::kPods;
using client::kResourceClaims;
using client::kResourceClaimTemplates;
using client::kResourceSlices;

namespace {

constexpr std::string_view kDriver = "devices.kubeproof.test";

// A class of its own for the test, and devices of it on one node. The node's name.
struct Devices {
  std::string device_class;
  std::string node;
};

Value AwaitNode(Context& t, const std::string& pod) {
  return t.EventuallyObject(kPods, pod, "the pod has a node",
                            [](const Value& now) { return !now["spec"]["nodeName"].empty(); });
}

Devices Offer(Context& t, int count) {
  t.Step("find a node that takes pods");  // others may belong to other tests
  t.MustCreate(kPods, PodOf("place", {Container("c", {"sleep"})}));
  const std::string name = t.UniqueName("devices");
  const std::string node = AwaitNode(t, "place")["spec"]["nodeName"].str();
  const std::string model = "device.driver == \"" + std::string(kDriver) + "\" && device.attributes[\"" +
                            std::string(kDriver) + "\"].model == \"" + name + "\"";
  const Value selector = Obj({{"cel", Obj({{"expression", model}})}});
  t.MustCreate(kDeviceClasses, Named(name).With({"spec", "selectors"}, Arr({selector})));
  std::vector<Value> devices;
  for (int i = 0; i < count; ++i) {
    const Value attributes = Obj({{"model", Obj({{"string", name}})}, {"slot", Obj({{"int", i}})}});
    devices.push_back(Obj({{"name", "d" + std::to_string(i)}, {"attributes", attributes}}));
  }
  const Value pool = Obj({{"name", name}, {"generation", 1}, {"resourceSliceCount", 1}});
  t.MustCreate(kResourceSlices, Named(name).With("spec", Obj({{"driver", kDriver},
                                                              {"pool", pool},
                                                              {"nodeName", node},
                                                              {"devices", Value::Array(std::move(devices))}})));
  return {name, node};
}

Value ClaimSpec(const Devices& devices) {
  const Value request = Obj({{"name", "r"}, {"exactly", Obj({{"deviceClassName", devices.device_class}})}});
  return Obj({{"devices", Obj({{"requests", Arr({request})}})}});
}

// `source` says where the claim comes from: resourceClaimName or resourceClaimTemplateName.
Value Claiming(std::string_view pod, std::string_view source, std::string_view name) {
  const Value container = Container("c", {"sleep"}).With("resources", Obj({{"claims", Arr({Obj({{"name", "d"}})})}}));
  return PodOf(pod, {container}).With({"spec", "resourceClaims"}, Arr({Obj({{"name", "d"}, {source, name}})}));
}

std::string CreateTaintRule(Context& t, const Value& selector, std::string_view effect) {
  const std::string name = t.UniqueName("rule");
  const Value taint = Obj({{"key", "example.com/broken"}, {"effect", effect}});
  t.MustCreate(client::kDeviceTaintRules,
               Named(name).With("spec", Obj({{"deviceSelector", selector}, {"taint", taint}})));
  return name;
}

}  // namespace

BEHAVIOUR("scheduling/devices/decide-where-a-pod-runs") {
  const Devices devices = Offer(t, 1);
  t.Step("make the node less attractive than others");
  const Value busy = Container("c", {"sleep"}).With("resources", Obj({{"requests", Obj({{"cpu", "100m"}})}}));
  t.MustCreate(kPods, PodOf("busy", {busy}).With({"spec", "nodeName"}, devices.node));
  AwaitReadyPod(t, "busy");
  t.MustCreate(kResourceClaims, Named("a").With("spec", ClaimSpec(devices)));
  t.MustCreate(kPods, Claiming("p", "resourceClaimName", "a"));
  t.Cite("00eb89424d 3d00787132 48a1a824ba 9ea8ca4ab7 ae6da11e57");
  const Value pod = AwaitNode(t, "p");
  t.Cite("00eb89424d 17799e67e3 3d00787132 48a1a824ba 9ea8ca4ab7 ae6da11e57 bc14789c97 d37b6c37ad");
  t.ExpectEq(pod["spec"]["nodeName"], devices.node, "node of the pod");
  t.Cite(
      "00eb89424d 17799e67e3 3a63f7cd38 3d00787132 48a1a824ba 7708277f3c 84b85737c3 a49602fb13 bc14789c97 d37b6c37ad");
  const Value status = t.MustGet(kResourceClaims, "a")["status"];
  const Value& device = status["allocation"]["devices"]["results"][0];
  t.Cite(
      "00eb89424d 17799e67e3 3a63f7cd38 3d00787132 48a1a824ba 7708277f3c 84b85737c3 a49602fb13 a81771a2ae b629974ee2 "
      "bc14789c97 c6a56e5865 d37b6c37ad");
  t.ExpectEq(device["driver"], kDriver, "driver of the device");
  t.Cite(
      "00eb89424d 17799e67e3 3a63f7cd38 3d00787132 7708277f3c 84b85737c3 a49602fb13 bc14789c97 c6a56e5865 d37b6c37ad");
  t.ExpectEq(device["pool"], devices.device_class, "pool of the device");
  t.Cite(
      "00eb89424d 17799e67e3 3a63f7cd38 3d00787132 7708277f3c 79b90b1de9 84b85737c3 a49602fb13 bc14789c97 c6a56e5865 "
      "d37b6c37ad");
  t.ExpectEq(device["device"], "d0", "device");
  t.Cite("17799e67e3 691fed71b8 84b85737c3 bc14789c97 d37b6c37ad ea60960232");
  t.ExpectEq(status["reservedFor"][0]["uid"], pod["metadata"]["uid"], "who may use it");
}

BEHAVIOUR("scheduling/devices/are-chosen-by-conditions") {
  const Devices devices = Offer(t, 3);
  const auto claim = [&devices](const std::string& condition) {
    const std::string own = "cel.bind(own, device.attributes[\"" + std::string(kDriver) + "\"], " + condition + ")";
    return Named("a").With(
        "spec",
        ClaimSpec(devices).With(
            {"devices", "requests"},
            Arr({Obj({{"name", "r"},
                      {"exactly", Obj({{"deviceClassName", devices.device_class},
                                       {"selectors", Arr({Obj({{"cel", Obj({{"expression", own}})}})})}})}})})));
  };
  t.Step("a condition that cannot be evaluated");
  const auto refused = t.Create(kResourceClaims, claim("own.slot +"));
  t.Expect(!refused.ok() && refused.error().code() == 422, "it is refused");
  t.Step("one that the last device meets");
  t.Cite("62a746ec7d");
  t.MustCreate(kResourceClaims, claim("own.slot in [2, 7] && own.model.matches('devices-[a-z0-9]+$')"));
  t.MustCreate(kPods, Claiming("p", "resourceClaimName", "a"));
  t.Cite("094ab36603 223481318a 460e3981d6 4c17cfb3e7 62a746ec7d 632844bb8c 803762621b 848326882a ae4607bb2b");
  AwaitNode(t, "p");
  const Value status = t.MustGet(kResourceClaims, "a")["status"];
  t.ExpectEq(status["allocation"]["devices"]["results"][0]["device"], "d2", "device");
}

BEHAVIOUR("scheduling/devices/are-for-one-claim-at-a-time") {
  const Devices devices = Offer(t, 1);
  for (const char* name : {"a", "b"}) t.MustCreate(kResourceClaims, Named(name).With("spec", ClaimSpec(devices)));
  t.MustCreate(kPods, Claiming("first", "resourceClaimName", "a"));
  AwaitNode(t, "first");
  t.MustCreate(kPods, Claiming("second", "resourceClaimName", "b"));
  t.Cite("223481318a 354e8107fe 632844bb8c d37b6c37ad");
  t.EventuallyObject(kPods, "second", "no node has a device for it", [&](const Value& pod) {
    const Value& condition = ConditionOf(pod, "PodScheduled");
    return t.Says(condition["message"].AsString(), "cannot allocate all claims");
  });
  t.Cite("d37b6c37ad");
  t.Step("the first pod goes");
  t.MustDelete(kPods, "first", {.grace_period_seconds = 0});
  t.ExpectEq(AwaitNode(t, "second")["spec"]["nodeName"], devices.node, "node of the second pod");
  t.Cite("1e08b831ab 3a63f7cd38");
  t.Expect(!t.MustGet(kResourceClaims, "a")["status"].Has("allocation"), "the first claim has no device any more");
}

BEHAVIOUR("scheduling/devices/a-deleted-claim-of-a-pending-pod-is-made-again") {
  t.MustCreate(kResourceClaimTemplates, Named("t").With("spec", Obj({{"spec", ClaimSpec(Offer(t, 1))}})));
  t.MustCreate(kPods, Claiming("p", "resourceClaimTemplateName", "t")
                          .With({"spec", "schedulingGates"}, Arr({Obj({{"name", "example.com/wait"}})})));
  const Value pod = t.EventuallyObject(kPods, "p", "it names its claim", [](const Value& each) {
    return !each["status"]["resourceClaimStatuses"].empty();
  });
  const std::string claim = pod["status"]["resourceClaimStatuses"][0]["resourceClaimName"].str();
  t.Always(
      "it has one claim", [&] { return t.MustList(kResourceClaims).size() == 1; }, 1s);
  t.MustDelete(kResourceClaims, claim);
  t.EventuallyGone(kResourceClaims, claim);
  t.Eventually("it has a new claim", [&] { return t.MustList(kResourceClaims).size() == 1; });
}

BEHAVIOUR("scheduling/devices/templates-make-a-claim-for-each-pod") {
  const Devices devices = Offer(t, 2);
  t.Cite("81030b2121");
  t.MustCreate(kResourceClaimTemplates, Named("t").With("spec", Obj({{"spec", ClaimSpec(devices)}})));
  t.EndCitation();
  std::vector<std::string> claims;
  t.Cite(
      "00eb89424d 0351fec4b7 17799e67e3 18f5a85c24 4dd9a9f75c 6e6ef210fe 87b231790e cac6f8d23d ccb80c532b dd8422c816 "
      "e03af094af efc3fca65a");
  for (const char* name : {"p", "q"}) {
    t.MustCreate(kPods, Claiming(name, "resourceClaimTemplateName", "t"));
    const Value pod = AwaitNode(t, name);
    claims.push_back(pod["status"]["resourceClaimStatuses"][0]["resourceClaimName"].str());
    t.Cite(
        "00eb89424d 0351fec4b7 17799e67e3 18f5a85c24 4dd9a9f75c 6e6ef210fe 7b0a99d615 87b231790e cac6f8d23d ccb80c532b "
        "dd8422c816 e03af094af efc3fca65a");
    t.ExpectEq(ControllerOf(t.MustGet(kResourceClaims, claims.back()))["uid"], pod["metadata"]["uid"], "its owner");
    t.Cite(
        "00eb89424d 0351fec4b7 17799e67e3 18f5a85c24 4dd9a9f75c 6e6ef210fe 87b231790e cac6f8d23d ccb80c532b dd8422c816 "
        "e03af094af efc3fca65a");
  }
  t.Expect(claims[0] != claims[1], "each pod has a claim of its own");
  t.Cite("e224de677e");
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  t.Cite("6050e73d4c e224de677e");
  t.EventuallyGone(kResourceClaims, claims[0]);
}

BEHAVIOUR("scheduling/devices/rules-taint-them") {
  const Devices devices = Offer(t, 1);
  const auto taint = [&](std::string_view effect) {
    return CreateTaintRule(t, Obj({{"driver", kDriver}, {"pool", devices.device_class}}), effect);
  };
  const std::string rule = taint("NoSchedule");
  t.MustCreate(kResourceClaims, Named("a").With("spec", ClaimSpec(devices)));
  t.Sleep(1s);  // the scheduler knows the rule by then
  // Its end shows whether it was evicted.
  t.MustCreate(kPods,
               Claiming("p", "resourceClaimName", "a").With({"metadata", "finalizers"}, Arr({"example.com/hold"})));
  t.Cite("2111df9f3d 2b3f9e833f 8f96c1f8aa f1b2dfa53f");
  t.EventuallyObject(kPods, "p", "no node has a device for it",
                     [](const Value& pod) { return HasCondition(pod, "PodScheduled", "False"); });
  t.Step("the taint goes, and another one comes that ends the use of the device");
  t.MustDelete(client::kDeviceTaintRules, rule);
  AwaitNode(t, "p");
  t.Cite("2111df9f3d 2b3f9e833f 8f96c1f8aa");
  taint("NoExecute");
  t.Cite("2111df9f3d 2b3f9e833f 8f96c1f8aa dd61136405");
  const Value pod = t.EventuallyObject(kPods, "p", "the pod is deleted", IsTerminating);
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["reason"], "DeletionByDeviceTaintManager", "why it is disrupted");
  t.EndCitation();
  RemoveFinalizers(t, kPods, "p");
}

BEHAVIOUR("scheduling/devices/a-missing-claim-delays-the-first-attempt") {
  const auto is_attempted = [](const Value& pod) { return HasCondition(pod, "PodScheduled", "False"); };
  t.MustCreate(kPods, Claiming("p", "resourceClaimName", "a"));
  t.MustCreate(kPods, IdlePod("witness"));
  t.EventuallyObject(kPods, "witness", "the scheduler has attempted a later pod", is_attempted);
  t.Always(
      "the pod without its claim has no condition", [&] { return !is_attempted(t.MustGet(kPods, "p")); }, 1s);
  t.MustCreate(kResourceClaims, Named("a").With("spec", ClaimSpec({.device_class = t.UniqueName("absent")})));
  t.EventuallyObject(kPods, "p", "the scheduler has attempted it", is_attempted);
}

BEHAVIOUR("scheduling/devices/rules-taint-only-what-they-select") {
  const Devices devices = Offer(t, 1);
  const Value selector = Obj({{"driver", kDriver}, {"pool", devices.device_class}, {"device", "d0"}});
  for (const char* field : {"driver", "pool", "device"})
    CreateTaintRule(t, selector.With(field, "other"), "NoSchedule");
  t.MustCreate(kResourceClaims, Named("a").With("spec", ClaimSpec(devices)));
  t.MustCreate(kPods, Claiming("p", "resourceClaimName", "a"));
  t.Cite("2effdf7036 795ceac4dd 8a39a06d66 8f96c1f8aa ad4186e568");
  AwaitNode(t, "p");
  for (const char* field : {"driver", "pool", "device"}) CreateTaintRule(t, selector.With(field, "other"), "NoExecute");
  t.Always("the pod stays", [&] { return !IsTerminating(t.MustGet(kPods, "p")); });
}

BEHAVIOUR("scheduling/devices/tolerations-delay-or-prevent-eviction") {
  const Devices devices = Offer(t, 2);
  const Value toleration = Obj({{"key", "example.com/broken"}, {"operator", "Exists"}, {"effect", "NoExecute"}});
  const Value request = ClaimSpec(devices)["devices"]["requests"][0];
  for (const auto& [name, tolerates] :
       {std::pair("stays", toleration), {"goes", toleration.With("tolerationSeconds", 2)}}) {
    const Value requests = Arr({request.With({"exactly", "tolerations"}, Arr({tolerates}))});
    t.MustCreate(kResourceClaims, Named(name).With({"spec", "devices", "requests"}, requests));
    t.MustCreate(kPods, Claiming(name, "resourceClaimName", name));
    AwaitNode(t, name);
  }
  CreateTaintRule(t, Obj({{"driver", kDriver}, {"pool", devices.device_class}}), "NoExecute");
  t.Eventually("the pod with a limited toleration is deleted", [&] {
    const Context::ApiResult pod = t.Get(kPods, "goes");
    return pod.ok() ? IsTerminating(*pod) : pod.error().code() == 404;
  });
  t.Cite("38533eff9e dd61136405");
  t.Always("the other pod stays", [&] { return !IsTerminating(t.MustGet(kPods, "stays")); });
}

BEHAVIOUR("scheduling/devices/an-allocated-claim-is-protected-until-its-release") {
  const Devices devices = Offer(t, 1);
  const auto watch = t.Watch(kResourceClaims);
  t.MustCreate(kResourceClaims, Named("a").With("spec", ClaimSpec(devices)));
  t.MustCreate(kPods, Claiming("p", "resourceClaimName", "a"));
  AwaitNode(t, "p");
  t.Step("report the state of the device as its driver would, and delete the pod");
  const Value state = Obj({{"driver", kDriver}, {"pool", devices.device_class}, {"device", "d0"}});
  t.Must(t.Patch(kResourceClaims, "a", client::PatchType::kMerge, Obj({{"status", Obj({{"devices", Arr({state})}})}}),
                 "status"),
         "report the device");
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  t.EventuallyObject(kResourceClaims, "a", "its status is empty",
                     [](const Value& claim) { return claim["status"].empty(); });
  t.MustDelete(kResourceClaims, "a");
  t.Eventually("the claim is gone",
               [&] { return !watch->events().empty() && watch->events().back().type == client::EventType::kDeleted; });
  for (const WatchRecord& event : watch->events()) {
    t.Expect(!event.object["status"].Has("allocation") || !event.object["metadata"]["finalizers"].empty(),
             "each version of the claim with an allocation has a finalizer");
  }
}

BEHAVIOUR("scheduling/devices/a-status-without-a-name-waives-a-claim") {
  t.MustCreate(kPods, Claiming("p", "resourceClaimTemplateName", "absent"));
  const Value status = Obj({{"resourceClaimStatuses", Arr({Obj({{"name", "d"}})})}});
  t.Must(t.Patch(kPods, "p", client::PatchType::kMerge, Obj({{"status", status}}), "status"), "waive the claim");
  t.Cite("84e8c9f8be");
  AwaitReadyPod(t, "p");
}

BEHAVIOUR("scheduling/devices/an-error-on-one-node-keeps-a-pod-from-all") {
  const std::string name = t.UniqueName("devices");
  const std::string driver = name + ".kubeproof.test";
  const auto create_pod = [&](const std::string& pod, const std::string& condition) {
    const std::string expression =
        "device.driver == '" + driver + "' && cel.bind(own, device.attributes['" + driver + "'], " + condition + ")";
    const Value selector = Obj({{"cel", Obj({{"expression", expression}})}});
    t.Cite("3c7a57fbd5 81030b2121");
    t.MustCreate(kDeviceClasses, Named(name + pod).With({"spec", "selectors"}, Arr({selector})));
    t.Cite("81030b2121");
    t.MustCreate(kResourceClaims, Named(pod).With("spec", ClaimSpec({.device_class = name + pod})));
    t.EndCitation();
    const Value claims = Claiming(pod, "resourceClaimName", pod)["spec"]["resourceClaims"];
    t.MustCreate(kPods, PodForLabel(pod, "mark", name).With({"spec", "resourceClaims"}, claims));
  };
  t.Step("offer two devices on each of two nodes, and use one of each to see that the scheduler knows them");
  for (const std::string attribute : {"fast", "slow"}) {
    const std::string node = BareNode(t, {.labels = Obj({{"mark", name}})});
    const Value device = Obj({{"attributes", Obj({{attribute, Obj({{"bool", true}})}})}});
    const Value pool = Obj({{"name", node}, {"generation", 1}, {"resourceSliceCount", 1}});
    const Value both = Arr({device.With("name", "a"), device.With("name", "b")});
    t.Cite("81030b2121");
    t.MustCreate(
        kResourceSlices,
        Named(node).With("spec", Obj({{"driver", driver}, {"pool", pool}, {"nodeName", node}, {"devices", both}})));
    t.EndCitation();
    create_pod(attribute, "has(own." + attribute + ")");
    t.Cite("3b59dcb17c 848326882a 8e4c21686b 9ea8ca4ab7 ae6da11e57");
    t.ExpectEq(AwaitBound(t, attribute), node, "the node with that attribute");
    t.EndCitation();
  }
  create_pod("careless", "own.fast");
  t.Cite("dbf78b349a");
  const Value pod =
      t.EventuallyObject(kPods, "careless", "the scheduler has evaluated the selector", [&](const Value& now) {
        return IsBound(now) || t.Says(ConditionOf(now, "PodScheduled")["message"].AsString(), "no such key");
      });
  t.Expect(!IsBound(pod), "the pod has no node");
}

}  // namespace kp::conformance
