// What endpoints say about themselves: when their pods changed, and that there are too many.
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

const Value& TimeOf(const Value& endpoints) {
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
  t.EventuallyObject(kEndpoints, "s", "a thousand addresses, and the annotation that there are more",
                     holds(1000, "truncated"));
  t.MustDelete(kPods, "p0", {.grace_period_seconds = 0});
  t.EventuallyObject(kEndpoints, "s", "without the last one, no annotation", holds(1000, Value()));
}

}  // namespace kp::conformance
