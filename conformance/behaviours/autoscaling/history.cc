// Autoscalers that go by the history of a metric.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/quantity.h"

namespace kp::conformance {

BEHAVIOUR("autoscaling/metrics/averages-the-last-minute-with-a-history") {
  const Value labels = Obj({{"app", "web"}});
  const Value pod = WithMetrics(PodTemplate(labels, {"http", "--port=8080", "age=0+1"}));
  t.MustCreate(client::kDeployments, Deployment("web", 1, labels).With({"spec", "template"}, pod));
  const Value metric =
      Obj({{"metric", Obj({{"name", "age"}})}, {"target", Obj({{"type", "AverageValue"}, {"averageValue", "1M"}})}});
  const Value scaler = Autoscaler({Obj({{"type", "Pods"}, {"pods", metric}})});
  t.MustCreate(client::kHorizontalPodAutoscalers,
               scaler.With({"metadata", "annotations"}, Obj({{"kubeproof.test/metrics-history", "true"}})));
  const auto seen = [&] {
    const Value now = t.MustGet(client::kHorizontalPodAutoscalers, "web");
    return api::Quantity::OrZero(now["status"]["currentMetrics"][0]["pods"]["current"]["averageValue"]).AsDouble();
  };
  // A controller manager that starts again has no history.
  t.Once([&] {
    AwaitRollout(t, "web");
    t.Step("the metric grows by one each second, for five minutes");
    t.Sleep(5min);
    const double former = seen();
    t.Eventually("the autoscaler looks again", [&] { return seen() != former; });
    const std::string path = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/" + t.ns() + "/pods/*/age";
    const double latest = api::Quantity::OrZero(MustSend(t, "GET", path, 200).body["items"][0]["value"]).AsDouble();
    const auto behind = static_cast<int64_t>(latest - seen());
    t.Expect(behind >= 20 && behind <= 35,
             "it goes by the value of half a minute ago, not by that of " + std::to_string(behind) + " seconds ago");
  });
}

}  // namespace kp::conformance
