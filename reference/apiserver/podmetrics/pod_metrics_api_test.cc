#include "reference/apiserver/podmetrics/pod_metrics_api.h"

#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kCustom[] = "/apis/custom.metrics.k8s.io/";
constexpr char kExternal[] = "/apis/external.metrics.k8s.io/";

TEST(PodMetricsApi, IsPartOfDiscovery) {
  TestServer t;
  const Value groups = t.Do("GET", "/apis")->Json()["groups"];
  std::string names;
  for (const Value& group : groups.items()) {
    if (group["name"].str().ends_with(".metrics.k8s.io")) names += group["name"].str() + " ";
  }
  EXPECT_EQ(names, "custom.metrics.k8s.io external.metrics.k8s.io ");
  EXPECT_EQ(t.Do("GET", "/apis/custom.metrics.k8s.io")->Json()["preferredVersion"]["version"], Value("v1beta2"));
  const Value list = t.Do("GET", std::string(kCustom) + "v1beta1")->Json();
  EXPECT_EQ(list, FromYaml("{kind: APIResourceList, apiVersion: v1, groupVersion: custom.metrics.k8s.io/v1beta1, "
                           "resources: []}"));
  EXPECT_EQ(t.Do("GET", std::string(kExternal) + "v1beta2")->status, 404);
}

TEST(PodMetricsApi, SaysWhichMetricIsMissing) {
  TestServer t;
  const auto message = [&](const std::string& path) { return t.Do("GET", path)->Json()["message"].str(); };
  const std::string custom = std::string(kCustom) + "v1beta2/namespaces/default/";
  EXPECT_EQ(message(custom + "pods/*/jobs"), "the server could not find the metric jobs for pods");
  EXPECT_EQ(message(std::string(kExternal) + "v1beta1/namespaces/default/jobs"),
            "the server could not find the metric jobs for namespace default");
  EXPECT_EQ(t.Do("GET", custom + "pods/*")->status, 404);
  EXPECT_EQ(t.Do("GET", custom + "pods/*/jobs?labelSelector=a%20b")->status, 400);
  EXPECT_EQ(t.Do("GET", std::string(kCustom) + "v2/namespaces/default/pods/*/jobs")->status, 404);
  EXPECT_EQ(t.Do("DELETE", custom + "pods/*/jobs")->status, 405);
}

TEST(PodPages, AreAtLeastASecondApart) {
  PodPages pages;
  pages.Add({Time(2ms), {}, {}});
  EXPECT_FALSE(pages.has_before);
  pages.Add({Time(1s), {}, {}});
  pages.Add({Time(1002ms), {}, {}});
  EXPECT_TRUE(pages.has_before);
  EXPECT_EQ(pages.last.at - pages.before.at, 1s);
}

TEST(PodPages, AreServedByPodsThatAskForIt) {
  const auto serves = [](const std::string& annotations, const std::string& status) {
    return ServesMetrics(FromYaml("{metadata: {annotations: {" + annotations + "}}, status: {" + status + "}}"));
  };
  EXPECT_TRUE(serves("prometheus.io/scrape: 'true'", "phase: Running, podIP: 10.0.0.1"));
  EXPECT_FALSE(serves("prometheus.io/scrape: 'false'", "phase: Running, podIP: 10.0.0.1"));
  EXPECT_FALSE(serves("", "phase: Running, podIP: 10.0.0.1"));
  EXPECT_FALSE(serves("prometheus.io/scrape: 'true'", "phase: Running"));
  EXPECT_FALSE(serves("prometheus.io/scrape: 'true'", "phase: Succeeded, podIP: 10.0.0.1"));
}

}  // namespace
}  // namespace kp::apiserver
