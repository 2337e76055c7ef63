#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "chaos/experiments/runner/traffic/route.h"
#include "chaos/experiments/runner/traffic/traffic_manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reports/verdict.h"

namespace kp::chaos {
namespace {

using reports::Outcome;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

api::Value TrafficYaml(std::string_view text) { return *api::ParseYaml(text); }

Measurement Measured(int64_t fast, int64_t slow, int64_t failed) {
  Measurement measured{.requests = fast + slow + failed, .failed = failed};
  for (int64_t i = 0; i < fast + slow; ++i) measured.latencies.Add(i < fast ? 10ms : 400ms);
  return measured;
}

Outcome JudgedBy(std::string_view objective, const Measurement& measured,
                 const Measurement& baseline = Measured(200, 0, 0)) {
  reports::Claim claim("it holds");
  JudgeObjective(*Objective::Parse(TrafficYaml(objective)), measured, baseline, "requests", claim);
  return reports::Decide(claim).outcome();
}

std::vector<std::string> TriedRequests(const TrafficSpec& spec, std::string_view port, std::string_view probe) {
  const api::Value container = api::Obj({{"readinessProbe", TrafficYaml(probe)}});
  std::vector<std::string> texts;
  for (const TrafficRequest& request :
       RequestsFor(spec, TrafficYaml(port), api::Value().With({"spec", "containers"}, api::Arr({container}))))
    texts.push_back(request.ToString());
  return texts;
}

TEST(Measure, JoinsFailuresThatAreAtMostASecondApart) {
  const Measurement measured = Measure(TrafficLog::Parse(R"(
{"fromMs": 0, "toMs": 1000, "results": ".....x..xx", "error": "refused"}
another line
{"fromMs": 1000, "toMs": 2000, "results": "x........."}
{"fromMs": 2000, "toMs": 3000, "results": "....x....."}
)")
                                           .batches);
  EXPECT_EQ(measured.requests, 30);
  EXPECT_EQ(measured.failed, 5);
  EXPECT_EQ(measured.outage, 700ms);
  EXPECT_EQ(measured.full_outage, 300ms);
  EXPECT_EQ(measured.error, "refused");
}

TEST(TrafficLog, RecognizesAGeneratorThatIsTooOld) {
  EXPECT_TRUE(TrafficLog::Parse(R"({"toMs": 1000, "results": "..", "requests": 2})").batches.front().is_too_old);
  EXPECT_FALSE(TrafficLog::Parse(TrafficBatch{0s, 1s, ".."}.ToLine()).batches.front().is_too_old);
}

TEST(Latencies, AreExactToTwoPercent) {
  const Latencies latencies = Latencies::FromValue(Measured(98, 2, 0).latencies.ToValue());
  EXPECT_NEAR(Seconds(latencies.Percentile(50)), 0.01, 0.0002);
  EXPECT_NEAR(Seconds(latencies.Percentile(99)), 0.4, 0.008);
  EXPECT_EQ(latencies.CountAbove(380ms), 2);
  EXPECT_EQ(latencies.CountAbove(420ms), 0);
}

TEST(Objective, HoldsUpToItsLimit) {
  EXPECT_EQ(JudgedBy("successRate: '>= 99.5%'", Measured(995, 0, 5)), Outcome::kPass);
  EXPECT_EQ(JudgedBy("successRate: '>= 99.5%'", Measured(994, 0, 6)), Outcome::kFail);
  EXPECT_EQ(JudgedBy("p99: '< 300ms'", Measured(990, 10, 0)), Outcome::kPass);
  EXPECT_EQ(JudgedBy("p99: '< 300ms'", Measured(989, 11, 0)), Outcome::kFail);
}

TEST(Objective, NeedsEnoughRequests) {
  EXPECT_EQ(JudgedBy("successRate: 99.5%", Measured(599, 0, 0)), Outcome::kInconclusive);
  EXPECT_EQ(JudgedBy("successRate: 99.5%", Measured(600, 0, 0)), Outcome::kPass);
  EXPECT_EQ(JudgedBy("successRate: 100%", Measured(0, 0, 0)), Outcome::kInconclusive);
}

TEST(Objective, OfLatencyIsNotMetByFailingFast) {
  EXPECT_EQ(JudgedBy("p99: 300ms", Measured(500, 0, 500)), Outcome::kFail);
  EXPECT_EQ(JudgedBy("{p99: 300ms, successRate: 50%}", Measured(500, 0, 500)), Outcome::kPass);
}

TEST(Objective, BlamesNoFaultForWhatTheBaselineHasToo) {
  const Measurement baseline = Measured(99, 0, 1);
  EXPECT_EQ(JudgedBy("successRate: 99.5%", Measured(990, 0, 10), baseline), Outcome::kInconclusive);
  EXPECT_EQ(JudgedBy("successRate: 99.5%", Measured(500, 0, 500), baseline), Outcome::kFail);
  const Objective objective = *Objective::Parse(TrafficYaml("successRate: 99.5%"));
  EXPECT_EQ(WhyMissedAlready(objective, baseline, "requests"), "");
  EXPECT_THAT(WhyMissedAlready(objective, Measured(90, 0, 10), "requests"), HasSubstr("90% of 100 requests succeeded"));
}

TEST(RequestsFor, FollowsTheProbesOfTheServicesPort) {
  EXPECT_THAT(TriedRequests({}, "targetPort: 80", "httpGet: {port: 80, path: /ready, scheme: HTTPS}"),
              ElementsAre("GET / over TLS", "GET /ready over TLS", "the gRPC health check over TLS"));
  EXPECT_EQ(TriedRequests({}, "targetPort: 80", "grpc: {port: 80}").front(), "the gRPC health check");
  EXPECT_THAT(TriedRequests({.protocol = Protocol::kHttp, .path = "/cart"}, "targetPort: 80",
                            "httpGet: {port: 80, path: /ready}"),
              ElementsAre("GET /cart"));
}

TEST(RequestsFor, TriesTlsFirstIfNothingIsKnown) {
  EXPECT_THAT(TriedRequests({}, "targetPort: 80", "httpGet: {port: 81, path: /ready}"),
              ElementsAre("GET / over TLS", "the gRPC health check over TLS", "GET /", "the gRPC health check",
                          "GET / with HTTP/2"));
}

TEST(WhyUnbalanced, KnowsEachSettingThatKeepsAClientNearby) {
  for (const char* service :
       {"spec: {clusterIP: a, sessionAffinity: ClientIP}", "spec: {clusterIP: a, internalTrafficPolicy: Local}",
        "spec: {clusterIP: a, trafficDistribution: PreferSameNode}",
        "{spec: {clusterIP: a}, metadata: {annotations: {service.kubernetes.io/topology-mode: Auto}}}"}) {
    EXPECT_NE(WhyUnbalanced(TrafficYaml(service)), "") << service;
  }
  EXPECT_EQ(WhyUnbalanced(TrafficYaml("spec: {clusterIP: a, sessionAffinity: None}")), "");
}

TEST(TrafficPodManifest, PullsNoImageThatTheWorkloadDoesNotPull) {
  const auto policy = [](const std::string& image, const std::string& of_workload) {
    TrafficRoute route;
    route.spec.protocol = Protocol::kCommand;
    route.spec.command_image = image;
    route.pods = {TrafficYaml("spec: {containers: [{image: " + image + ", imagePullPolicy: " + of_workload + "}]}")};
    return TrafficPodManifest(route, {})["spec"]["containers"][0]["imagePullPolicy"].str();
  };
  EXPECT_EQ(policy("shop", "Always"), "IfNotPresent");
  EXPECT_EQ(policy("shop", "Never"), "Never");
  EXPECT_EQ(policy("kubeproof/testpod", "IfNotPresent"), "Never");
}

TEST(Traffic, IsRefusedWithTheFieldThatIsWrong) {
  const auto error = [](const std::string& traffic, const std::string& objective) {
    return Experiment::Parse(
               "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: a}, spec: {traffic: [{name: t, " +
               traffic + "}], steadyState: [{name: o, " + objective + "}]}}")
        .status()
        .message();
  };
  const std::string good = "traffic: t, successRate: '>= 99%'";
  EXPECT_EQ(error("service: shop/api, http: {method: POST, path: /orders, headersFrom: {secret: token}}", good), "");
  EXPECT_THAT(error("rate: 10", good), HasSubstr("spec.traffic[0]: service: it is required"));
  EXPECT_THAT(error("service: a, http: {method: DELETE}", good), HasSubstr("may change data, so it needs a path"));
  EXPECT_THAT(error("service: a, http: {headers: {Authorization: x}}", good), HasSubstr("would appear in reports"));
  EXPECT_THAT(error("service: a, http: {}, tcp: {}", good), HasSubstr("takes only one of"));
  EXPECT_THAT(error("service: a, grpc: {method: Get}", good), HasSubstr("expected a gRPC method"));
  EXPECT_THAT(error("service: a, connections: new, rate: 501", good), HasSubstr("rate: expected 5 to 500"));
  EXPECT_THAT(error("service: a", "traffic: other, p99: 1s"), HasSubstr("no entry named \"other\""));
  EXPECT_THAT(error("service: a", "traffic: t"), HasSubstr("add successRate"));
  EXPECT_THAT(error("service: a", "traffic: t, successRate: '<= 99%'"), HasSubstr("expected a percentage"));
  EXPECT_THAT(error("service: a", "traffic: t, p99: '> 1s'"), HasSubstr("expected a duration"));
  EXPECT_THAT(error("service: a", good + ", mayFailFor: 2s"), HasSubstr("does not take this field"));
  EXPECT_THAT(error("service: a", "path: /readyz, p99: 1s"), HasSubstr("need traffic"));
  EXPECT_THAT(error("service: a", "path: /readyz, interval: 20s"), HasSubstr("at most half of spec.recoverWithin"));
}

}  // namespace
}  // namespace kp::chaos
