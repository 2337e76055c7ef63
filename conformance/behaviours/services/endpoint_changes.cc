// What endpoints say about themselves: when their pods changed, and that there are too many.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/services/families.h"

namespace kp::conformance {

using client::kEndpoints;
using client::kEndpointSlices;
using client::kPods;
using client::kServices;
using client::PatchType;

namespace {

const Value& TimeOf(const Value& endpoints KP_BORROWED) {
  return endpoints["metadata"]["annotations"]["endpoints.kubernetes.io/last-change-trigger-time"];
}

// Nobody runs the pod: the test reports its address, and since when it is ready.
void Report(Context& t, const std::string& pod, const std::string& address, std::string_view ready_since) {
  const Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", ready_since}});
  const Value status = Obj({{"phase", "Running"},
                            {"podIP", address},
                            {"podIPs", Arr({Obj({{"ip", address}})})},
                            {"conditions", Arr({ready})}});
  t.Must(t.Patch(kPods, pod, PatchType::kStrategic, Obj({{"status", status}}), "status"), "report that it is ready");
}

}  // namespace

BEHAVIOUR("services/slices/say-when-their-pods-changed") {
  const std::string node = BareNode(t);
  const Value labels = Obj({{"app", "web"}});
  const auto await = [&](const std::string& what, const std::function<bool(const Value&)>& holds) {
    t.Eventually(what, [&] {
      const std::vector<Value> slices = t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=s"});
      return slices.size() == 1 && holds(slices[0]);
    });
    t.EventuallyObject(kEndpoints, "s", what + ", in its Endpoints as well", holds);
  };
  t.Cite("2d904c6351 fcdb342ca5");
  // A controller that restarts does not know what has changed, and gives the time of the Service again.
  t.Once([&] {
    const Value service = t.MustCreate(kServices, Service("s", labels));
    await("at first, the time is that of the Service",
          [&](const Value& e) { return TimeOf(e) == service["metadata"]["creationTimestamp"]; });
    t.MustCreate(kPods, WithLabels(PodFor("p", node), labels));
    AwaitBound(t, "p");
    constexpr std::string_view kSince = "2040-01-02T03:04:05Z";
    Report(t, "p", DocumentationAddress(t, 7), kSince);
    await("then the time at which its pod became ready", [&](const Value& e) { return TimeOf(e) == Value(kSince); });
    t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
    await("and none for a deleted pod", [](const Value& e) { return TimeOf(e).is_null(); });
  });
}

BEHAVIOUR("services/endpoints/hold-a-thousand-addresses") {
  constexpr int kPodsOfWeb = 1001;
  constexpr int kPerSubnet = 250;
  const std::string node = BareNode(t);  // Kubernetes writes no Endpoints for a pod without a node
  const Value labels = Obj({{"app", "web"}});
  for (int i = 0; i < kPodsOfWeb; ++i) {
    const std::string name = "p" + std::to_string(i);
    t.MustCreate(kPods, WithLabels(Pod(name), labels).With({"spec", "nodeName"}, node));
    Report(t, name, "198.18." + std::to_string(i / kPerSubnet) + "." + std::to_string(i % kPerSubnet + 1),
           "2025-01-01T00:00:00Z");
  }
  t.MustCreate(kServices, Service("s", labels));
  const auto holds = [&](size_t addresses, const Value& mark) {
    return [=](const Value& endpoints) {
      return endpoints["subsets"][0]["addresses"].size() == addresses &&
             endpoints["metadata"]["annotations"]["endpoints.kubernetes.io/over-capacity"] == mark;
    };
  };
  t.Cite("22582ae701 3f4600b16e 41f3f3d244 90b0503d24");
  t.EventuallyObject(kEndpoints, "s", "a thousand addresses, and the annotation that there are more",
                     holds(1000, "truncated"));
  t.Cite("1b1930775b d267235b1d");
  t.Eventually("several EndpointSlices hold all addresses", [&] {
    size_t count = 0;
    const std::vector<Value> slices = t.MustList(kEndpointSlices);
    for (const Value& slice : slices) count += slice["endpoints"].size();
    return slices.size() > 1 && count == kPodsOfWeb;
  });
  t.EndCitation();
  t.MustDelete(kPods, "p0", {.grace_period_seconds = 0});
  t.Cite("0d0bdff683 5936c7eae4");
  t.EventuallyObject(kEndpoints, "s", "without the last one, no annotation", holds(1000, Value()));
}

BEHAVIOUR("services/slices/an-empty-one-has-no-ports") {
  const Value labels = Obj({{"app", "web"}});
  const auto await_slice = [&](const std::string& what, size_t count) {
    t.Eventually(what, [&] {
      const std::vector<Value> slices = t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=s"});
      return slices.size() == 1 && slices[0]["endpoints"].size() == count && slices[0]["ports"].size() == count;
    });
  };
  t.MustCreate(kServices, Service("s", labels));
  t.MustCreate(kPods, WithLabels(PodFor("p", BareNode(t)), labels));
  AwaitBound(t, "p");
  Report(t, "p", DocumentationAddress(t, 7), "2025-01-01T00:00:00Z");
  await_slice("the EndpointSlice has an endpoint and a port", 1);
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  await_slice("the EndpointSlice has neither", 0);
}

BEHAVIOUR("services/slices/a-label-makes-a-new-generation") {
  t.MustCreate(kEndpointSlices, Named("s").With("addressType", "IPv4"));
  const auto generation_after = [&t](const char* field) {
    const Value patch = Obj({{"metadata", Obj({{field, Obj({{"example.com/note", "a"}})}})}});
    return t.MustPatch(kEndpointSlices, "s", PatchType::kMerge, patch)["metadata"]["generation"];
  };
  t.ExpectEq(generation_after("annotations"), 1, "the generation after a new annotation");
  t.ExpectEq(generation_after("labels"), 2, "the generation after a new label");
}

BEHAVIOUR("services/endpoints/leave-out-a-pod-without-the-named-port") {
  const Value labels = Obj({{"app", "web"}});
  const std::string node = BareNode(t);
  const Value ports = Arr({Obj({{"name", "http"}, {"containerPort", 8080}})});
  int number = 7;
  for (const char* name : {"without", "with"}) {
    Value pod = WithLabels(PodFor(name, node), labels);
    if (number == 8) pod = pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("ports", ports)}));
    t.MustCreate(kPods, pod);
    AwaitBound(t, name);
    Report(t, name, DocumentationAddress(t, number++), "2025-01-01T00:00:00Z");
  }
  t.MustCreate(kServices,
               Service("s", labels).With({"spec", "ports"}, Arr({Obj({{"port", 80}, {"targetPort", "http"}})})));
  t.EventuallyObject(kEndpoints, "s", "only the pod with the port is listed", [](const Value& endpoints) {
    const Value& addresses = endpoints["subsets"][0]["addresses"];
    return endpoints["subsets"].size() == 1 && addresses.size() == 1 &&
           addresses[0]["targetRef"]["name"] == Value("with");
  });
  // No kubelet would end them, and the namespace would stay.
  for (const char* name : {"without", "with"}) t.MustDelete(kPods, name, {.grace_period_seconds = 0});
}

BEHAVIOUR("services/slices/follow-the-pods-of-a-terminating-service") {
  const Value labels = Obj({{"app", "web"}});
  const auto await_addresses = [&](const std::string& what, size_t count) {
    t.Eventually("the EndpointSlices " + what, [&] {
      size_t found = 0;
      for (const Value& slice : t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=s"})) {
        found += slice["endpoints"].size();
      }
      return found == count;
    });
    t.EventuallyObject(kEndpoints, "s", "the Endpoints " + what,
                       [&](const Value& now) { return now["subsets"].size() == count; });
  };
  t.MustCreate(kPods, WithLabels(PodFor("p", BareNode(t)), labels));
  AwaitBound(t, "p");
  Report(t, "p", DocumentationAddress(t, 7), "2025-01-01T00:00:00Z");
  t.MustCreate(kServices, Service("s", labels).With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"})));
  await_addresses("list the pod", 1);
  t.MustDelete(kServices, "s");
  await_addresses("still list the pod", 1);
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  await_addresses("are empty", 0);
  const Value release = Obj({{"$deleteFromPrimitiveList/finalizers", Arr({"kubeproof.test/hold"})}});
  (void)t.Patch(kServices, "s", PatchType::kStrategic, Obj({{"metadata", release}}));
}

BEHAVIOUR("services/endpoints/follow-a-change-that-is-undone") {
  const Value labels = Obj({{"app", "web"}});
  const auto lists_pod = [](const Value& now) { return now["subsets"][0]["addresses"].size() == 1; };
  const auto is_listed = [&] { return lists_pod(t.MustGet(kEndpoints, "s")); };
  const auto set_label = [&](const char* value) {
    t.MustPatch(kPods, "p", PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"app", value}})}})}}));
  };
  t.Once([&] {
    t.MustCreate(kPods, WithLabels(PodFor("p", BareNode(t)), labels));
    AwaitBound(t, "p");
    Report(t, "p", DocumentationAddress(t, 7), "2025-01-01T00:00:00Z");
    t.MustCreate(kServices, Service("s", labels));
    t.EventuallyObject(kEndpoints, "s", "the pod is listed", lists_pod);
    t.Always("it stays listed", is_listed);
  });
  set_label("other");
  // Eventually would end a fault that delays the controller's watch.
  for (int i = 0; i < 100 && is_listed(); ++i) t.Sleep(20ms);
  if (is_listed()) t.Eventually("the pod is not listed", [&] { return !is_listed(); });
  set_label("web");
  t.EventuallyObject(kEndpoints, "s", "the pod is listed again", lists_pod);
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
}

BEHAVIOUR("services/endpoints/list-each-port-in-one-subset") {
  const Value labels = Obj({{"app", "web"}});
  const std::string node = BareNode(t);
  int number = 7;
  for (const char* name : {"metrics", "other"}) {
    const Value pod = WithLabels(PodFor(name, node), labels);
    const Value exposed = Arr({Obj({{"name", name}, {"containerPort", 9090}})});
    t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("ports", exposed)})));
    AwaitBound(t, name);
    Report(t, name, DocumentationAddress(t, number++), "2025-01-01T00:00:00Z");
  }
  const Value ports =
      Arr({Obj({{"name", "web"}, {"port", 80}}), Obj({{"name", "metrics"}, {"port", 81}, {"targetPort", "metrics"}})});
  t.MustCreate(kServices, Service("s", labels).With({"spec", "ports"}, ports));
  const auto has_one_port_and_its_pods = [](const Value& subset) {
    const size_t pods = subset["ports"][0]["name"] == Value("web") ? 2 : 1;
    return subset["ports"].size() == 1 && subset["addresses"].size() == pods;
  };
  t.Cite("2c057a4559 4a38f21868");
  t.EventuallyObject(kEndpoints, "s", "each port has one subset with all its pods", [&](const Value& now) {
    return now["subsets"].size() == 2 && std::ranges::all_of(now["subsets"].items(), has_one_port_and_its_pods);
  });
  t.EndCitation();
  for (const char* name : {"metrics", "other"}) t.MustDelete(kPods, name, {.grace_period_seconds = 0});
}

}  // namespace kp::conformance
