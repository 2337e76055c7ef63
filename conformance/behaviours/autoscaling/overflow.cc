// Metrics that ask for more replicas than a 32-bit integer holds.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"

namespace kp::conformance {
namespace {

void ExpectMaximumForHugeMetric(Context& t, std::string_view target_type) {
  ServeMetrics(t, "queue", {"jobs=300000000"});
  MakeWeb(t, 1);
  t.MustCreate(client::kHorizontalPodAutoscalers,
               WithBounds(Autoscaler({ExternalMetric("jobs", target_type, "100m")}), 1, 2));
  AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  AwaitReplicas(t, 2);
}

}  // namespace

BEHAVIOUR("autoscaling/replicas/reach-the-maximum-for-a-huge-value") { ExpectMaximumForHugeMetric(t, "Value"); }

BEHAVIOUR("autoscaling/replicas/reach-the-maximum-for-a-huge-average") {
  ExpectMaximumForHugeMetric(t, "AverageValue");
}

}  // namespace kp::conformance
