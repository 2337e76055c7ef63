#include "chaos/audit/workloads/findings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/audit/workloads/report.h"
#include "chaos/audit/workloads/test_subjects.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "reports/terminal.h"

namespace kp::chaos::audit {
namespace {

using reports::Finding;
using reports::Outcome;
using ::testing::ElementsAre;
using ::testing::Field;
using enum Weakness;

CheckResult Failed(Check check, std::vector<Weakness> causes) {
  return {.check = check, .outcome = Outcome::kFail, .message = "an outage", .causes = std::move(causes)};
}

TEST(FindingsOfChecks, HaveOneCauseForEachWeakness) {
  reports::Findings all = FindingsOf(Failed(Check::kPodLoss, {kOneReplica}), Sound());
  for (const Finding& finding : FindingsOf(Failed(Check::kEviction, {kOneReplica, kNoPreStop}), Sound()))
    all.push_back(finding);
  const std::vector<reports::Findings> groups = GroupByCause(all);
  ASSERT_EQ(groups.size(), 2);
  EXPECT_THAT(groups[0], ElementsAre(Field(&Finding::check, "pod-loss"), Field(&Finding::check, "eviction")));
  EXPECT_EQ(Identity(groups[0][0]), "one-replica deployment/cart spec.replicas");
  EXPECT_EQ(groups[0][0].patch, "spec:\n  replicas: 2\n");
}

TEST(FindingsOfChecks, OfferAMissingBudgetAsAManifest) {
  Subject subject = Sound();
  subject.budgets.clear();
  const api::Value budget = Yaml(FindingsOf(Failed(Check::kEviction, {kNoDisruptionBudget}), subject).at(0).patch);
  EXPECT_EQ(budget["kind"].str(), "PodDisruptionBudget");
  EXPECT_EQ(budget["spec"], Yaml("{maxUnavailable: 1, selector: {matchLabels: {shop: cart}}}"));
}

TEST(FindingsOfChecks, IncludeAFailureWithoutACauseAndAMissedRecovery) {
  EXPECT_THAT(FindingsOf(Failed(Check::kDrain, {}), Sound()),
              ElementsAre(Field(&Finding::rule, "unexplained-failure")));
  CheckResult lasting = Failed(Check::kPodLoss, {kNoPreStop});
  lasting.observed.run.findings = {{.rule = "no-recovery", .message = "no recovery within 2m"}};
  EXPECT_THAT(FindingsOf(lasting, Sound()),
              ElementsAre(Field(&Finding::rule, "no-prestop"), Field(&Finding::rule, "no-recovery")));
}

TEST(FindingsOfChecks, PutNoRequestIntoAProbeThatFailedByItself) {
  CheckResult result = Failed(Check::kSlowDependency, {kReadinessNeedsDependency});
  result.observed.request = TrafficRequest{.method = "GET", .path = "/cart"};
  const api::Value probe = Yaml(FindingsOf(result, Sound()).at(0).patch)["spec"]["template"]["spec"]["containers"][0];
  EXPECT_EQ(probe["readinessProbe"]["httpGet"]["path"].str(), "/cart");
  EXPECT_FALSE(probe.Has("startupProbe"));
  result.observed.measured.timed_out = true;
  EXPECT_EQ(FindingsOf(result, Sound()).at(0).patch, "");
}

TEST(Risks, IncludeTheBudgetThatASecondReplicaNeeds) {
  Subject subject = Sound();
  subject.target.object = subject.target.object.With({"spec", "replicas"}, 1);
  subject.budgets.clear();
  EXPECT_THAT(UnmeasuredRisks(subject, {Failed(Check::kPodLoss, {kOneReplica})}), ElementsAre(kNoDisruptionBudget));
}

// Several of these checks have tolerated an outage, and each says so.
TEST(TerminalOfAudit, HasAtMost25LinesIfAllDefaultChecksPass) {
  AuditPlan plan{.subject = Sound()};
  plan.subject.route.requests = {TrafficRequest()};
  std::vector<CheckResult> results;
  std::string text = TableHead(plan) + BaselineRow({.requests = 100});
  const auto checks = ParseChecks({});
  for (const Check check : *checks) {
    if (ReplacesDependencies(check) || check == Check::kPeakTraffic) continue;
    const bool loses_some = check != Check::kSlowDependency && check != Check::kDnsOutage && check != Check::kSlowPod &&
                            !ReplacesPods(check);
    Observation observed{.run = {.effective_faults = 1, .timeline = {{5s, kAvailabilityProbe, kFails}}},
                         .request = TrafficRequest(),
                         .measured = {.requests = 200, .failed = loses_some ? 20 : 0, .outage = loses_some ? 2s : 0s},
                         .pods_before = {Yaml("{metadata: {uid: a}, spec: {containers: [{livenessProbe: {}}]}}")}};
    observed.was_noticed = observed.has_reconnected = true;
    if (check == Check::kContainerCrash || check == Check::kStartWithoutDependency)
      observed.pods_after = {Yaml("{metadata: {uid: a}, status: {containerStatuses: [{restartCount: 1}]}}")};
    plan.checks.push_back({check});
    results.push_back(Judge(check, observed, {}, {}));
    text += TableRow(results.back());
  }
  const reports::RunRecord record = WithResults({}, plan, results);
  text += "\n" + reports::RenderTerminal(record, {}) + "\nreport: DIR\n";
  EXPECT_LE(std::ranges::count(text, '\n'), 25) << text;
  EXPECT_EQ(reports::VerdictLine(VerdictOf(record)),
            "PASS: 12 checks passed; 2280 requests succeeded during them, and 120 failed");
}

}  // namespace
}  // namespace kp::chaos::audit
