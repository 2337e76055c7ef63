// HorizontalPodAutoscalers and PodDisruptionBudgets.
#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kV1[] = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
constexpr char kV2[] = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";

std::string Complaints(const std::string& fields) {
  const api::Kind& kind = api::BuiltinKind("autoscaling", "v2", "HorizontalPodAutoscaler");
  return Listed(
      HooksOf(kind).validate(FromYaml("{apiVersion: autoscaling/v2, spec: {scaleTargetRef: {kind: Deployment, "
                                      "name: web, apiVersion: apps/v1}, " +
                                      fields + "}}")),
      "spec.");
}

TEST(Autoscaler, HasBounds) {
  ExpectComplaints(Complaints, {{"minReplicas: 1, maxReplicas: 1", ""},
                                {"minReplicas: 2, maxReplicas: 1", "maxReplicas Invalid"},
                                {"minReplicas: -1, maxReplicas: 1", "minReplicas Invalid"},
                                {"minReplicas: 0, maxReplicas: 1", "metrics Forbidden"},
                                {"minReplicas: 0, maxReplicas: 1, metrics: [{type: External, external: {metric: {name: "
                                 "q}, target: {type: Value, value: 1}}}]",
                                 ""},
                                {"maxReplicas: -1", "maxReplicas Invalid"},
                                {"minReplicas: 1", "maxReplicas Required, maxReplicas Invalid"}});
}

TEST(Autoscaler, NamesTheGroupOfItsTarget) {
  const auto judge = [](const std::string& target) {
    const api::Kind& kind = api::BuiltinKind("autoscaling", "v2", "HorizontalPodAutoscaler");
    const Value object =
        FromYaml("{apiVersion: autoscaling/v2, spec: {maxReplicas: 1, scaleTargetRef: {name: a, " + target + "}}}");
    return Listed(HooksOf(kind).validate(object), "spec.scaleTargetRef.");
  };
  ExpectComplaints(judge, {{"kind: Deployment, apiVersion: apps/v1", ""},
                           {"kind: Deployment", "apiVersion Invalid"},
                           {"kind: Deployment, apiVersion: v1", "apiVersion Invalid"},
                           {"kind: ReplicationController, apiVersion: v1", ""}});
}

TEST(Autoscaler, DescribesEachMetricOnce) {
  const auto judge = [](const std::string& metric) {
    const std::string complaints = Complaints("maxReplicas: 1, metrics: [{" + metric + "}]");
    const std::string within = "metrics[0].";
    return complaints.starts_with(within) ? complaints.substr(within.size()) : complaints;
  };
  const std::string cpu = "resource: {name: cpu, target: {type: Utilization, averageUtilization: ";
  ExpectComplaints(judge,
                   {{"type: Resource, " + cpu + "50}}", ""},
                    {"type: Resource, " + cpu + "0}}", "resource.target.averageUtilization Invalid"},
                    {"type: Resource, " + cpu + "50, averageValue: 1}}", "resource.target.averageValue Forbidden"},
                    {"type: Resource", "resource Required"},
                    {"type: Disk, " + cpu + "50}}", "type NotSupported"},
                    {"type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 5}}", ""},
                    {"type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: '-5'}}",
                     "pods.target.averageValue Invalid"},
                    {"type: External, external: {metric: {name: ''}, target: {type: Value, value: 1}}",
                     "external.metric.name Required"}});
}

TEST(Autoscaler, ChangesByPolicies) {
  const auto judge = [](const std::string& rules) {
    return Complaints("maxReplicas: 1, behavior: {scaleUp: {" + rules + "}}");
  };
  const std::string policies = "policies: [{type: Pods, value: 1, periodSeconds: ";
  ExpectComplaints(judge, {{policies + "1800}]", ""},
                           {policies + "1801}]", "behavior.scaleUp.policies[0].periodSeconds Invalid"},
                           {policies + "15}], stabilizationWindowSeconds: 3601",
                            "behavior.scaleUp.stabilizationWindowSeconds Invalid"},
                           {policies + "15}], selectPolicy: Most", "behavior.scaleUp.selectPolicy NotSupported"},
                           {"policies: []", "behavior.scaleUp.policies Required"}});
}

TEST(Autoscaler, IsOneObjectInBothVersions) {
  TestServer t;
  const std::string target = R"("scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"})";
  const auto made = t.Do("POST", kV1, R"({"metadata":{"name":"a"},"spec":{"maxReplicas":3,)" + target + "}}");
  ASSERT_EQ(made->status, 201) << made->body;
  const std::string newer = std::string(kV2) + "/a";
  const std::string older = std::string(kV1) + "/a";
  EXPECT_EQ(
      api::ToJson(t.Do("GET", newer)->Json()["spec"]["metrics"]),
      R"([{"resource":{"name":"cpu","target":{"averageUtilization":80,"type":"Utilization"}},"type":"Resource"}])");

  const auto changed = t.Patch(newer, R"({"spec":{"behavior":{"scaleDown":{"selectPolicy":"Min"}},"metrics":[)"
                                      R"({"type":"Pods","pods":{"metric":{"name":"q"},"target":{"type":"AverageValue",)"
                                      R"("averageValue":"5"}}}]}})");
  ASSERT_EQ(changed->status, 200) << changed->body;
  EXPECT_EQ(changed->Json()["spec"]["behavior"]["scaleDown"]["policies"].size(), 1u);
  const Value old = t.Do("GET", older)->Json();
  EXPECT_EQ(old["metadata"]["annotations"]["autoscaling.alpha.kubernetes.io/metrics"],
            Value(R"([{"pods":{"metricName":"q","targetAverageValue":"5"},"type":"Pods"}])"));
  // A client of the older version loses nothing.
  ASSERT_EQ(t.Patch(older, R"({"spec":{"maxReplicas":4}})")->status, 200);
  const Value kept = t.Do("GET", newer)->Json();
  EXPECT_EQ(kept["spec"]["metrics"], changed->Json()["spec"]["metrics"]);
  EXPECT_EQ(kept["spec"]["behavior"], changed->Json()["spec"]["behavior"]);
  EXPECT_EQ(kept["spec"]["maxReplicas"], Value(4));
  EXPECT_FALSE(kept["metadata"].Has("annotations"));
}

TEST(Autoscaler, IsListedInTheNewestVersionFirst) {
  TestServer t;
  const Value group = t.Do("GET", "/apis/autoscaling")->Json();
  EXPECT_EQ(group["preferredVersion"]["version"], Value("v2")) << api::ToJson(group);
  EXPECT_EQ(group["versions"].size(), 2u);
}

TEST(DisruptionBudget, HasOneLimit) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("PodDisruptionBudget", "policy").validate(FromYaml("{spec: {" + fields + "}}")), "spec.");
  };
  ExpectComplaints(judge, {{"minAvailable: 1", ""},
                           {"maxUnavailable: 100%", ""},
                           {"maxUnavailable: 101%", "maxUnavailable Invalid"},
                           {"minAvailable: -1", "minAvailable Invalid"},
                           {"minAvailable: 1, maxUnavailable: 1", "spec Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
