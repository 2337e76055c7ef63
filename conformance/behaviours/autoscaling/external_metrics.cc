#include "conformance/behaviours/autoscaling/external_metrics.h"

#include <memory>

#include "conformance/behaviours/api/own_server.h"

namespace kp::conformance {
namespace {

constexpr char kExternalMetricsGroup[] = "external.metrics.k8s.io";
constexpr char kExternalMetricsVersion[] = "v1beta1";
// Leaves the longest of these tests enough time within the limit of a job.
constexpr Duration kLongestWaitForTurn = 7min;

// Whether another test serves the API now.
bool IsServedByOtherTest(Context& t) {
  const auto api = t.Get(client::kAPIServices, std::string(kExternalMetricsVersion) + "." + kExternalMetricsGroup);
  if (api.ok() && !(*api)["metadata"]["labels"].Has(kRunLabel)) {
    t.NotApplicable("the cluster has its own adapter for external metrics, which the test would have to replace");
  }
  return api.ok();
}

transport::HttpHandler AnswerWithMetric(Context& t, const std::string& name, const std::string& value) {
  return [&t, name, value](const transport::HttpRequest&, const std::shared_ptr<transport::HttpResponder>& responder) {
    const Value item = Obj({{"metricName", name},
                            {"metricLabels", Value::EmptyObject()},
                            {"timestamp", FormatRfc3339(t.cluster().env().Wall())},
                            {"value", value}});
    const Value list = Obj({{"apiVersion", std::string(kExternalMetricsGroup) + "/" + kExternalMetricsVersion},
                            {"kind", "ExternalMetricValueList"},
                            {"items", Arr({item})}});
    responder->Send(200, {{"content-type", "application/json"}}, api::ToJson(list));
  };
}

}  // namespace

void ServeExternalMetrics(Context& t, const std::vector<std::string>& metrics) {
  (void)IsServedByOtherTest(t);
  const auto server = std::make_shared<OwnServer>(t, kExternalMetricsGroup, kExternalMetricsVersion);
  for (const std::string& metric : metrics) {
    const size_t equals = metric.find('=');
    const std::string name = metric.substr(0, equals);
    server->Serve(server->path() + "/namespaces/" + t.ns() + "/" + name,
                  AnswerWithMetric(t, name, metric.substr(equals + 1)));
  }
  server->MakeService();
  const Time deadline = t.cluster().env().Now() + kLongestWaitForTurn;
  while (IsServedByOtherTest(t) || !server->Register()) {
    if (t.cluster().env().Now() >= deadline) t.Inconclusive("other tests have kept the API for external metrics");
    t.Sleep(1s);
  }
  server->AwaitCondition("True", "Passed");
  t.Every(1h, [server] {});  // the chore owns the server until the test ends
}

}  // namespace kp::conformance
