// Endpoints and endpoint slices follow pods.
#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/services/families.h"

namespace kp::conformance {

using client::kEndpoints;
using client::kEndpointSlices;
using client::kPods;
using client::kServices;

namespace {

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

std::vector<Value> SlicesOf(Context& t, std::string_view service) {
  return t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=" + std::string(service)});
}

struct Told {
  Value slice;
  Value endpoint;
};

// Where the service's slices tell a pod; nulls when they do not. A service may have more slices than that one,
// in any order, while pods and ports change.
Told ToldOf(Context& t, std::string_view service, std::string_view pod) {
  for (const Value& slice : SlicesOf(t, service)) {
    for (const Value& endpoint : slice["endpoints"].items()) {
      if (endpoint["targetRef"]["name"].AsString() == pod) return {slice, endpoint};
    }
  }
  return {};
}

Value EndpointOf(Context& t, std::string_view service, std::string_view pod) {
  return ToldOf(t, service, pod).endpoint;
}

struct State {
  bool ready;
  bool serving;
  bool terminating;
};

void AwaitEndpoint(Context& t, std::string_view pod, State state, const std::string& what) {
  t.Eventually(what, [&] {
    Value endpoint = EndpointOf(t, "s", pod);
    const Value& conditions = endpoint["conditions"];
    return !endpoint.is_null() && conditions["ready"].AsBool() == state.ready &&
           conditions["serving"].AsBool() == state.serving && conditions["terminating"].AsBool() == state.terminating;
  });
}

std::set<std::string> Addresses(const Value& endpoints, std::string_view list) {
  std::set<std::string> addresses;
  for (const Value& subset : endpoints["subsets"].items()) {
    for (const Value& address : subset[list].items()) addresses.insert(address["ip"].str());
  }
  return addresses;
}

// Listens nowhere; the number is what the slice tells.
Value WithNamedPort(const Value& pod, std::string_view name, int number, std::string_view protocol = "TCP") {
  Value port = Obj({{"name", name}, {"containerPort", number}, {"protocol", protocol}});
  return pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("ports", Arr({port}))}));
}

}  // namespace

BEHAVIOUR("services/slices/tell-whose-they-are") {
  Value service = t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  Value pod = AwaitReadyPod(t, "p");
  t.Cite("093c614286 130fba80a4 57dfbc8828 b1fe616dd0 fb109cad35");
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is a ready endpoint");
  t.Cite("093c614286 b1fe616dd0 fb109cad35");
  auto [slice, endpoint] = ToldOf(t, "s", "p");
  t.Cite("f4f02e86c7 fb109cad35");
  t.ExpectEq(slice["metadata"]["labels"]["endpointslice.kubernetes.io/managed-by"], "endpointslice-controller.k8s.io",
             "the manager");
  t.Cite("5fdfcd70a5 fb109cad35");
  t.ExpectEq(ControllerOf(slice)["uid"], UidOf(service), "the owner's uid");
  t.EndCitation();
  t.ExpectEq(slice["addressType"], service["spec"]["ipFamilies"][0], "addressType");
  t.ExpectEq(endpoint["addresses"].size(), size_t{1}, "number of the endpoint's addresses");
  const Value address = endpoint["addresses"][0];
  const auto addresses = pod["status"]["podIPs"].items();
  t.Expect(std::ranges::any_of(addresses, [&](const Value& each) { return each["ip"] == address; }),
           "the endpoint's address is the pod's");
  t.Cite("ef1080adfb");
  t.ExpectEq(endpoint["nodeName"], pod["spec"]["nodeName"], "the endpoint's node");
  t.Cite("cd43f8cd7a");
  t.ExpectEq(endpoint["targetRef"]["uid"], UidOf(pod), "the endpoint's pod");
  t.EndCitation();
  t.ExpectEq(slice["ports"][0]["port"], 80, "port");
  t.ExpectEq(slice["ports"][0]["protocol"], "TCP", "protocol");
}

BEHAVIOUR("services/slices/follow-readiness") {
  // An injected container that exits on SIGTERM makes a terminating pod unready at once.
  if (!InjectedSidecars().ordinary.empty()) NeedNoSidecars(t);
  t.KeepContainersAlive();
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("good", Web(), {"stubborn"}));
  t.MustCreate(kPods, WithProbe(Pod("bad", Web()), "readinessProbe", "false", 1));
  t.Cite("5ed84213a3 93db12bdab b714be5022 de451a0b64");
  AwaitEndpoint(t, "good", {true, true, false}, "the ready pod is ready and serving");
  AwaitEndpoint(t, "bad", {false, false, false}, "the other one is neither");
  t.Cite("5ed84213a3 93db12bdab");
  t.Step("delete the ready pod, which is slow to stop");
  client::DeleteOptions slowly;
  slowly.grace_period_seconds = 60;
  t.MustDelete(kPods, "good", slowly);
  t.Cite("2533d0eb7f 373726b6cb 5ed84213a3 93db12bdab a0897f9043 bf278c5231 f01e33d8fe");
  AwaitEndpoint(t, "good", {false, true, true}, "it is terminating and serving, and not ready");
  t.EndCitation();
  client::DeleteOptions now;
  now.grace_period_seconds = 0;
  t.MustDelete(kPods, "good", now);
  t.Eventually("it is no longer an endpoint", [&] { return EndpointOf(t, "s", "good").is_null(); });
}

BEHAVIOUR("services/slices/can-publish-unready-pods") {
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "publishNotReadyAddresses"}, true));
  t.MustCreate(kPods, WithProbe(Pod("bad", Web()), "readinessProbe", "false", 1));
  t.Cite("cf5198b29a");
  AwaitEndpoint(t, "bad", {true, false, false}, "the endpoint is ready and not serving");
}

BEHAVIOUR("services/slices/can-publish-ending-pods") {
  t.KeepContainersAlive();
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "publishNotReadyAddresses"}, true));
  t.MustCreate(kPods, Pod("p", Web(), {"stubborn"}));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is ready and serving");
  t.MustDelete(kPods, "p", {.grace_period_seconds = 60});
  // An injected container that exits on SIGTERM ends the pod's readiness, so the endpoint need not be serving.
  t.Eventually("it is terminating and ready", [&] {
    const Value conditions = EndpointOf(t, "s", "p")["conditions"];
    return conditions["ready"].AsBool() && conditions["terminating"].AsBool() &&
           (conditions["serving"].AsBool() || !InjectedSidecars().ordinary.empty());
  });
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
}

BEHAVIOUR("services/slices/of-a-service-recreated-while-the-watch-was-lost") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is a ready endpoint");
  t.Once([&] {
    WhilePaused(t, kControllers, [&] {
      t.MustDelete(kServices, "s");
      t.MustCreate(kServices, Service("s", Obj({{"app", "other"}})));
    });
    t.Eventually("no slice leads to the pod", [&] { return EndpointOf(t, "s", "p").is_null(); });
  });
}

BEHAVIOUR("services/slices/leave-out-ended-pods") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("runs", Web()));
  t.MustCreate(kPods, WithPolicy(Pod("ends", Web(), {"exit", "0", "--after=500ms"}), "Never"));
  AwaitEndpoint(t, "runs", {true, true, false}, "the running pod is an endpoint");
  AwaitPhase(t, "ends", "Succeeded");
  // The controller of 1.34 does not notice the end of a pod that it never saw ready, until something else changes.
  t.MustPatch(kServices, "s", client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}}));
  t.Eventually("the finished pod is not an endpoint", [&] { return EndpointOf(t, "s", "ends").is_null(); });
  t.Expect(!EndpointOf(t, "s", "runs").is_null(), "the running one still is");
}

BEHAVIOUR("services/slices/hold-a-hundred-endpoints") {
  // No node takes these pods, and somebody else says where they are. Only such a Service lists them.
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "publishNotReadyAddresses"}, true));
  constexpr int kPodsOfWeb = 101;
  std::vector<size_t> found;
  const auto count_endpoints = [&] {
    found.clear();
    for (const Value& slice : SlicesOf(t, "s")) found.push_back(slice["endpoints"].size());
    std::ranges::sort(found);
    return std::accumulate(found.begin(), found.end(), size_t{0});
  };
  for (int i = 1; i <= kPodsOfWeb; ++i) {
    // New endpoints that do not all fit into an existing slice go to a new one together.
    if (i == kPodsOfWeb) t.Eventually("100 pods are listed", [&] { return count_endpoints() == 100; });
    const std::string name = "p" + std::to_string(i);
    const std::string address = "192.0.2." + std::to_string(i);
    t.MustCreate(kPods, WithLabels(IdlePod(name), Web()));
    const Value status = Obj({{"podIP", address}, {"podIPs", Arr({Obj({{"ip", address}})})}});
    t.Must(t.Patch(kPods, name, client::PatchType::kMerge, Obj({{"status", status}}), "status"), "say its address");
  }
  t.Cite("18f6ec2c1d 8f5f8d2457 c267b702fd");
  t.Eventually("one slice is full, and another has the last pod",
               [&] { return count_endpoints() == kPodsOfWeb && (found.back() == 100 || IsRemote(t)); });
  t.Cite("18f6ec2c1d c267b702fd");
  if (found.back() != 100)
    t.NotApplicable(reports::Inferred(
        "max-endpoints-per-slice",
        "the largest EndpointSlice holds " + std::to_string(found.back()) +
            " endpoints instead of 100, as with another --max-endpoints-per-slice of the controller manager"));
}

BEHAVIOUR("services/slices/leave-out-pods-without-a-node") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kServices, Service("all", Web()).With({"spec", "publishNotReadyAddresses"}, true));
  const std::string node = BareNode(t);
  t.MustCreate(kPods, WithLabels(IdlePod("nowhere"), Web()));
  t.MustCreate(kPods, WithLabels(PodFor("placed", node), Web()));
  AwaitBound(t, "placed");
  int host = 0;
  for (const char* pod : {"nowhere", "placed"}) {
    const std::string address = DocumentationAddress(t, ++host);
    const Value status = Obj({{"podIP", address}, {"podIPs", Arr({Obj({{"ip", address}})})}});
    t.Must(t.Patch(kPods, pod, client::PatchType::kMerge, Obj({{"status", status}}), "status"), "say its address");
  }
  t.Eventually("the Service that publishes all addresses has both pods",
               [&] { return !EndpointOf(t, "all", "nowhere").is_null() && !EndpointOf(t, "all", "placed").is_null(); });
  t.Eventually("the other one has the pod with a node", [&] { return !EndpointOf(t, "s", "placed").is_null(); });
  t.Expect(EndpointOf(t, "s", "nowhere").is_null(), "it lacks the pod without a node");
}

BEHAVIOUR("services/slices/follow-labels") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Obj({{"app", "other"}})));
  AwaitReadyPod(t, "p");
  t.Cite("1b70c174b0 4a6c45ece6 620a50e622");
  t.Expect(EndpointOf(t, "s", "p").is_null(), "a pod with other labels is not an endpoint");
  auto label = [&](std::string_view app) {
    t.MustPatch(kPods, "p", client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"app", app}})}})}}));
  };
  label("web");
  AwaitEndpoint(t, "p", {true, true, false}, "it is one with the service's labels");
  label("other");
  t.Eventually("it is not an endpoint again", [&] { return EndpointOf(t, "s", "p").is_null(); });
  t.Step("the selector changes");
  t.MustPatch(kServices, "s", client::PatchType::kMerge, Obj({{"spec", Obj({{"selector", Obj({{"app", "other"}})}})}}));
  AwaitEndpoint(t, "p", {true, true, false}, "it is one by the new selector");
}

BEHAVIOUR("services/slices/resolve-named-ports-pod-by-pod") {
  Value port = Obj({{"name", "main"}, {"port", 80}, {"targetPort", "http"}});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, Arr({port})));
  t.MustCreate(kPods, WithNamedPort(Pod("a", Web()), "http", 8080));
  t.MustCreate(kPods, WithNamedPort(Pod("b", Web()), "http", 9090));
  t.MustCreate(kPods, WithNamedPort(Pod("c", Web()), "metrics", 7070));
  for (const char* pod : {"a", "b", "c"}) AwaitReadyPod(t, pod);
  t.Cite("dbf99a6755");
  t.Eventually("each pod has its own port number", [&] {
    std::map<std::string, int64_t> numbers;
    for (const Value& slice : SlicesOf(t, "s")) {
      for (const Value& endpoint : slice["endpoints"].items()) {
        numbers[endpoint["targetRef"]["name"].str()] = slice["ports"][0]["port"].AsInt();
        if (!slice["ports"].empty() && slice["ports"][0]["name"].AsString() != "main") return false;
      }
    }
    return numbers["a"] == 8080 && numbers["b"] == 9090 && numbers["c"] == 0;
  });
}

BEHAVIOUR("services/slices/ports-are-of-their-protocol") {
  const Value port = Obj({{"port", 53}, {"protocol", "UDP"}, {"targetPort", "dns"}});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, Arr({port})));
  t.MustCreate(kPods, WithNamedPort(Pod("udp", Web()), "dns", 5353, "UDP"));
  t.MustCreate(kPods, WithNamedPort(Pod("tcp", Web()), "dns", 5354));
  for (const char* pod : {"udp", "tcp"}) AwaitEndpoint(t, pod, {true, true, false}, std::string(pod) + " is there");
  const Value told = ToldOf(t, "s", "udp").slice["ports"];
  t.ExpectEq(told[0]["port"], 5353, "the port of the pod that has one for UDP");
  t.ExpectEq(told[0]["protocol"], "UDP", "its protocol");
  t.Expect(ToldOf(t, "s", "tcp").slice["ports"].empty(), "the other pod has none");
}

BEHAVIOUR("services/slices/know-the-ports-of-sidecars") {
  const Value port = Obj({{"port", 80}, {"targetPort", "web"}});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, Arr({port})));
  const Value sidecar = Container("side")
                            .With("restartPolicy", "Always")
                            .With("ports", Arr({Obj({{"name", "web"}, {"containerPort", 8080}})}));
  t.MustCreate(kPods, Pod("p", Web()).With({"spec", "initContainers"}, Arr({sidecar})));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is an endpoint");
  t.ExpectEq(ToldOf(t, "s", "p").slice["ports"][0]["port"], 8080, "its port");
}

BEHAVIOUR("services/slices/none-without-selector") {
  t.MustCreate(kServices, Service("bare", Value()));
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  AwaitEndpoint(t, "p", {true, true, false}, "the other service has its endpoint");
  t.Cite("149b536ec8");
  t.Expect(SlicesOf(t, "bare").empty(), "the service without selector has no slice");
  t.ExpectError(t.Get(kEndpoints, "bare"), 404, "NotFound");
  t.Step("Endpoints created by a user are kept");
  Value address = Obj({{"ip", "192.0.2.7"}});
  Value subset = Obj({{"addresses", Arr({address})}, {"ports", Arr({Obj({{"port", 80}})})}});
  t.MustCreate(kEndpoints, Obj({{"apiVersion", "v1"},
                                {"kind", "Endpoints"},
                                {"metadata", Obj({{"name", "bare"}})},
                                {"subsets", Arr({subset})}}));
  t.Always(
      "they have not changed",
      [&] { return Addresses(t.MustGet(kEndpoints, "bare"), "addresses") == std::set<std::string>{"192.0.2.7"}; }, 1s);
}

BEHAVIOUR("services/slices/of-a-service-without-pods") {
  t.MustCreate(kServices, Service("s", Web()));
  t.Eventually("there is one slice without endpoints", [&] {
    std::vector<Value> slices = SlicesOf(t, "s");
    return slices.size() == 1 && slices[0]["endpoints"].empty();
  });
  t.EventuallyObject(kEndpoints, "s", "so are its Endpoints", [](const Value& all) { return all["subsets"].empty(); });
  t.MustDelete(kServices, "s");
  t.EventuallyGone(kEndpoints, "s");
}

BEHAVIOUR("services/slices/go-with-the-service") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is an endpoint");
  t.EventuallyObject(kEndpoints, "s", "the Endpoints are there", [](const Value&) { return true; });
  t.MustDelete(kServices, "s");
  t.Eventually("its slices are gone", [&] { return SlicesOf(t, "s").empty(); });
  t.EventuallyGone(kEndpoints, "s");
}

BEHAVIOUR("services/slices/edits-are-undone") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is an endpoint");
  t.MustPatch(kEndpointSlices, NameOf(ToldOf(t, "s", "p").slice), client::PatchType::kMerge,
              Obj({{"endpoints", Value::EmptyArray()}}));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is an endpoint again");
  t.Step("a deleted slice is created again");
  t.MustDelete(kEndpointSlices, NameOf(ToldOf(t, "s", "p").slice));
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is an endpoint again");
}

BEHAVIOUR("services/slices/one-that-loses-its-labels-is-replaced") {
  t.MustCreate(kServices, Service("s", Web()));
  t.Eventually("the Service has a slice", [&] { return !SlicesOf(t, "s").empty(); });
  t.MustPatch(kEndpointSlices, NameOf(SlicesOf(t, "s").at(0)), client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"labels", Value()}})}}));
  t.MustCreate(kPods, Pod("p", Web()));
  AwaitEndpoint(t, "p", {true, true, false}, "a new pod becomes an endpoint");
}

BEHAVIOUR("services/endpoints/list-ready-and-unready-pods") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("good", Web()));
  t.MustCreate(kPods, WithProbe(Pod("bad", Web()), "readinessProbe", "false", 1));
  std::string good = AwaitReadyPod(t, "good")["status"]["podIP"].str();
  std::string bad = t.EventuallyObject(kPods, "bad", "it has an address",
                                       [](const Value& p) { return !p["status"]["podIP"].empty(); })["status"]["podIP"]
                        .str();
  t.Cite("17cb212b71 51e2c28ca2");
  Value endpoints = t.EventuallyObject(kEndpoints, "s", "both addresses are listed", [&](const Value& e) {
    return Addresses(e, "addresses") == std::set{good} && Addresses(e, "notReadyAddresses") == std::set{bad};
  });
  t.EndCitation();
  t.ExpectEq(endpoints["subsets"][0]["ports"][0]["port"], 80, "port");
  t.ExpectEq(endpoints["subsets"][0]["addresses"][0]["targetRef"]["name"], "good", "the pod of the address");
}

BEHAVIOUR("services/endpoints/edits-are-undone") {
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("p", Web()));
  std::string address = AwaitReadyPod(t, "p")["status"]["podIP"].str();
  auto listed = [&](const Value& e) { return Addresses(e, "addresses") == std::set{address}; };
  t.EventuallyObject(kEndpoints, "s", "the pod's address is listed", listed);
  Value subset = Obj({{"addresses", Arr({Obj({{"ip", "192.0.2.7"}})})}, {"ports", Arr({Obj({{"port", 80}})})}});
  t.MustPatch(kEndpoints, "s", client::PatchType::kMerge, Obj({{"subsets", Arr({subset})}}));
  t.Step("another pod comes");
  t.MustCreate(kPods, Pod("q", Web()));
  const std::string other = AwaitReadyPod(t, "q")["status"]["podIP"].str();
  t.EventuallyObject(kEndpoints, "s", "both addresses are listed", [&](const Value& e) {
    return Addresses(e, "addresses") == std::set{address, other};
  });
  t.MustDelete(kEndpoints, "s");
  t.EventuallyObject(kEndpoints, "s", "deleted Endpoints are created again", [](const Value&) { return true; });
}

BEHAVIOUR("services/slices/mirror-endpoints-made-by-hand") {
  t.MustCreate(kServices, Service("bare", Value()));
  const auto with = [](std::string_view ip) {
    const Value subset = Obj({{"addresses", Arr({Obj({{"ip", ip}})})}, {"ports", Arr({Obj({{"port", 8080}})})}});
    return Obj({{"apiVersion", "v1"},
                {"kind", "Endpoints"},
                {"metadata", Obj({{"name", "bare"}})},
                {"subsets", Arr({subset})}});
  };
  const Value endpoints = t.MustCreate(kEndpoints, with("192.0.2.7"));
  const auto await = [&](std::string_view ip) {
    t.Eventually("one slice leads to " + std::string(ip), [&] {
      const std::vector<Value> slices = SlicesOf(t, "bare");
      return slices.size() == 1 && slices[0]["endpoints"][0]["addresses"] == Arr({ip});
    });
    return SlicesOf(t, "bare")[0];
  };
  const Value slice = await("192.0.2.7");
  t.ExpectEq(slice["ports"][0]["port"], 8080, "its port");
  t.ExpectEq(ControllerOf(slice)["uid"], UidOf(endpoints), "its owner's uid");
  t.Cite("f4f02e86c7");
  t.ExpectEq(slice["metadata"]["labels"]["endpointslice.kubernetes.io/managed-by"],
             "endpointslicemirroring-controller.k8s.io", "its manager");
  t.EndCitation();
  t.MustUpdate(kEndpoints, with("192.0.2.8"));
  await("192.0.2.8");
  t.Step("set the label that disables mirroring");
  t.MustPatch(kEndpoints, "bare", client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"labels", Obj({{"endpointslice.kubernetes.io/skip-mirror", "true"}})}})}}));
  t.Eventually("the slice is gone", [&] { return SlicesOf(t, "bare").empty(); });
  t.Step("delete the Endpoints of another Service");
  t.MustCreate(kServices, Service("other", Value()));
  t.MustCreate(kEndpoints, with("192.0.2.7").With({"metadata", "name"}, "other"));
  t.Eventually("they have a slice", [&] { return SlicesOf(t, "other").size() == 1; });
  t.MustDelete(kEndpoints, "other");
  t.Eventually("it is gone with them", [&] { return SlicesOf(t, "other").empty(); });
}

// Waits until the pod p is an endpoint.
static void ReportReadyWithoutKubelet(Context& t) {
  t.Step("no kubelet runs it there: the test reports that it is ready");
  const Value ready = Obj({{"type", "Ready"}, {"status", "True"}});
  const std::string address = DocumentationAddress(t, 7);
  const Value status = Obj({{"phase", "Running"},
                            {"podIP", address},
                            {"podIPs", Arr({Obj({{"ip", address}})})},
                            {"conditions", Arr({ready})}});
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, Obj({{"status", status}}), "status"), "write its status");
  AwaitEndpoint(t, "p", {true, true, false}, "the pod is a ready endpoint");
}

BEHAVIOUR("services/slices/follow-the-zone-of-a-node") {
  const std::string node = BareNode(t, {.labels = Obj({{"topology.kubernetes.io/zone", "east"}})});
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, WithLabels(PodFor("p", node), Web()));
  AwaitBound(t, "p");
  ReportReadyWithoutKubelet(t);
  // The controller looks at a Service again a second after it has written a slice.
  t.Always(
      "the endpoint has the node's zone", [&] { return EndpointOf(t, "s", "p")["zone"] == Value("east"); }, 3s);
  t.MustPatch(client::kNodes, node, client::PatchType::kMerge,
              Value().With({"metadata", "labels", "topology.kubernetes.io/zone"}, "west"));
  t.Eventually("the endpoint has the new zone", [&] { return EndpointOf(t, "s", "p")["zone"] == Value("west"); });
}

BEHAVIOUR("services/slices/tell-the-zone-and-who-is-near") {
  const std::string node = BareNode(t, {.labels = Obj({{"topology.kubernetes.io/zone", "east"}})});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "trafficDistribution"}, "PreferClose"));
  t.MustCreate(kPods, WithLabels(PodFor("p", node), Web()));
  AwaitBound(t, "p");
  ReportReadyWithoutKubelet(t);
  t.Cite("ef1080adfb");
  t.ExpectEq(EndpointOf(t, "s", "p")["zone"], "east", "the endpoint's zone");
  t.Cite("2f8594edf3");
  t.ExpectEq(EndpointOf(t, "s", "p")["hints"]["forZones"], Arr({Obj({{"name", "east"}})}), "its zone hint");
  t.EndCitation();
  t.MustPatch(kServices, "s", client::PatchType::kMerge, Obj({{"spec", Obj({{"trafficDistribution", Value()}})}}));
  t.Eventually("it has no zone hint", [&] { return !EndpointOf(t, "s", "p").Has("hints"); });
}

BEHAVIOUR("services/headless/is-marked-in-its-slices") {
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "clusterIP"}, "None"));
  t.MustCreate(kServices, Service("v", Web()));
  auto mark = [&](std::string_view service) {
    std::vector<Value> slices = SlicesOf(t, service);
    return !slices.empty() && slices[0]["metadata"]["labels"].Has("service.kubernetes.io/headless");
  };
  t.Eventually("both have a slice", [&] { return !SlicesOf(t, "s").empty() && !SlicesOf(t, "v").empty(); });
  t.Expect(mark("s"), "the headless one's slice is marked");
  t.Expect(!mark("v"), "the other one's is not");
}

BEHAVIOUR("services/endpoints/are-deprecated") {
  for (const std::string& path : {PathTo(t, kEndpoints), PathTo(t, kEndpoints) + "?watch=true&timeoutSeconds=1"}) {
    const Exchange answer = MustSend(t, "GET", path, 200);
    t.ExpectSays(answer.headers.Get("warning"),
                 R"(299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")");
  }
  t.Expect(!MustSend(t, "GET", PathTo(t, kEndpointSlices), 200).headers.Has("warning"), "slices are not");
}

BEHAVIOUR("services/endpoints/of-many-services-come-in-seconds") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("web", Web()));
  AwaitReadyPod(t, "web");
  constexpr int kMany = 100;
  for (int i = 0; i < kMany; ++i) t.MustCreate(kServices, Service("s" + std::to_string(i), Web()));
  t.InTime([&] {
    t.Eventually(
        "each Service has the pod as its endpoint",
        [&] {
          std::set<std::string> served;
          for (const Value& slice : t.MustList(kEndpointSlices)) {
            const std::string service = slice.At({"metadata", "labels", "kubernetes.io/service-name"}).str();
            if (slice["endpoints"].size() == 1) served.insert(service);
          }
          return served.size() == kMany;
        },
        20s);
  });
}

BEHAVIOUR("services/endpoints/leave-out-terminating-pods") {
  t.KeepContainersAlive();
  t.MustCreate(kServices, Service("s", Web()));
  t.MustCreate(kPods, Pod("good", Web(), {"stubborn"}));
  t.MustCreate(kPods, WithProbe(Pod("bad", Web(), {"stubborn"}), "readinessProbe", "false", 1));
  const auto await_counts = [&](size_t count, std::string_view what) {
    t.EventuallyObject(kEndpoints, "s", what, [&](const Value& endpoints) {
      return Addresses(endpoints, "addresses").size() == count &&
             Addresses(endpoints, "notReadyAddresses").size() == count;
    });
  };
  await_counts(1, "both pods are listed");
  for (const char* name : {"good", "bad"}) t.MustDelete(kPods, name, {.grace_period_seconds = 600});
  await_counts(0, "neither is listed");
  for (const char* name : {"good", "bad"}) t.MustDelete(kPods, name, {.grace_period_seconds = 0});
}

}  // namespace kp::conformance
