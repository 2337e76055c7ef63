#include "chaos/hunt/kubernetes/comparison.h"

#include <gtest/gtest.h>

#include "chaos/hunt/kubernetes/generator.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "chaos/hunt/kubernetes/states.h"
#include "chaos/hunt/kubernetes/triage.h"
#include "reference/api/codecs/yaml.h"

namespace kp::hunt {
namespace {

// Creates the objects in turn, and deletes those that are `gone` at once.
Facts FactsAfter(const std::vector<std::string>& objects, const std::vector<std::string>& gone = {}) {
  Observation seen;
  for (const auto* list : {&gone, &objects}) {
    for (const std::string& text : *list) {
      const api::Value object = api::ParseYaml(text)->With({"metadata", "uid"}, std::to_string(seen.changes.size()));
      seen.Apply({}, object, false);
      if (list == &gone) seen.Apply({}, object, true);
    }
  }
  return FactsOf(seen);
}

std::string GeneratedPod(const std::string& name, const std::string& owner, const std::string& phase = "Running") {
  return "{kind: Pod, metadata: {name: " + name + ", generateName: web-, ownerReferences: [{kind: " + owner +
         "}]}, status: {phase: " + phase + "}}";
}

std::string DifferencesOf(const std::string& fault, const Facts& facts, const Facts& baseline) {
  std::string text;
  for (const Symptom& each : FindDifferences({.conditions = {fault}}, facts, baseline, "the peer")) {
    text += each.signature + ": " + each.sentence;
  }
  return text;
}

TEST(Comparison, CountsObjectsWithGeneratedNames) {
  const Facts one = FactsAfter({GeneratedPod("a", "ReplicaSet")});
  EXPECT_EQ(DifferencesOf("", FactsAfter({GeneratedPod("b", "ReplicaSet")}), one), "");
  EXPECT_EQ(DifferencesOf("", FactsAfter({}), one),
            "differs/Pod count: For the Pods of a ReplicaSet, the count is 0, but it is 1 on the peer.");
  EXPECT_EQ(DifferencesOf("crash", FactsAfter({GeneratedPod("b", "ReplicaSet", "Pending")}), one),
            "recovers/Pod status.phase after crash: For the Pods of a ReplicaSet, the status.phase is \"Pending\", but "
            "it is \"Running\" without the fault.");
}

TEST(Comparison, OnlyAFaultOfTheApiMayReplaceAPod) {
  const Facts kept = FactsAfter({GeneratedPod("a", "StatefulSet")});
  const Facts replaced = FactsAfter({GeneratedPod("a", "StatefulSet")}, {GeneratedPod("a", "StatefulSet")});
  EXPECT_EQ(DifferencesOf("lost-answer", replaced, kept), "");
  EXPECT_TRUE(DifferencesOf("", replaced, kept).starts_with("differs/Pod creation count: "));
  EXPECT_TRUE(DifferencesOf("upgrade", replaced, kept).starts_with("recovers/Pod creation count after upgrade: "));
}

TEST(Comparison, AnAdoptedPodIsLikeAnyOtherOfItsOwner) {
  const Facts adopted = FactsAfter(
      {"{kind: Pod, metadata: {name: stray, ownerReferences: [{kind: ReplicaSet}]}, status: {phase: Running}}"});
  EXPECT_EQ(DifferencesOf("", adopted, FactsAfter({GeneratedPod("a", "ReplicaSet")})), "");
}

TEST(Comparison, IgnoresPodsThatWaitForABackoff) {
  const std::string failed = GeneratedPod("a", "Job", "Failed");
  EXPECT_EQ(DifferencesOf("", FactsAfter({failed, GeneratedPod("b", "Job")}), FactsAfter({failed})), "");
}

TEST(Comparison, SeesStatusCodesAndDefaultsButNoAllocatedAddresses) {
  const auto replied = [](int status, const std::string& spec, const std::string& ns) {
    const Response response{status, *api::ParseYaml("{kind: Service, spec: " + spec + "}")};
    return Facts{.replies = {{0, ReplyOf("POST Service", response, ns)}}};
  };
  const Facts plain = replied(201, "{clusterIP: 10.96.0.7, selector: {at: hunt-1}}", "hunt-1");
  EXPECT_EQ(DifferencesOf("", replied(201, "{clusterIP: 10.96.0.9, selector: {at: hunt-2}}", "hunt-2"), plain), "");
  EXPECT_TRUE(DifferencesOf("", replied(201, "{clusterIP: None, selector: {at: hunt-2}}", "hunt-2"), plain)
                  .starts_with("differs/Service spec.clusterIP: "));
  EXPECT_TRUE(DifferencesOf("", replied(422, "{}", "hunt-2"), plain).starts_with("differs/POST Service 422 201: "));
}

// Each step writes one object. An object that comes again keeps its UID.
Facts StatesAfter(const std::string& ns, const std::vector<std::string>& steps) {
  Observation seen;
  for (const std::string& text : steps) {
    seen.changes_before_step.push_back(seen.changes.size());
    const api::Value object = *api::ParseYaml(text);
    seen.Apply({}, object.With({"metadata", "uid"}, object["kind"]), false);
  }
  seen.changes_before_step.push_back(seen.changes.size());
  return {.states = StatesOf(seen, ns, steps.size())};
}

TEST(Comparison, SeesAStateThatALaterStepUndoes) {
  const auto job = [](const std::string& active) {
    return "{kind: Job, metadata: {name: task}, status: {active: " + active + "}}";
  };
  EXPECT_EQ(DifferencesOf("", StatesAfter("hunt-1", {job("1"), job("3"), job("0")}),
                          StatesAfter("hunt-2", {job("1"), job("2"), job("0")})),
            "differs/Job status.active: After step 1, the status.active of Job task is 3, but it is 2 on the peer.");
}

TEST(Comparison, IgnoresWhatAClusterChoosesForItself) {
  const auto states = [](const std::string& ns, const std::string& suffix, const std::string& digit) {
    return StatesAfter(
        ns, {"{kind: Pod, metadata: {name: web-" + suffix + ", generateName: web-, namespace: " + ns +
             ", resourceVersion: '" + digit + "'}, spec: {nodeName: " + ns + "-node1}, status: {podIP: 10.245.0." +
             digit + ", startTime: '2025-01-01T00:00:0" + digit + "Z'}}"});
  };
  EXPECT_EQ(DifferencesOf("", states("hunt-1", "abcde", "1"), states("hunt-22", "fghij", "2")), "");
}

TEST(Comparison, StatesEndBeforeAnAdoption) {
  const std::string stray = "{kind: Pod, metadata: {name: stray}}";
  const std::string adopted = "{kind: Pod, metadata: {name: stray, ownerReferences: [{kind: ReplicaSet}]}}";
  EXPECT_EQ(StatesAfter("hunt-1", {stray, stray}).states.size(), 3U);
  EXPECT_EQ(StatesAfter("hunt-1", {stray, adopted}).states.size(), 1U);
}

TEST(Comparison, NamesAVolumeWithoutTheNamespaceOfItsTrial) {
  const auto volume = [](const std::string& ns) {
    return FactsAfter({"{kind: PersistentVolume, metadata: {name: " + ns + "-large, labels: {hunt: " + ns + "}}}"});
  };
  EXPECT_EQ(DifferencesOf("", volume("hunt-1"), volume("hunt-2")), "");
}

TEST(Comparison, ASuspectEndsWithTheStepThatDiffers) {
  const Step dry_run{Verb::kRequest, 0, *api::ParseYaml("{method: POST, query: {dryRun: All}}")};
  const Trial trial{.steps = {{Verb::kCreate}, dry_run, dry_run, {Verb::kDelete}}};
  const Trial trimmed = Trimmed(trial, {"differs/POST Job 201 422", "", 2});
  ASSERT_EQ(trimmed.steps.size(), 2U);
  EXPECT_EQ(trimmed.steps[0].verb, Verb::kCreate);
  EXPECT_TRUE(trimmed.steps[1].IsDryRun());
}

TEST(Comparison, EveryScenarioGivesFeatureTrialsThatAFindingCanStore) {
  for (const std::string& name : ScenarioNames()) {
    const std::vector<Trial> trials = Generator(1, {name}).DrawFeatureRound(4);
    EXPECT_EQ(trials.empty(), name == kSamples || name == kDerived || name == "autoscaler" || name == "crd") << name;
    for (const Trial& trial : trials) {
      const Result<Trial> parsed = ParseTrial(ToValue(trial));
      ASSERT_TRUE(parsed.ok()) << name << ": " << parsed.status().message();
      EXPECT_EQ(ToValue(*parsed), ToValue(trial)) << name;
    }
  }
}

TEST(Comparison, AFaultMayCoverOnlyOneStep) {
  Trial trial = TrialOfScenario("job");
  trial.steps = {{Verb::kCreate, 0}, {Verb::kDeletePod, 0}, {}};
  trial.conditions = {"stale-reads", "controller-manager", "pods", 1, 2, 1200ms};
  EXPECT_TRUE(IsComparable(trial));
  trial.steps[2] = {Verb::kDelete, 0};
  EXPECT_FALSE(IsComparable(trial));
  EXPECT_TRUE(IsComparable(trial.WithoutFault()));
  trial.objects = {{*api::ParseYaml("{kind: CronJob, spec: {schedule: '* * * * *'}}")}};
  EXPECT_FALSE(IsComparable(trial.WithoutFault()));
}

}  // namespace
}  // namespace kp::hunt
