#include "chaos/hunt/kubernetes/rounds.h"

#include <gtest/gtest.h>

#include "chaos/hunt/kubernetes/scenario.h"
#include "chaos/hunt/kubernetes/states.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"

namespace kp::hunt {
namespace {

Trial WithSteps(const std::string& scenario, const std::string& steps) {
  Trial trial = TrialOfScenario(scenario);
  const api::Value parsed = *api::ParseYaml(steps);
  for (const api::Value& step : parsed.items()) trial.steps.push_back(*ParseStep(step, "", trial.objects.size()));
  trial.conditions.pause = kComparingPause;
  return trial;
}

Trial Parsed(const std::string& text) {
  const Result<Trial> trial = ParseTrial(*api::ParseYaml(text));
  CHECK(trial.ok()) << trial.status().message();
  return *trial;
}

Outcome PlayedInSimulator(const Trial& trial) {
  const Result<RoundResult> result = Rounds({}).Play({trial}, {5s, [](const Symptom&) { return true; }});
  CHECK(result.ok()) << result.status().message();
  EXPECT_EQ(result->fault_had_effect, !trial.conditions.fault.empty());
  return result->outcomes[0];
}

TEST(Rounds, AProbeChangesNothingEvenIfItsOptionsAskForThat) {
  const Outcome outcome = PlayedInSimulator(WithSteps("owners", R"([{verb: create},
      {verb: probe, body: {method: DELETE, path: /owner, body: {dryRun: []}}},
      {verb: probe, body: {method: POST, body: {metadata: {name: a-name-that-is-not-short}}}}, {verb: wait},
      {verb: probe, body: {method: GET, path: /owner}},
      {verb: probe, body: {method: GET, path: /a-name-that-is-not-short}}])"));
  std::vector<int> statuses;
  for (const auto& [step, reply] : outcome.facts.replies) statuses.push_back(reply.status);
  EXPECT_EQ(statuses, (std::vector{201, 200, 201, 200, 404}));
  EXPECT_EQ(outcome.facts.replies.at(5).message, "configmaps \"a-name-that-is-not-short\" not found");
}

TEST(Rounds, AProbeCanUseTheTokenOfAnEarlierRequest) {
  const Outcome outcome = PlayedInSimulator(Parsed(R"({nodes: 0,
      objects: [{manifest: {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}}], steps: [{verb: create},
      {verb: probe, user: {token: hunt-token}, body: {method: GET}},
      {verb: request, body: {method: POST, path: /web/token, body: {spec: {}}}},
      {verb: probe, user: {token: hunt-token}, body: {method: GET}}]})"));
  EXPECT_EQ(outcome.facts.replies.at(1).status, 401);
  EXPECT_EQ(outcome.facts.replies.at(3).status, 403);
}

TEST(Rounds, AReplyShowsWhatAWebhookWasAsked) {
  const Outcome outcome = PlayedInSimulator(Parsed(R"({nodes: 0, pause: 1200ms, objects: [
      {manifest: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration,
        metadata: {name: hunt-namespace, labels: &own {hunt: hunt-namespace}},
        webhooks: [{name: first.example.test, admissionReviewVersions: [v1], sideEffects: None,
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}],
          objectSelector: {matchLabels: *own}, clientConfig: {url: "https://hunt-webhook/allow", caBundle: hunt-authority}}]}},
      {manifest: {apiVersion: v1, kind: Secret, metadata: {name: web, labels: *own}}}],
      steps: [{verb: create}, {verb: create, target: 1}]})"));
  EXPECT_TRUE(outcome.facts.replies.at(1).warnings["echoes"].AsString().starts_with("hunt: /allow CREATE v1 secrets"));
}

TEST(Rounds, EachStepByTheClockSeesOneMoreJobOfACronJob) {
  const Trial trial = Parsed(R"({byClock: true, steps: [{verb: create}, {verb: wait}, {verb: wait}], objects: [
      {manifest: {apiVersion: batch/v1, kind: CronJob, metadata: {name: task}, spec: {schedule: "* * * * *",
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}}}}}]})");
  const std::vector<api::Value> states = StatesOf(PlayedInSimulator(trial).seen, "hunt-1", 3, Pace::kClock);
  ASSERT_EQ(states.size(), 3U);
  for (size_t step = 0; step < 3; ++step) EXPECT_EQ(states[step]["Job"].size(), step + 1);
  EXPECT_TRUE(states[0]["Job"].Has("task-run1late0"));
}

TEST(Rounds, AnAutoscalerReadsThePlayedMetrics) {
  Trial trial = WithSteps("autoscaler", "[{verb: create, target: 1}, {verb: create}]");
  trial.objects[1].edits = {*api::ParseYaml(R"({spec: {template: {metadata: {annotations: {example.test/usage: 84m}},
      spec: {containers: [{name: main, image: main, resources: {requests: {cpu: 100m}}}]}}}})")};
  trial.conditions.pace = Pace::kClock;
  const api::Value scaler = PlayedInSimulator(trial).seen.OfKind("HorizontalPodAutoscaler").at(0);
  EXPECT_EQ(scaler["status"]["currentMetrics"][0]["resource"]["current"]["averageUtilization"].AsInt(), 84);
}

TEST(Rounds, ATrialThatLoopsDoesNotHideTheUnfinishedWorkOfAnother) {
  // The pods of the first trial are evicted as soon as they have been replaced.
  Trial looping = WithSteps("replicaset", R"([{verb: patch-node, body: {spec: {taints: [{key: a, effect: NoExecute}]}}},
      {verb: create}])");
  looping.objects[0].edits = {*api::ParseYaml("{spec: {replicas: 6, template: {spec: {nodeName: hunt-namespace}}}}")};
  const Trial stuck = WithSteps("owners", "[{verb: create}, {verb: create, target: 1}, {verb: delete}]");
  SetActiveMutant("gc-leaves-dependents");
  const auto result = Rounds({}).Play({looping, stuck}, {1min, [](const Symptom&) { return true; }});
  SetActiveMutant("");
  ASSERT_TRUE(result.ok());
  EXPECT_TRUE(FindSymptom(result->outcomes[0].symptoms, "converges/endless changes"));
  EXPECT_TRUE(FindSymptom(result->outcomes[1].symptoms, "converges/garbage"));
}

TEST(Rounds, AStandbyFinishesTheWorkWhenTheLeaseOfTheLeaderHasExpired) {
  Trial trial = WithSteps("statefulset", "[{verb: create}]");
  trial.conditions = {"failover", "controller-manager", "pods"};
  const Outcome outcome = PlayedInSimulator(trial);
  const std::vector<api::Value> pods = outcome.seen.Pods();
  ASSERT_EQ(pods.size(), 2U);
  const auto created = [&](size_t i) { return *ParseRfc3339(pods[i]["metadata"]["creationTimestamp"].AsString()); };
  EXPECT_GE(created(1) - created(0), 10s);
  EXPECT_TRUE(outcome.symptoms.empty());
}

TEST(Rounds, AStaleServerMakesAControllerRepeatItsWork) {
  Trial trial = WithSteps("replicaset", "[{verb: create}]");
  trial.conditions = {"stale-server", "controller-manager"};
  const Outcome outcome = PlayedInSimulator(trial);
  EXPECT_GT(outcome.facts.creations.at("Pod creation count").begin()->second.size(), 2U);
  EXPECT_EQ(outcome.seen.Pods().size(), 2U);
}

}  // namespace
}  // namespace kp::hunt
