#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/audit/retarget.h"
#include "chaos/experiments/audit/verdict.h"
#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_library.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos::audit {
namespace {

using api::Value;
using reports::Outcome;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using enum Weakness;

Value Yaml(std::string_view text) { return *api::ParseYaml(text); }

Subject Sound() {
  const Value object = Yaml(R"(
spec:
  replicas: 2
  selector: {matchLabels: {shop: cart}}
  template:
    spec:
      containers:
      - {ports: [{name: http, containerPort: 80}], readinessProbe: {}, lifecycle: {preStop: {}}}
      - {ports: [{containerPort: 81}]}
status: {desiredNumberScheduled: 2}
)");
  return {.target = {"Deployment", "cart", "shop", object, {Yaml("spec: {nodeName: a}"), Yaml("spec: {nodeName: b}")}},
          .port = Yaml("targetPort: http"),
          .budgets = {Yaml("status: {desiredHealthy: 1, expectedPods: 2}")}};
}

Observation Observed(const Measurement& measured) {
  return {.measured = measured, .pods_before = {Yaml("metadata: {uid: a}")}};
}

TEST(Weaknesses, AreThoseOfTheContainerWithTheServicePort) {
  Subject subject = Sound();
  EXPECT_THAT(WeaknessesOf(subject), ElementsAre());
  subject.port = Yaml("targetPort: 81");
  EXPECT_THAT(WeaknessesOf(subject), ElementsAre(kNoReadinessProbe, kNoPreStop));
}

TEST(Weaknesses, IncludeBudgetsThatKeepAllPodsOrNone) {
  Subject subject = Sound();
  subject.budgets = {Yaml("status: {desiredHealthy: 0, expectedPods: 2}")};
  EXPECT_THAT(WeaknessesOf(subject), ElementsAre(kNoDisruptionBudget));
  subject.budgets = {Yaml("status: {desiredHealthy: 2, expectedPods: 2}")};
  EXPECT_THAT(WeaknessesOf(subject), ElementsAre(kBlockingBudget));
}

TEST(Weaknesses, IncludePlacementAndStrategy) {
  Subject subject = Sound();
  subject.target.pods[1] = subject.target.pods[0];
  subject.target.object = subject.target.object.With({"spec", "strategy", "type"}, "Recreate");
  EXPECT_THAT(WeaknessesOf(subject), ElementsAre(kOneNode, kRolloutStopsAllPods));
}

TEST(Measure, JoinsFailuresThatAreAtMostASecondApart) {
  const std::string log = TrafficBatch{0s, 1s, ".....x..xx", "refused"}.ToLine() + "\nanother line\n" +
                          TrafficBatch{1s, 2s, "x........."}.ToLine() + "\n" +
                          TrafficBatch{2s, 3s, "....x....."}.ToLine();
  const Measurement measured = Measure(ParseTrafficLog(log));
  EXPECT_EQ(measured.requests, 30);
  EXPECT_EQ(measured.failed, 5);
  EXPECT_EQ(measured.outage, 700ms);
  EXPECT_EQ(measured.full_outage, 300ms);
  EXPECT_EQ(measured.error, "refused");
}

TEST(Judge, BlamesOnlySettingsThatMatterToTheCheck) {
  const Observation observed = Observed({.requests = 99, .failed = 9, .outage = 1s});
  const std::set<Weakness> weaknesses = {kNoPreStop, kNoDisruptionBudget};
  EXPECT_THAT(Judge(Check::kRollout, observed, weaknesses, 0s).causes, ElementsAre(kNoPreStop));
  EXPECT_THAT(Judge(Check::kEviction, observed, weaknesses, 0s).causes, ElementsAre(kNoDisruptionBudget));
  EXPECT_EQ(Judge(Check::kRollout, observed, weaknesses, 1s).outcome, Outcome::kPass);
}

TEST(Judge, PassesOnlyWithEvidence) {
  const Observation good = Observed({.requests = 99});
  EXPECT_EQ(Judge(Check::kDrain, good, {}, 0s).outcome, Outcome::kPass);
  std::vector<Observation> gaps(4, good);
  gaps[0].pods_after = good.pods_before;
  gaps[1].measured.pause = 3s;
  gaps[2].traffic = {Code::kUnavailable, "the traffic pod was deleted"};
  gaps[3].run = {Outcome::kInconclusive, kNoFaultHadAnEffect};
  for (const Observation& gap : gaps) EXPECT_EQ(Judge(Check::kDrain, gap, {}, 0s).outcome, Outcome::kInconclusive);
  const Finding idle = Judge(Check::kDnsOutage, gaps[3], {}, 0s);
  EXPECT_EQ(idle.outcome, Outcome::kNotApplicable);
  EXPECT_EQ(OutcomeOf({idle}), Outcome::kInconclusive);
}

TEST(Judge, AcceptsAPartialOutageUntilALostNodeIsDetected) {
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 50s, .full_outage = 200ms});
  observed.pods_after = observed.pods_before;
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, 0s).outcome, Outcome::kInconclusive);
  observed.run.timeline = {{50s, kAvailabilityProbe, kFails}};
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, 0s).outcome, Outcome::kPass);
  observed.measured.full_outage = 50s;
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, 0s).outcome, Outcome::kFail);
}

TEST(Retarget, LeavesNothingOfTheSampleInAnyLibraryExperiment) {
  Target target = Sound().target;
  target.kind = "DaemonSet";
  int accepted = 0;
  for (const auto& [name, text] : Library()) {
    const auto pointed = Retarget(Yaml(text), target);
    if (!pointed.ok()) continue;
    ++accepted;
    EXPECT_EQ(Experiment::FromValue(*pointed).status().message(), "") << name;
    const std::string spec = api::ToJson((*pointed)["spec"].Without("about"));
    for (const char* word : {"web", "Deployment", "Replicas", "spec.replicas"})
      EXPECT_THAT(spec, Not(HasSubstr(word))) << name;
  }
  EXPECT_GT(accepted, 30);
}

TEST(Retarget, RefusesFaultsOfOtherObjects) {
  for (const char* faults : {"[{fault: delete-pods}]", "[{fault: pause, objects: {selector: app=db}}]",
                             "[{fault: drain, objects: {hosting: {selector: app=db}}}]",
                             "[{fault: restart-workload, object: {kind: Deployment, name: db}}]"}) {
    const Value experiment = Yaml(LibraryText("pod-loss")).With({"spec", "faults"}, Yaml(faults));
    EXPECT_THAT(Retarget(experiment, Sound().target).status().message(), HasSubstr("something other")) << faults;
  }
}

TEST(Retarget, SparesAPodWhereTheLibraryDoes) {
  const auto count = [](const char* name) {
    return (*Retarget(Yaml(LibraryText(name)), Sound().target))["spec"]["faults"][0]["count"];
  };
  EXPECT_EQ(count("pod-loss"), Value(1));
  EXPECT_EQ(count("all-pods-lost"), Value("all"));
}

}  // namespace
}  // namespace kp::chaos::audit
