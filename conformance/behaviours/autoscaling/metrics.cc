// Where the metrics of autoscalers come from.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/quantity.h"

namespace kp::conformance {

using client::kDeployments;
using client::kHorizontalPodAutoscalers;

namespace {

Value Target(std::string_view type, const Value& amount) {
  const std::string_view field = type == "Utilization" ? "averageUtilization"
                                 : type == "Value"     ? "value"
                                                       : "averageValue";
  return Obj({{"type", type}, {field, amount}});
}

// The items of a list of metrics, once there are some.
Value AwaitMetrics(Context& t, const std::string& path) {
  Value found;
  t.Eventually("the metrics are there: " + path, [&] {
    const Exchange answer = Send(t, "GET", path);
    found = answer.body["items"];
    return answer.status == 200 && !found.empty();
  });
  return found;
}

}  // namespace

BEHAVIOUR("autoscaling/metrics/of-pods") {
  const Value labels = Obj({{"app", "web"}});
  const Value pod = WithMetrics(PodTemplate(labels, {"http", "--port=8080", "requests=30"}));
  t.MustCreate(kDeployments, Deployment("web", 2, labels).With({"spec", "template"}, pod));
  AwaitRollout(t, "web");
  const Value metric = Obj({{"metric", Obj({{"name", "requests"}})}, {"target", Target("AverageValue", "20")}});
  t.Step("each pod has 30 requests, so more of them do not help");
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(Autoscaler({Obj({{"type", "Pods"}, {"pods", metric}})}), 1, 3));
  t.Cite("16a5663132 337fb45aca 64e5e181db 762e4dde48");
  AwaitReplicas(t, 3);
  const Value scaler = AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  t.Cite("059d68881c 16a5663132 337fb45aca 50cc0e5ba1 60b9bd833f 64e5e181db 762e4dde48 b804b271b1");
  t.ExpectEq(scaler["status"]["currentMetrics"][0]["pods"]["current"]["averageValue"], "30", "the average");
}

BEHAVIOUR("autoscaling/metrics/of-an-object") {
  ServeMetrics(t, "balancer", {"requests{service=\"web\"}=30", "requests{service=\"other\"}=70"});
  MakeWeb(t, 2);
  const Value described = Obj({{"apiVersion", "v1"}, {"kind", "Service"}, {"name", "web"}});
  const Value object = Obj({{"describedObject", described},
                            {"metric", Obj({{"name", "requests"}})},
                            {"target", Target("AverageValue", "10")}});
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({Obj({{"type", "Object"}, {"object", object}})}));
  t.Cite("88e3362e34 a718b6919f b7eb9208e6 cb01f2c524 d029e1f0f1 d4b23fb453");
  AwaitReplicas(t, 3);
}

BEHAVIOUR("autoscaling/metrics/of-one-container") {
  const Value labels = Obj({{"app", "web"}});
  const Value requests = Obj({{"requests", Obj({{"cpu", "20m"}})}});
  const Value container = PodTemplate(labels, {"burn", "--cpu=0.1"})["spec"]["containers"][0];
  const Value idle = PodTemplate(labels)["spec"]["containers"][0].With("name", "idle").With("resources", requests);
  Value web = Deployment("web", 2, labels);
  // Together they would be far above the target.
  web = web.With({"spec", "template", "spec", "containers"}, Arr({container.With("resources", requests), idle}));
  t.MustCreate(kDeployments, web);
  AwaitRollout(t, "web");
  const Value metric = Obj({{"name", "cpu"}, {"container", "idle"}, {"target", Target("Utilization", 60)}});
  const Value scaler =
      WithoutWaiting(Autoscaler({Obj({{"type", "ContainerResource"}, {"containerResource", metric}})}));
  t.MustCreate(kHorizontalPodAutoscalers, scaler);
  t.Cite("7cb51d9bea f1b8574ef4 fb9e383fe0 feda5815c5");
  AwaitReplicas(t, 1, 180s);
}

BEHAVIOUR("autoscaling/metrics/can-be-read-by-clients") {
  t.KeepContainersAlive();
  ServeMetrics(t, "one", {"jobs=1.5", "jobs{queue=\"night\"}=2"});
  ServeMetrics(t, "two", {"jobs=4"});
  const std::string custom = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/" + t.ns() + "/";
  const Value all = AwaitMetrics(t, custom + "pods/*/jobs?labelSelector=app%3Dmetrics");
  t.Expect(all.size() == 2, "a value of each pod");
  t.ExpectEq(all[0]["describedObject"]["name"], "one", "the first pod");
  t.ExpectEq(all[0]["value"], "3500m", "the sum of its time series");
  t.ExpectEq(AwaitMetrics(t, custom + "pods/two/jobs")[0]["value"], "4", "the value of one pod");
  t.ExpectEq(AwaitMetrics(t, custom + "metrics/jobs")[0]["value"], "7500m", "the value of the namespace");
  const std::string external = "/apis/external.metrics.k8s.io/v1beta1/namespaces/" + t.ns() + "/jobs";
  t.Expect(AwaitMetrics(t, external).size() == 3, "each time series");
  t.ExpectEq(AwaitMetrics(t, external + "?labelSelector=queue%3Dnight")[0]["value"], "2", "those with a label");
  const Value resources = MustSend(t, "GET", "/apis/custom.metrics.k8s.io/v1beta1", 200).body["resources"];
  t.Expect(std::ranges::any_of(resources.items(), [](const Value& each) { return each["name"] == Value("pods/jobs"); }),
           "the list of metrics has it");
  MustSend(t, "GET", custom + "pods/*/nothing", 404);
}

BEHAVIOUR("autoscaling/metrics/rates-of-counters") {
  ServeMetrics(t, "web", {"requests_total=1000+20"});
  const std::string path = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/" + t.ns() + "/pods/web/requests_per_second";
  t.Step("the first look has nothing to compare with");
  // Each rate comes from two samples that are a second apart, so a delay of either one distorts it.
  t.Eventually("the rate is between 19 and 21 per second", [&] {
    const double rate = api::Quantity::OrZero(AwaitMetrics(t, path)[0]["value"]).AsDouble();
    return rate > 19 && rate < 21;
  });
}

}  // namespace kp::conformance
