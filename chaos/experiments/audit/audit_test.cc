#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/audit/retarget.h"
#include "chaos/experiments/audit/verdict.h"
#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/plan/experiment_library.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reports/verdict.h"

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
  return {.run = {.effective_faults = 1}, .measured = measured, .pods_before = {Yaml("metadata: {uid: a}")}};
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
  EXPECT_THAT(Judge(Check::kRollout, observed, weaknesses, {}).causes, ElementsAre(kNoPreStop));
  EXPECT_THAT(Judge(Check::kEviction, observed, weaknesses, {}).causes, ElementsAre(kNoDisruptionBudget));
  EXPECT_EQ(Judge(Check::kRollout, observed, weaknesses, {.tolerated = 1s}).outcome, Outcome::kPass);
}

TEST(Judge, PassesOnlyWithEvidence) {
  const Observation good = Observed({.requests = 99});
  EXPECT_EQ(Judge(Check::kDrain, good, {}, {}).outcome, Outcome::kPass);
  std::vector<Observation> gaps(6, good);
  gaps[0].pods_after = good.pods_before;
  gaps[1].measured.pause = 3s;
  gaps[2].traffic = {Code::kUnavailable, "the traffic pod was deleted"};
  gaps[3].run = {.message = kNoFaultHadAnEffect};
  gaps[4].measured.requests = 0;
  gaps[5].measured.redirects = 1;
  for (const Observation& gap : gaps) EXPECT_EQ(Judge(Check::kDrain, gap, {}, {}).outcome, Outcome::kInconclusive);
  const Finding idle = Judge(Check::kDnsOutage, gaps[3], {}, {});
  EXPECT_EQ(idle.outcome, Outcome::kNotApplicable);
  EXPECT_EQ(reports::Decide(ClaimOf({idle}, {})).outcome(), Outcome::kInconclusive);
}

TEST(Judge, NoCheckPassesWithoutAnEffectOrWithoutTraffic) {
  const auto checks = ParseChecks({"default", "drain", "node-loss"});
  for (const Check check : *checks) {
    Observation observed = Observed({.requests = 99});
    EXPECT_EQ(Judge(check, observed, {}, {}).outcome, Outcome::kPass) << NameOf(check);
    observed.run.effective_faults = 0;
    EXPECT_EQ(Judge(check, observed, {}, {}).outcome, Outcome::kInconclusive) << NameOf(check);
    EXPECT_EQ(Judge(check, Observed({}), {}, {}).outcome, Outcome::kInconclusive) << NameOf(check);
  }
}

TEST(Judge, AnOutageOutranksAFaultThatDidNotGoAsPlanned) {
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 1s});
  observed.run.claim.Doubt("the rollout was not complete");
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kFail);
  observed.run.effective_faults = 0;
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kInconclusive);
}

TEST(Judge, HandshakesCanFailButNotPassTheChecksOfDependencies) {
  const AuditOptions tcp{.traffic = {.path = ""}};
  for (const Check check : {Check::kSlowDependency, Check::kDnsOutage}) {
    EXPECT_EQ(Judge(check, Observed({.requests = 99}), {}, {}).outcome, Outcome::kPass);
    EXPECT_EQ(Judge(check, Observed({.requests = 99}), {}, tcp).outcome, Outcome::kInconclusive);
    EXPECT_EQ(Judge(check, Observed({.requests = 99, .failed = 9, .outage = 1s}), {}, tcp).outcome, Outcome::kFail);
  }
}

TEST(Judge, APassStatesItsLimits) {
  const AuditOptions tcp{.traffic = {.path = ""}};
  const Finding passed = Judge(Check::kRollout, Observed({.requests = 99}), {}, tcp);
  EXPECT_THAT(passed.message, HasSubstr("no outage in 99 handshakes"));
  EXPECT_EQ(reports::Decide(ClaimOf({{Check::kDrain}, passed}, tcp.traffic)).Line(),
            "PASS: 1 check passed; 99 handshakes succeeded during them; these checks were left out: drain; only TCP "
            "handshakes were tested, and no request was sent; only new connections were tested; data was not checked");
}

TEST(Measure, RecognizesTheLogOfAnEarlierRelease) {
  EXPECT_TRUE(Measure(ParseTrafficLog(R"({"toMs": 1000, "results": ".."})")).is_outdated);
  EXPECT_FALSE(Measure(ParseTrafficLog(TrafficBatch{0s, 1s, ".."}.ToLine())).is_outdated);
}

TEST(Judge, AcceptsAPartialOutageUntilALostNodeIsDetected) {
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 50s, .full_outage = 200ms});
  observed.pods_after = observed.pods_before;
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, {}).outcome, Outcome::kInconclusive);
  observed.run.timeline = {{50s, kAvailabilityProbe, kFails}};
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, {}).outcome, Outcome::kPass);
  observed.measured.full_outage = 50s;
  EXPECT_EQ(Judge(Check::kNodeLoss, observed, {}, {}).outcome, Outcome::kFail);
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
