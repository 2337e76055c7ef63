// HorizontalPodAutoscalers that are written back in an older version than the one that can represent them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

BEHAVIOUR("autoscaling/object/average-of-an-object-metric-survives-v1") {
  const client::Resource in_v1{"autoscaling", "v1", "horizontalpodautoscalers"};
  const Value metric = Json(R"({"type": "Object", "object": {
      "describedObject": {"apiVersion": "v1", "kind": "Service", "name": "web"}, "metric": {"name": "hits"},
      "target": {"type": "AverageValue", "averageValue": "5"}}})");
  t.MustCreate(client::kHorizontalPodAutoscalers, Autoscaler({metric}));
  // Without a resourceVersion, the update cannot conflict with the controller's writes of the status.
  t.MustUpdate(in_v1, t.MustGet(in_v1, "web").Without({"metadata", "resourceVersion"}));
  t.ExpectEq(t.MustGet(client::kHorizontalPodAutoscalers, "web")["spec"]["metrics"], Arr({metric}), "its metrics");
}

}  // namespace kp::conformance
