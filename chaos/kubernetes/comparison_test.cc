#include "chaos/kubernetes/comparison.h"

#include <gtest/gtest.h>

#include "chaos/kubernetes/scenario.h"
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

TEST(Comparison, AFaultMayCoverOnlyOneStep) {
  Trial trial = TrialOfScenario("job");
  trial.steps = {{Verb::kCreate, 0}, {Verb::kDeletePod, 0}, {}};
  trial.conditions = {"stale-reads", "controller-manager", "pods", 1, 2, 1200ms};
  EXPECT_TRUE(IsComparable(trial));
  trial.steps[2] = {Verb::kDelete, 0};
  EXPECT_FALSE(IsComparable(trial));
  EXPECT_TRUE(IsComparable(trial.WithoutFault()));
  trial.objects = TrialOfScenario("cronjob").objects;
  EXPECT_FALSE(IsComparable(trial.WithoutFault()));
}

}  // namespace
}  // namespace kp::hunt
