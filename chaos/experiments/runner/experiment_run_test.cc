#include "chaos/experiments/runner/experiment_run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/api/component_doors.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/faults/log_entries.h"
#include "chaos/experiments/runner/faults/object_edits.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos {
namespace {

using reports::Outcome;
using ::testing::HasSubstr;

constexpr std::string_view kHead = R"(
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: x}
spec:
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      minReadySeconds: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{name: web, image: busybox, command: [sleep, "1000000"]}]
)";

constexpr std::string_view kTwoPods = R"(  steadyState:
  - name: two pods
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 2
)";

ExperimentResult RunText(const std::string& rest, uint64_t seed = 1, const std::string& accepted = "") {
  const auto experiment = Experiment::Parse(std::string(kHead) + rest);
  CHECK(experiment.ok()) << experiment.status().message();
  const auto api = std::make_shared<BrokenApi>();
  fixtures::SimClusterOptions options{.seed = seed, .members = 3, .nodes = 2};
  if (experiment->BreaksApi()) options.way_to_api = ThroughDoors(api, /*guarded=*/false);
  fixtures::SimCluster cluster(options);
  CHECK(cluster.AwaitReady());
  const Status able = CheckExperiment(*experiment, cluster);
  CHECK(able.ok()) << able.message();
  const auto excuse = [&](reports::Finding& finding) {
    finding.accepted = !accepted.empty() && finding.object == accepted ? "known" : "";
  };
  return PlayExperiment(*experiment, cluster, {.seed = seed, .api = api.get(), .excuse = excuse});
}

std::string TextOf(const ExperimentResult& result) {
  std::string text = result.message + "\n";
  for (const reports::Step& step : result.steps) text += step.text + "\n";
  return text;
}

TEST(ExperimentRun, PassesWhereTheSteadyStateHolds) {
  const std::string text = std::string(kTwoPods) + "  faults:\n  - {fault: kill, target: leader, at: 1s, for: 3s}\n";
  const ExperimentResult result = RunText(text);
  EXPECT_EQ(result.outcome, Outcome::kPass) << TextOf(result);
  EXPECT_THAT(TextOf(result), HasSubstr("kill store-"));
  ASSERT_TRUE(result.recovery);
  EXPECT_EQ(TextOf(RunText(text)), TextOf(result)) << "equal seeds give equal runs";
}

TEST(ExperimentRun, KeepsValuesOutOfItsJournal) {
  const auto experiment = Experiment::Parse(std::string(kHead) + R"(
  - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: hunter22}}
  programs: [{name: p, command: [psql, hunter22]}]
  traffic: [{name: t, service: web, http: {method: POST, path: '/?a=hunter22', body: hunter22, headers: {a: hunter22}}}]
  steadyState:
  - {name: a, http: {url: 'http://jane:hunter22@shop.invalid/cart?key=hunter22'}}
  - {name: b, command: [psql, hunter22]}
  faults:
  - {fault: change-object, object: {apiVersion: v1, kind: Secret, name: db}, patch: {data: {a: hunter22}}, for: 1s}
)");
  ASSERT_TRUE(experiment.ok()) << experiment.status().message();
  fixtures::SimCluster cluster({.seed = 1});
  ASSERT_TRUE(cluster.AwaitReady());
  ASSERT_TRUE(OpenJournal(cluster, *experiment, "a").ok());
  const auto runs = OpenRuns(cluster, "default", "a");
  ASSERT_TRUE(runs.ok()) << runs.status().message();
  EXPECT_THAT(api::ToJson(runs->at(0).experiment.source), testing::Not(HasSubstr("hunter22")));
  EXPECT_EQ(runs->at(0).experiment.objects.at(1)["metadata"]["name"].str(), "db");
}

TEST(ExperimentRun, SaysThatAnEarlyFailurePreventedALaterFault) {
  const ExperimentResult result = RunText(std::string(kTwoPods) + R"(  faults:
  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}
  - {fault: kill, target: leader, at: 1m, for: 3s}
)");
  EXPECT_EQ(result.outcome, Outcome::kFail) << TextOf(result);
  EXPECT_THAT(result.claim.doubts, ::testing::Contains(HasSubstr("was not injected: the run ended before it was due")));
}

TEST(ExperimentRun, FailsWhereItDoesNotHold) {
  const std::string faults = "  faults:\n  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}\n";
  const ExperimentResult result = RunText(std::string(kTwoPods) + faults);
  EXPECT_EQ(result.outcome, Outcome::kFail) << TextOf(result);
  EXPECT_THAT(result.message, HasSubstr("two pods: "));
  EXPECT_TRUE(result.recovery) << "it is seen whether the cluster recovers, all the same";
  const ExperimentResult patient = RunText(std::string(kTwoPods) + "    mayFailFor: 20s\n" + faults);
  EXPECT_EQ(patient.outcome, Outcome::kPass) << TextOf(patient);
  EXPECT_THAT(TextOf(patient), HasSubstr(" in total, which was tolerated (availableReplicas is 0"));
  EXPECT_THAT(TextOf(result), HasSubstr(" in total (availableReplicas is 0"))
      << "a failure that lasted too long is not tolerated";
}

TEST(ExperimentRun, AnAcceptedFailureEndsNoFaultAndHidesNoOtherFailure) {
  const std::string faults = R"(  faults:
  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}
  - {fault: cordon, count: all, at: 1m, for: 3s}
)";
  const ExperimentResult alone = RunText(std::string(kTwoPods) + faults, 1, "two pods");
  EXPECT_EQ(alone.outcome, Outcome::kPass) << TextOf(alone);
  EXPECT_EQ(alone.effective_faults, 2);
  ASSERT_EQ(alone.findings.size(), 1);
  EXPECT_EQ(alone.findings[0].rule, "probe-fails");
  EXPECT_EQ(alone.findings[0].expected, "self.status.availableReplicas >= 2");

  const std::string open =
      "  - {name: open, object: {apiVersion: v1, kind: Node, name: node-1}, expect: '!has(self.spec.unschedulable)'}\n";
  const ExperimentResult both = RunText(std::string(kTwoPods) + open + faults, 1, "two pods");
  EXPECT_EQ(both.outcome, Outcome::kFail) << TextOf(both);
  ASSERT_EQ(both.findings.size(), 2);
  EXPECT_EQ(both.findings[1].object, "open");
  EXPECT_TRUE(both.findings[1].fails());
}

TEST(ExperimentRun, TimeInWhichNobodyCanTellIsNoFailure) {
  const ExperimentResult result =
      RunText(std::string(kTwoPods) + "    mayFailFor: 5s\n" +
              "  faults:\n  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}\n" +
              "  - {fault: kill, target: apiserver, at: 2s, for: 10s}\n");
  EXPECT_EQ(result.outcome, Outcome::kPass) << TextOf(result);
  EXPECT_THAT(TextOf(result), HasSubstr("two pods: failed for 1"));
}

TEST(ExperimentRun, HasNoVerdictWhereNothingWasBroken) {
  const ExperimentResult never =
      RunText(std::string(kTwoPods) + "  faults:\n  - {fault: delete-pods, objects: {selector: app=none}}\n");
  EXPECT_EQ(never.outcome, Outcome::kInconclusive);
  EXPECT_THAT(never.message, HasSubstr("there are no pods in default with app=none"));
  const ExperimentResult before = RunText(
      "  steadyState:\n  - {name: nine, object: {apiVersion: apps/v1, kind: Deployment, name: web}, expect: "
      "self.spec.replicas == 9}\n  faults:\n  - {fault: kill}\n");
  EXPECT_EQ(before.outcome, Outcome::kInconclusive);
  EXPECT_THAT(before.message, HasSubstr("before any fault was injected: nine: self.spec.replicas == 9 is false"));
}

TEST(ExperimentRun, DrainsNodesAndOpensThemAgain) {
  const ExperimentResult result =
      RunText(std::string(kTwoPods) + "    mayFailFor: 20s\n" +
              "  - {name: all nodes take pods, object: {apiVersion: v1, kind: Node}, expect: 'self.items.all(node, "
              "!has(node.spec.unschedulable))', mayFailFor: 10s}\n" +
              "  faults:\n  - {fault: drain, at: 1s, for: 5s}\n");
  EXPECT_EQ(result.outcome, Outcome::kPass) << TextOf(result);
  EXPECT_THAT(TextOf(result), HasSubstr("drain node-"));
}

TEST(ExperimentRun, BreaksTheApiOfOneComponent) {
  const std::string rest = R"(  steadyState:
  - name: there are two pods
    object: {apiVersion: v1, kind: Pod}
    expect: self.items.filter(pod, !has(pod.metadata.deletionTimestamp)).size() >= 2
    mayFailFor: 10s
  faults:
  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}
  - {fault: server-error, at: 500ms, for: 20s, target: )";
  const ExperimentResult result = RunText(rest + "controller-manager}\n");
  EXPECT_EQ(result.outcome, Outcome::kFail) << TextOf(result);
  EXPECT_TRUE(result.recovery) << TextOf(result);
  EXPECT_EQ(RunText(rest + "nobody}\n").outcome, Outcome::kInconclusive);
  const ExperimentResult idle = RunText(rest + "nobody, optional: true}\n");
  EXPECT_EQ(idle.outcome, Outcome::kPass) << TextOf(idle);
  EXPECT_EQ(idle.message, "server-error nobody had no effect");
}

TEST(ExperimentRun, EndsWhenAConditionHolds) {
  const ExperimentResult result = RunText(
      std::string(kTwoPods) + "    mayFailFor: 60s\n" +
      "  abortIf:\n  - {name: no pod is left, object: {apiVersion: v1, kind: Pod}, expect: self.items.size() == "
      "0}\n  - {name: one pod waits, object: {apiVersion: v1, kind: Pod}, expect: 'self.items.exists(pod, "
      "!has(pod.spec.nodeName))'}\n" +
      "  faults:\n  - {fault: kill, target: scheduler, for: 60s}\n" +
      "  - {fault: delete-pods, objects: {selector: app=web}, at: 1s}\n");
  EXPECT_EQ(result.outcome, Outcome::kInconclusive) << TextOf(result);
  EXPECT_EQ(result.message, "aborted: one pod waits");
  EXPECT_TRUE(result.recovery) << "the scheduler is back at once";
}

TEST(ExperimentRun, KeepsItsLimits) {
  const std::string steady = std::string(kTwoPods) + "    mayFailFor: 20s\n";
  const ExperimentResult drained =
      RunText(steady + "  limits: {pods: 1}\n  faults: [{fault: drain, count: all, at: 1s, for: 5s}]\n");
  EXPECT_EQ(drained.outcome, Outcome::kInconclusive) << TextOf(drained);
  EXPECT_THAT(drained.message, HasSubstr("are more than limits.pods allows, which is 1"));
  const ExperimentResult half =
      RunText(steady +
              "  limits: {nodes: 50%}\n  faults: [{fault: cordon, for: 1s, objects: {selector: "
              "kubernetes.io/hostname=node-1}}]\n");
  EXPECT_EQ(half.outcome, Outcome::kPass) << "one of two, whatever the selector: " << TextOf(half);
}

TEST(ExperimentRun, CanBeStoppedBeforeItBegins) {
  const auto experiment = Experiment::Parse(std::string(kHead) + std::string(kTwoPods) + "  faults: [{fault: kill}]\n");
  fixtures::SimCluster cluster({.seed = 1, .members = 1, .nodes = 1});
  ASSERT_TRUE(cluster.AwaitReady());
  const ExperimentResult result = PlayExperiment(*experiment, cluster, {.stopped = [] { return "by jane"; }});
  EXPECT_EQ(result.outcome, Outcome::kInconclusive);
  EXPECT_EQ(result.message, "stopped by jane");
}

// Each takes both pods away while it lasts, and only so long.
TEST(ExperimentRun, ChangesObjectsAndChangesThemBack) {
  const std::string web = "object: {apiVersion: apps/v1, kind: Deployment, name: web}";
  for (const std::string& fault : {"change-object, patch: {spec: {replicas: 0}}, " + web, "delete-object, " + web,
                                   std::string("taint, count: all"), std::string("fail-pods, count: all")}) {
    const ExperimentResult result =
        RunText(std::string(kTwoPods) + "    mayFailFor: 60s\n  faults: [{for: 10s, fault: " + fault + "}]\n");
    EXPECT_EQ(result.outcome, Outcome::kPass) << fault << TextOf(result);
    EXPECT_THAT(TextOf(result), ::testing::ContainsRegex("two pods: failed for [1-9][0-9][.s]")) << fault;
  }
}

TEST(ExperimentRun, ATaintKeepsToWhatIsProtectedAndToLimits) {
  const auto run = [](const std::string& safety, const std::string& effect) {
    return RunText(std::string(kTwoPods) + "  " + safety + "\n  faults: [{fault: taint, count: all, effect: " + effect +
                   "}]\n");
  };
  EXPECT_THAT(run("protected: {selector: app=web}", "NoExecute").message,
              HasSubstr("would evict the protected pod default/web-"));
  EXPECT_THAT(run("limits: {pods: 1}", "NoExecute").message, HasSubstr("more than limits.pods allows"));
  EXPECT_EQ(run("protected: {selector: app=web}", "NoSchedule").outcome, Outcome::kPass);
}

TEST(ExperimentRun, APatchThatTheServerDropsProvesNothing) {
  const ExperimentResult result = RunText(std::string(kTwoPods) +
                                          "  faults: [{fault: change-object, patch: {status: {replicas: 7}}, "
                                          "object: {apiVersion: apps/v1, kind: Deployment, name: web}}]\n");
  EXPECT_EQ(result.outcome, Outcome::kInconclusive) << TextOf(result);
  EXPECT_THAT(result.message, HasSubstr("the API server dropped all fields of the patch"));
}

TEST(ExperimentRun, HasTheWarningsOfTheClusterOnItsTimeline) {
  const ExperimentResult result =
      RunText(std::string(kTwoPods) + "    mayFailFor: 60s\n  faults: [{fault: fail-pods}]\n");
  const auto warning = std::ranges::find(result.timeline, "warnings", &reports::TimelineEntry::object);
  ASSERT_NE(warning, result.timeline.end());
  EXPECT_THAT(warning->detail, HasSubstr("Pod web-"));
}

TEST(ExperimentRun, AChangeIsUndoneAfterItsProcessIsGone) {
  const auto experiment =
      Experiment::Parse(std::string(kHead) + std::string(kTwoPods) + "  faults: [{fault: taint}]\n");
  fixtures::SimCluster cluster({.seed = 1, .members = 1, .nodes = 1});
  ASSERT_TRUE(cluster.AwaitReady());
  const auto node = [&] { return fixtures::Applier(cluster).At("/api/v1/nodes/node-1"); };
  std::optional<Status> edited;
  EditObject(cluster.client(), {{"", "v1", "nodes", false}, "", "node-1", ""}, *experiment->faults[0].object, "own/1",
             [&](const Status& status) { edited = status; });
  ASSERT_TRUE(cluster.Pump([&] { return edited.has_value(); }, 10s));
  ASSERT_TRUE(Undo(cluster, {"other", "", *experiment}).ok());
  EXPECT_EQ(node()["spec"]["taints"].size(), 1U) << "it is another run's";
  ASSERT_TRUE(Undo(cluster, {"own", "", *experiment}).ok());
  EXPECT_TRUE(node()["spec"]["taints"].empty());
  EXPECT_FALSE(node()["metadata"]["annotations"].Has(kUndoAnnotation));
}

TEST(ExperimentRun, BreaksSelectedNodesWithoutAgents) {
  const ExperimentResult result = RunText(
      "  steadyState:\n  - {name: ready, object: {apiVersion: v1, kind: Node}, mayFailFor: 2m, expect: "
      "'self.items.exists(node, "
      "!has(node.spec.taints))'}\n  faults: [{fault: partition, objects: {kind: Node}, count: all, for: 70s}]\n");
  EXPECT_EQ(result.outcome, Outcome::kPass) << TextOf(result);
  EXPECT_THAT(TextOf(result), HasSubstr("partition node-1, node-2"));
  EXPECT_THAT(TextOf(result), HasSubstr("ready: failed for "));
}

TEST(ExperimentRun, WaitsForAnEntryOfTheLeader) {
  fixtures::SimCluster cluster({.seed = 1, .members = 3, .store_only = true});
  ASSERT_TRUE(cluster.AwaitReady());
  const auto store = cluster.StoreClient();
  bool is_reached = false;
  const LogEntries entries(cluster, 40, [&] { is_reached = true; });
  int puts = 0;
  for (; !cluster.Pump([&] { return is_reached; }, 50ms) && puts < 100; ++puts) {
    (*store)->Put("key", "value", 0, [](const Result<int64_t>&) {});
  }
  EXPECT_EQ(puts, 40);
}

TEST(ExperimentRun, TheSimulatorHasTheFaultsThatThePlanPromises) {
  fixtures::SimCluster cluster({.seed = 1, .members = 3, .store_only = true});
  for (const fixtures::FaultInfo& info : FaultsIn(Scope::kProcess)) {
    const PlannedBreak fault{.process = FaultSpec{.kind = info.kind, .target = "one"}};
    EXPECT_EQ(SupportOf(fault, cluster.backend()).fidelity != Fidelity::kRefused,
              CheckFaults({*fault.process}, cluster).ok())
        << info.name;
  }
}

TEST(ExperimentRun, WaitsForAnEvent) {
  const ExperimentResult result =
      RunText(std::string(kTwoPods) + "    mayFailFor: 20s\n" +
              "  faults:\n  - {fault: delete-pods, objects: {selector: app=web}, at: 3s}\n" +
              "  - {fault: kill, target: scheduler-0, when: {apiVersion: apps/v1, kind: Deployment, name: web, expect: "
              "self.status.availableReplicas == 1}}\n");
  EXPECT_EQ(result.outcome, Outcome::kPass) << TextOf(result);
  EXPECT_LT(TextOf(result).find("delete-pods web-"), TextOf(result).find("kill scheduler-0")) << TextOf(result);
}

}  // namespace
}  // namespace kp::chaos
