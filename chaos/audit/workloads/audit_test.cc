#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/audit/workloads/dependencies.h"
#include "chaos/audit/workloads/retarget.h"
#include "chaos/audit/workloads/test_subjects.h"
#include "chaos/audit/workloads/trial_pause.h"
#include "chaos/audit/workloads/verdict.h"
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

std::set<Weakness> RisksOf(const Subject& subject) {
  std::set<Weakness> risks = WeaknessesOf(subject);
  std::erase_if(risks, [](Weakness each) { return !IsRisk(each); });
  return risks;
}

Observation Restarted(Observation observed) {
  observed.pods_after = {Yaml("{metadata: {uid: a}, status: {containerStatuses: [{restartCount: 1}]}}")};
  return observed;
}

Observation Observed(const Measurement& measured) {
  return {.run = {.effective_faults = 1}, .measured = measured, .pods_before = {Yaml("metadata: {uid: a}")}};
}

TEST(Weaknesses, AreThoseOfTheContainerWithTheServicePort) {
  Subject subject = Sound();
  EXPECT_THAT(RisksOf(subject), ElementsAre());
  subject.port = Yaml("targetPort: 81");
  EXPECT_THAT(RisksOf(subject), ElementsAre(kNoReadinessProbe, kNoPreStop));
}

TEST(Weaknesses, IncludeBudgetsThatKeepAllPodsOrNone) {
  Subject subject = Sound();
  subject.budgets = {Yaml("status: {desiredHealthy: 0, expectedPods: 2}")};
  EXPECT_THAT(RisksOf(subject), ElementsAre(kNoDisruptionBudget));
  subject.budgets = {Yaml("status: {desiredHealthy: 2, expectedPods: 2}")};
  EXPECT_THAT(RisksOf(subject), ElementsAre(kBlockingBudget));
}

TEST(Weaknesses, IncludeABudgetThatKeepsNoQuorum) {
  Subject subject = Sound();
  subject.target.kind = "StatefulSet";
  subject.target.object = subject.target.object.With({"spec", "replicas"}, 3);
  subject.budgets = {Yaml("status: {desiredHealthy: 1, expectedPods: 3}")};
  EXPECT_TRUE(WeaknessesOf(subject).contains(kLooseBudget));
  subject.budgets = {Yaml("status: {desiredHealthy: 2, expectedPods: 3}")};
  EXPECT_FALSE(WeaknessesOf(subject).contains(kLooseBudget));
}

TEST(Weaknesses, IncludePlacementAndStrategy) {
  Subject subject = Sound();
  subject.target.pods[1] = subject.target.pods[0];
  subject.target.object = subject.target.object.With({"spec", "strategy", "type"}, "Recreate");
  EXPECT_THAT(RisksOf(subject), ElementsAre(kOneNode, kRolloutStopsAllPods));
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
  std::vector<Observation> gaps(7, good);
  gaps[6].measured.left_its_node = true;
  gaps[0].pods_after = good.pods_before;
  gaps[1].measured.pause = 3s;
  gaps[2].traffic = {Code::kUnavailable, "the traffic pod was deleted"};
  gaps[3].run = {.is_idle = true};
  gaps[4].measured.requests = 0;
  gaps[5].measured.redirects = 1;
  for (const Observation& gap : gaps) EXPECT_EQ(Judge(Check::kDrain, gap, {}, {}).outcome, Outcome::kInconclusive);
  const CheckResult idle = Judge(Check::kDnsOutage, gaps[3], {}, {});
  EXPECT_EQ(idle.outcome, Outcome::kNotApplicable);
  EXPECT_EQ(reports::Decide(ClaimOf({idle}, {})).outcome(), Outcome::kInconclusive);
}

TEST(Judge, NoCheckPassesWithoutAnEffectOrWithoutTraffic) {
  const auto checks = ParseChecks(CheckNames());
  for (const Check check : *checks) {
    Observation observed = Observed({.requests = 99});
    if (check == Check::kContainerCrash || check == Check::kStartWithoutDependency) observed = Restarted(observed);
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

TEST(Judge, TrafficThatMayNotDependOnThePodsCanFailButNotPass) {
  Observation observed = Observed({.requests = 99});
  observed.reach = Reach::kUnknown;
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kInconclusive);
  observed.reach = Reach::kLikely;
  const CheckResult likely = Judge(Check::kRollout, observed, {}, {});
  EXPECT_EQ(likely.outcome, Outcome::kPass);
  EXPECT_THAT(likely.message, HasSubstr("only agents can show"));
  observed.reach = Reach::kUnknown;
  observed.measured = {.requests = 99, .failed = 9, .outage = 1s};
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kFail);
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {.tolerated = 2s}).outcome, Outcome::kInconclusive);
}

TEST(Judge, AReadinessProbeMustNotTakeAwayPodsThatStillServe) {
  const auto pod = [](const std::string& since) {
    return Yaml("{metadata: {uid: a}, status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: " +
                since + "}]}}");
  };
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 1s, .error = "HTTP status 502"});
  observed.pods_before = {pod("early")};
  observed.pods_after = {pod("late")};
  EXPECT_EQ(Judge(Check::kDependencyOutage, observed, {}, {}).outcome, Outcome::kPass);
  observed.measured.error = "dial 10.96.0.7:80: connection refused";
  EXPECT_THAT(Judge(Check::kDependencyOutage, observed, {}, {}).causes, ElementsAre(kReadinessNeedsDependency));
  observed.request = {.is_health_check = true};
  EXPECT_EQ(Judge(Check::kDependencyOutage, observed, {}, {}).outcome, Outcome::kInconclusive);
}

TEST(Judge, BlamesDataInPodsIfTheCommandKeepsFailing) {
  Observation observed = Observed({.requests = 99, .failed = 90, .outage = 20s});
  observed.run.recovery = 1s;
  observed.traffic = {Code::kDeadlineExceeded, "commands kept failing"};
  EXPECT_THAT(Judge(Check::kRollout, observed, {kDataInPods, kNoPreStop}, {}).causes, ElementsAre(kDataInPods));
}

TEST(Judge, RequestsMustSurviveOnlyOptionalDependencies) {
  const Observation observed = Observed({.requests = 99, .failed = 50, .outage = 12s});
  EXPECT_EQ(Judge(Check::kDependencyOutage, observed, {}, {}).outcome, Outcome::kPass);
  EXPECT_THAT(Judge(Check::kDependencyOutage, observed, {}, {.are_dependencies_optional = true}).causes,
              ElementsAre(kWaitsForDependency));
}

TEST(Judge, RequestsThatHangAreACauseBesideTheProbe) {
  const auto causes = [](bool timed_out) {
    Observation observed = Restarted(Observed({.requests = 99, .failed = 50, .outage = 12s}));
    observed.measured.timed_out = timed_out;
    observed.events = {Yaml("{reason: Unhealthy, message: Liveness probe failed}")};
    return Judge(Check::kDependencyOutage, observed, {}, {.are_dependencies_optional = true}).causes;
  };
  EXPECT_THAT(causes(/*timed_out=*/true), ElementsAre(kLivenessNeedsDependency, kWaitsForDependency));
  EXPECT_THAT(causes(/*timed_out=*/false), ElementsAre(kLivenessNeedsDependency));
}

TEST(Judge, BlamesAnyEmptyDirWithDataIfRequestsKeepFailing) {
  Observation observed = Observed({.requests = 99, .failed = 90, .outage = 20s});
  observed.run.recovery = 1s;
  observed.traffic = {Code::kDeadlineExceeded, "requests kept failing"};
  const Subject subject = WithEmptyDirAt("/uploads");
  observed.pods_before = {subject.target.pods[0]};
  EXPECT_THAT(Judge(Check::kRollout, observed, {}, {}).causes, ElementsAre(kDataInPods));
}

TEST(Judge, AWorkerPassesOnlyIfItsPodsHadJobs) {
  const auto judge = [](Duration job) {
    Observation observed = Observed({.requests = 99});
    observed.is_worker = true;
    observed.baseline.latencies.Add(job);
    return Judge(Check::kRollout, observed, {}, {.traffic = {.protocol = Protocol::kCommand, .rate = 5}});
  };
  EXPECT_EQ(judge(10ms).outcome, Outcome::kInconclusive);
  EXPECT_THAT(judge(200ms).message, HasSubstr("may have had no job"));
}

TEST(Judge, ACrashMayLoseTheRequestsInProgress) {
  Observation observed = Restarted(Observed({.requests = 99, .failed = 50, .outage = 11s}));
  EXPECT_EQ(Judge(Check::kContainerCrash, observed, {}, {}).outcome, Outcome::kFail);
  observed.baseline.slowest = 9s;
  EXPECT_EQ(Judge(Check::kContainerCrash, observed, {}, {}).outcome, Outcome::kPass);
}

TEST(Judge, BlamesAKillRatherThanAMissingHook) {
  Observation observed = Observed({.requests = 99, .failed = 2, .outage = 1s, .cut = 2});
  observed.kill = CauseOfKill(Sound().target, 1s);
  EXPECT_THAT(Judge(Check::kRollout, observed, {kNoPreStop}, {}).causes, ElementsAre(kIgnoresSigterm));
  EXPECT_EQ(CauseOfKill(Sound().target, 28s), kShortGracePeriod);
  EXPECT_EQ(CauseOfKill(WithPodSpec("terminationGracePeriodSeconds: 12").target, 5s), kIgnoresSigterm);
  EXPECT_EQ(CauseOfKill(WithPodSpec("terminationGracePeriodSeconds: 2").target, 0s), kShortGracePeriod);
  const auto of_script = [](const std::string& script) {
    return CauseOfKill(
        WithPodSpec("{terminationGracePeriodSeconds: 7, containers: [{command: [/bin/sh, -c, " + script + "]}]}")
            .target,
        1s);
  };
  EXPECT_EQ(of_script("migrate; serve"), kIgnoresSigterm);
  EXPECT_EQ(of_script("migrate; exec serve"), kShortGracePeriod);
}

TEST(PodWatch, CountsOnlyKillsOfServingContainersInDeletedPods) {
  const Value pod =
      Yaml("status: {containerStatuses: [{name: a, state: {terminated: {exitCode: 137, reason: Error}}}]}");
  const Value deleted = pod.With({"metadata", "deletionTimestamp"}, "2026-01-01T00:00:00Z");
  EXPECT_TRUE(WasKilledOnDeletion(deleted, {Yaml("name: a")}));
  EXPECT_FALSE(WasKilledOnDeletion(deleted, {Yaml("name: b")}));
  EXPECT_FALSE(WasKilledOnDeletion(pod, {Yaml("name: a")}));
}

TEST(TrialPause, IsNoticedByAStallOrAFailure) {
  const AuditOptions options{.traffic = {.protocol = Protocol::kCommand, .rate = 1}};
  const Measurement baseline{.requests = 4, .slowest = 2s};
  const Duration shortest_stall = TrialPauseTime(options, baseline) - 1s;
  EXPECT_TRUE(CheckNoticedPause(options, {.requests = 9, .slowest = shortest_stall}, baseline).ok());
  EXPECT_TRUE(CheckNoticedPause(options, {.requests = 9, .failed = 1}, baseline).ok());
  EXPECT_THAT(CheckNoticedPause(options, {.requests = 9, .slowest = 3s}, baseline).message(),
              HasSubstr("did not stall"));
}

TEST(TrialPause, IsNoticedByAQueryOnlyThroughItsValue) {
  const AuditOptions options{.query = "up"};
  EXPECT_FALSE(CheckNoticedPause(options, {.requests = 40, .slowest = 3s}, {.requests = 4}).ok());
  EXPECT_FALSE(CheckNoticedPause(options, {.requests = 40, .failed = 9}, {.requests = 4}).ok());
  EXPECT_TRUE(CheckNoticedPause(options, {.requests = 40, .failed = 9, .rejected = 9}, {.requests = 4}).ok());
}

TEST(Judge, AQueryWithoutAValueGivesNoVerdict) {
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 9s});
  observed.request = {.is_query = true};
  EXPECT_EQ(Judge(Check::kDrain, observed, {}, {}).outcome, Outcome::kInconclusive);
  observed.measured.rejected = 9;
  EXPECT_EQ(Judge(Check::kDrain, observed, {}, {}).outcome, Outcome::kFail);
}

TEST(Dependencies, AreTheServersOutsideTheWorkloadAndItsPlatform) {
  Target target = Sound().target;
  target.object = target.object.With({"spec", "template", "metadata", "labels", "shop"}, "cart");
  target.pods = {Yaml("status: {hostIP: 10.0.0.1, podIPs: [{ip: 10.244.1.2}]}")};
  const std::vector<Value> services = {
      Yaml("{metadata: {namespace: default, name: kubernetes}, spec: {clusterIPs: [10.96.0.1]}}"),
      Yaml("{metadata: {namespace: shop, name: cart}, spec: {clusterIPs: [10.96.0.2], selector: {shop: cart}}}"),
      Yaml("{metadata: {namespace: data, name: db}, spec: {clusterIPs: [10.96.0.3], selector: {shop: cart}}}")};
  EXPECT_EQ(
      DependenciesAmong({"10.96.0.1:443", "10.96.0.2:80", "10.96.0.3:5432", "10.96.0.10:53", "10.0.0.1:8125",
                         "10.244.1.2:7000", "10.96.0.4:15012", "[2001:db8::1]:443"},
                        target, services),
      (Dependencies{{"10.96.0.1", kApiServerName}, {"10.96.0.3", "data/db"}, {"2001:db8::1", "[2001:db8::1]:443"}}));
  EXPECT_EQ(DependenciesAmong({"10.96.0.1:443"}, target, {}), (Dependencies{{"10.96.0.1", kApiServerName}}));
}

TEST(Judge, HandshakesShowOnlyThatTheServiceHasAnEndpoint) {
  const AuditOptions tcp{.traffic = {.protocol = Protocol::kTcp}};
  for (const Check check : {Check::kSlowDependency, Check::kDnsOutage, Check::kRollout}) {
    EXPECT_EQ(Judge(check, Observed({.requests = 99}), {}, {}).outcome, Outcome::kPass);
    EXPECT_EQ(Judge(check, Observed({.requests = 99}), {}, tcp).outcome,
              NeedsRealWork(check) ? Outcome::kInconclusive : Outcome::kPass);
    EXPECT_EQ(Judge(check, Observed({.requests = 99, .failed = 9, .outage = 1s}), {}, tcp).outcome, Outcome::kFail);
  }
}

TEST(Judge, HandshakesWithTheTrafficPodsOwnProxyShowNothing) {
  Observation observed = Observed({.requests = 99});
  observed.is_in_mesh = true;
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {.traffic = {.protocol = Protocol::kTcp}}).outcome,
            Outcome::kInconclusive);
}

TEST(Judge, AHealthCheckCannotPassTheChecksOfDependencies) {
  Observation observed = Observed({.requests = 99});
  observed.request = TrafficRequest{.is_health_check = true};
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kPass);
  EXPECT_EQ(Judge(Check::kSlowDependency, observed, {}, {}).outcome, Outcome::kInconclusive);
  observed.run = {.is_idle = true};
  EXPECT_EQ(Judge(Check::kSlowDependency, observed, {}, {}).outcome, Outcome::kInconclusive);
}

TEST(Judge, APassStatesItsLimits) {
  Observation observed = Observed({.requests = 99});
  observed.request = TrafficRequest{.tls = true};
  const CheckResult passed = Judge(Check::kRollout, observed, {}, {});
  EXPECT_THAT(passed.message, HasSubstr("no outage in 99 requests"));
  EXPECT_EQ(reports::Decide(ClaimOf({{Check::kDrain}, passed}, {.connections = "new"})).Line(),
            "PASS: 1 check passed; 99 requests succeeded during them, and 0 failed; not checked: drain; only GET / "
            "over TLS was tested; only new connections were tested; data was not checked");
}

TEST(Judge, StrayFailuresLikeThoseOfTheBaselineGiveNoVerdict) {
  Observation observed = Observed({.requests = 700, .failed = 2, .outage = 40ms});
  observed.baseline = {.requests = 600, .failed = 1};
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kInconclusive);
  observed.measured.failed = 30;
  EXPECT_EQ(Judge(Check::kRollout, observed, {}, {}).outcome, Outcome::kFail);
}

TEST(Judge, ALostDependencyMayFailRequestsButMustNotRestartContainers) {
  Observation observed = Observed({.requests = 99, .failed = 90, .outage = 30s});
  EXPECT_EQ(Judge(Check::kDependencyOutage, observed, {}, {}).outcome, Outcome::kPass);
  observed.events = {Yaml("{reason: Killing, message: 'Container a failed liveness probe, will be restarted'}")};
  EXPECT_EQ(Judge(Check::kDependencyOutage, observed, {}, {}).outcome, Outcome::kFail);
  observed = Restarted(Observed({.requests = 99}));
  EXPECT_THAT(Judge(Check::kDependencyOutage, observed, {}, {}).causes, ElementsAre(kExitsWithoutDependency));
  observed.events = {Yaml("{reason: Unhealthy, message: 'Liveness probe failed: timeout'}")};
  EXPECT_THAT(Judge(Check::kDependencyOutage, observed, {}, {}).causes, ElementsAre(kLivenessNeedsDependency));
}

TEST(Judge, ACrashMayCostAFewSecondsIfAnotherPodServes) {
  Observation observed = Restarted(Observed({.requests = 99, .failed = 9, .outage = 2s}));
  observed.run.recovery = 2s;
  EXPECT_EQ(Judge(Check::kContainerCrash, observed, {}, {}).outcome, Outcome::kPass);
  EXPECT_THAT(Judge(Check::kContainerCrash, observed, {kOneReplica}, {}).causes, ElementsAre(kOneReplica));
  observed.measured.outage = 20s;
  EXPECT_THAT(Judge(Check::kContainerCrash, observed, {kNoReadinessProbe}, {}).causes, ElementsAre(kNoReadinessProbe));
}

TEST(Judge, RequestsCannotShowThatDataHasSurvived) {
  const Observation good = Observed({.requests = 99});
  EXPECT_EQ(Judge(Check::kRollout, good, {kDataInPods, kNoLastingState}, {}).outcome, Outcome::kInconclusive);
  EXPECT_THAT(Judge(Check::kRollout, good, {kDataInPods}, {}).message,
              HasSubstr("have lost the data of their volumes"));
  EXPECT_EQ(Judge(Check::kRollout, good, {kDataInPods, kNoLastingState}, {.traffic = {.protocol = Protocol::kCommand}})
                .outcome,
            Outcome::kPass);
}

TEST(Causes, ANewPodThatIsStartingDoesNotBlameTheProbes) {
  Observation observed = Observed({.requests = 99, .failed = 9, .outage = 1s});
  observed.pods_before = {
      Yaml("{metadata: {uid: a}, status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: early}]}}")};
  observed.pods_after = {observed.pods_before[0], Yaml("metadata: {uid: b}")};
  observed.run.timeline = {{5s, kAvailabilityProbe, kFails}};
  EXPECT_THAT(CausesOf(Check::kSlowDependency, observed, {}), ElementsAre(kWaitsForDependency));
  observed.pods_after[0] =
      Yaml("{metadata: {uid: a}, status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: late}]}}");
  EXPECT_THAT(CausesOf(Check::kSlowDependency, observed, {}), ElementsAre(kReadinessNeedsDependency));
}

TEST(Causes, ComeFromEventsAndFromTheWayRequestsFailed) {
  const auto causes = [](const Observation& observed) {
    return CausesOf(Check::kRollout, observed, {kShallowReadinessProbe});
  };
  EXPECT_THAT(causes(Observed({.failed = 9, .cut = 8})), ElementsAre(kExitsDuringWork));
  EXPECT_THAT(causes(Observed({.failed = 9, .rejected = 8})), ElementsAre(kShallowReadinessProbe));
  Observation observed = Observed({.failed = 9});
  EXPECT_THAT(causes(observed), ElementsAre());
  observed.events = {Yaml("reason: FailedPreStopHook")};
  EXPECT_THAT(causes(observed), ElementsAre(kFailingPreStop));
}

TEST(Causes, IncludeANativeSidecarThatAnswersForAStoppedApplication) {
  const Subject subject = WithPodSpec(R"(
initContainers: [{restartPolicy: Always, ports: [{name: http, containerPort: 80}]}]
containers: [{readinessProbe: {}, lifecycle: {preStop: {}}}]
)");
  EXPECT_THAT(CausesOf(Check::kPodLoss, Observed({.failed = 1, .rejected = 1}), WeaknessesOf(subject)),
              ElementsAre(kProxyOutlivesApplication));
}

TEST(Weaknesses, IncludeAHookThatOutlastsTheGracePeriod) {
  const Subject subject = WithPodSpec(R"(
terminationGracePeriodSeconds: 20
containers: [{readinessProbe: {}, lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 20; nginx -s quit"]}}}}]
)");
  EXPECT_THAT(RisksOf(subject), ElementsAre(kShortGracePeriod));
}

TEST(Weaknesses, IncludeADatabaseInAnEmptyDirBesideOtherVolumes) {
  Subject subject = Sound();
  subject.target.pods[0] = Yaml(R"(
metadata: {ownerReferences: [{kind: StatefulSet}]}
spec:
  nodeName: a
  containers: [{volumeMounts: [{name: a, mountPath: /tmp}, {name: a, mountPath: /data}, {name: b, mountPath: /backup}]}]
  volumes: [{name: a, emptyDir: {}}, {name: b, persistentVolumeClaim: {}}]
)");
  EXPECT_THAT(RisksOf(subject), ElementsAre(kDataInPods));
  subject.target.pods[0] =
      subject.target.pods[0].With({"spec", "containers"}, Yaml("[{volumeMounts: [{name: a, mountPath: /tmp}]}]"));
  EXPECT_THAT(RisksOf(subject), ElementsAre());
}

TEST(Weaknesses, IncludeOneZoneOnlyIfThereIsAnother) {
  Subject subject = Sound();
  subject.zones = {{"a", "east"}, {"b", "east"}};
  EXPECT_THAT(RisksOf(subject), ElementsAre());
  subject.zones["c"] = "west";
  EXPECT_THAT(RisksOf(subject), ElementsAre(kOneZone));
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
