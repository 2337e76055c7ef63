#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/forecast/experiment_plan.h"
#include "chaos/experiments/runner/forecast/object_forecast.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using reports::Outcome;
using ::testing::HasSubstr;

// A cluster that already runs the Deployment shop/web, and a Prometheus whose answers the test chooses.
class EvidenceTest : public ::testing::Test {
 protected:
  EvidenceTest() : cluster_({.seed = 1, .members = 1, .nodes = 2}) {
    CHECK(cluster_.AwaitReady());
    Apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
    Apply(R"({apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {replicas: 1,
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
        terminationGracePeriodSeconds: 1, containers: [{name: web, image: busybox, command: [sleep, "9999"]}]}}}})");
    server_ = *transport::HttpServer::Create(cluster_.env(), {}, [this](const auto& request, const auto& responder) {
      const Duration now = cluster_.env().Now() - start_;
      const Duration age = now % scrape_interval_;
      const std::string value =
          request.Query("query").starts_with("time()") ? std::to_string(Seconds(age)) : errors_(now - age);
      if (value == "down") return responder->Send(503, {}, "");
      responder->Send(200, {},
                      R"({"status": "success", "data": {"resultType": "vector", "result": [)" +
                          (value.empty() ? "" : R"({"metric": {}, "value": [1, ")" + value + "\"]}") + "]}}");
    });
    CHECK(server_->Listen("127.0.0.1:0").ok());
  }

  void Apply(const std::string& yaml) {
    const Status applied = fixtures::Applier(cluster_).Apply(*api::ParseYaml(yaml));
    CHECK(applied.ok()) << applied.message();
    cluster_.Pump([] { return false; }, 3s);
  }
  void AddBarePod() {
    Apply(R"({apiVersion: v1, kind: Pod, metadata: {name: bare, namespace: shop}, spec: {nodeName: node-1,
        terminationGracePeriodSeconds: 1, containers: [{name: c, image: busybox, command: [sleep, "9999"]}]}})");
  }
  bool HasBarePod() { return !fixtures::Applier(cluster_).At("/api/v1/namespaces/shop/pods/bare").is_null(); }

  static Experiment Parse(const std::string& probe, const std::string& faults, const std::string& more = "") {
    const auto parsed = Experiment::Parse(
        "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {namespace: shop, steadyState: "
        "[{name: p, " +
        probe + "}], faults: [" + faults + "], " + more + "}}");
    CHECK(parsed.ok()) << parsed.status().message();
    return *parsed;
  }
  Outcome Play(const std::string& probe, const std::string& faults, const std::string& more = "") {
    start_ = cluster_.env().Now();
    result_ = PlayExperiment(Parse(probe, faults, more), cluster_, {});
    said_ = result_.message;
    for (const reports::Step& step : result_.steps) said_ += "\n" + step.text;
    return result_.outcome;
  }
  std::string Errors(const std::string& expect = "self.all(each, each.value == 0.0)") const {
    return "prometheus: {url: 'http://" + server_->Address() + "', query: errors}, expect: '" + expect + "'";
  }

  const std::string web_ = "object: {apiVersion: apps/v1, kind: Deployment, name: web}";
  const std::string available_ = web_ + ", expect: self.status.availableReplicas >= 1";
  const std::string harmless_ = "{fault: kill, target: scheduler, for: 10s}";
  fixtures::SimCluster cluster_;
  std::unique_ptr<transport::HttpServer> server_;
  Duration scrape_interval_ = 1ms;
  std::function<std::string(Duration)> errors_;
  Time start_;
  ExperimentResult result_;
  std::string said_;
};

TEST_F(EvidenceTest, AStatusThatCountsDeletedPodsDoesNotPass) {
  EXPECT_EQ(Play(available_, "{fault: pause, target: controller-manager, for: 5s}, {fault: delete-pods, at: 1s}"),
            Outcome::kFail);
  EXPECT_THAT(result_.message, HasSubstr("fewer pods are ready than the status says"));
}

TEST_F(EvidenceTest, ADeletionLastsWhileItsPodIsStillReady) {
  Apply(R"({apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop}, spec: {minReadySeconds: 5,
      updateStrategy: {rollingUpdate: {partition: 1}}, selector: {matchLabels: {app: db}}, template: {
      metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: busybox, command: [sleep, "9999"],
      lifecycle: {preStop: {sleep: {seconds: 3}}}}]}}}})");
  const std::string db = "object: {apiVersion: apps/v1, kind: StatefulSet, name: db}";
  EXPECT_EQ(
      Play(db + ", expect: self.status.availableReplicas >= 1", "{fault: delete-pods, objects: {selector: app=db}}"),
      Outcome::kFail)
      << said_;
  EXPECT_EQ(Play(db, "{fault: restart-workload, " + db + "}"), Outcome::kInconclusive) << "its partition keeps the pod";
}

TEST_F(EvidenceTest, ADrainThatABudgetBlocksShowsNothing) {
  Apply(
      "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: "
      "{maxUnavailable: 0, selector: {}}}");
  EXPECT_EQ(Play(available_, "{fault: drain, count: all}"), Outcome::kInconclusive);
  EXPECT_THAT(said_, HasSubstr("a PodDisruptionBudget blocked the eviction of shop/web-"));
}

TEST_F(EvidenceTest, AChangeEndsEarlyWithItsObject) {
  EXPECT_EQ(Play("path: /version", "{fault: fail-pods, for: 20s}, {fault: delete-pods, at: 3s}"),
            Outcome::kInconclusive);
  EXPECT_THAT(result_.message, HasSubstr("was deleted or replaced before the end"));
}

TEST_F(EvidenceTest, FaultsThatWereNeverHeldShowNothing) {
  const auto result = PlayExperiment(Parse(available_, harmless_), cluster_, {.is_released = [] { return true; }});
  EXPECT_EQ(result.message, "the input ended before all faults had begun");
}

TEST_F(EvidenceTest, OnlyFaultsOfTheApiServerAndEtcdExcuseSilence) {
  const std::string pause = "{fault: pause, objects: {namespace: kube-system, selector: ";
  EXPECT_FALSE(Parse(available_, pause + "k8s-app=kube-proxy}}").DisruptsApiServer());
  EXPECT_TRUE(Parse(available_, pause + "component=etcd}}").DisruptsApiServer());
}

TEST_F(EvidenceTest, AllOfNoPodsIsNotASteadyState) {
  const std::string none =
      "object: {apiVersion: v1, kind: Pod, selector: app=typo}, expect: 'self.items.all(p, size(p) < 0)";
  EXPECT_EQ(Play(none + "'", harmless_), Outcome::kInconclusive);
  EXPECT_THAT(said_, HasSubstr("waiting for p: there is no Pod"));
  EXPECT_EQ(Play(none + " || self.items.size() == 0'", harmless_), Outcome::kPass) << said_;
}

TEST_F(EvidenceTest, AFilterThatMatchesNothingLeavesNoVerdict) {
  const auto running = [](const std::string& app) {
    return "object: {apiVersion: v1, kind: Pod}, expect: \"self.items.filter(p, p.metadata.labels.app == '" + app +
           "').all(p, p.status.phase == 'Running')\"";
  };
  EXPECT_EQ(Play(running("web"), harmless_), Outcome::kPass) << said_;
  EXPECT_EQ(Play(running("wbe"), "{fault: delete-pods, count: all}"), Outcome::kInconclusive) << said_;
  EXPECT_THAT(result_.message, HasSubstr("never had an element"));
}

TEST_F(EvidenceTest, ARelapseDuringTheSettlingTimeIsPartOfTheRecovery) {
  errors_ = [](Duration at) { return at > 13s && at < 20s ? "1" : "0"; };
  ASSERT_EQ(Play(Errors(), harmless_, "settle: 5s"), Outcome::kPass) << said_;
  EXPECT_GT(result_.recovery, 9s);
  EXPECT_EQ(Play(Errors(), harmless_, "settle: 5s, recoverWithin: 8s"), Outcome::kFail) << said_;
}

TEST_F(EvidenceTest, RecoveryWaitsForTheNextScrape) {
  scrape_interval_ = 1min;
  errors_ = [](Duration at) { return at > 1s ? "1" : "0"; };
  EXPECT_EQ(Play(Errors(), harmless_), Outcome::kFail) << said_;
}

TEST_F(EvidenceTest, AProbeWithoutDataDuringTheFaultsLeavesNoVerdict) {
  for (const char* answer : {"down", ""}) {
    errors_ = [answer](Duration at) { return at > 1s && at < 10s ? answer : "0"; };
    EXPECT_EQ(Play(Errors(), harmless_), Outcome::kInconclusive) << said_;
    EXPECT_THAT(result_.message, HasSubstr("p: could not be evaluated for "));
  }
}

TEST_F(EvidenceTest, APrometheusThatStaysDownIsNotAFailureOfTheWorkload) {
  errors_ = [](Duration at) { return at > 9s ? "down" : "0"; };
  EXPECT_EQ(Play(Errors(), harmless_), Outcome::kInconclusive) << said_;
}

TEST_F(EvidenceTest, NoFaultBeginsWhileAnAbortConditionCannotBeEvaluated) {
  errors_ = [](Duration) { return ""; };
  for (const std::string& brake :
       {Errors("self.exists(each, each.value > 1.0)"), web_ + ", expect: self.status.typo > 1",
        std::string("path: /typo, expect: self.errors > 1")}) {
    EXPECT_EQ(Play(available_, harmless_, "abortIf: [{name: brake, " + brake + "}]"), Outcome::kInconclusive);
    EXPECT_THAT(result_.message, HasSubstr("abortIf \"brake\" cannot be evaluated"));
    EXPECT_THAT(said_, ::testing::Not(HasSubstr("kill")));
  }
  EXPECT_EQ(Play(available_, harmless_, "abortIf: [{name: brake, " + Errors("self.size() > 0") + "}]"), Outcome::kPass)
      << said_;
}

TEST_F(EvidenceTest, AnAbortConditionThatFallsSilentEndsTheFaults) {
  errors_ = [](Duration at) { return at > 2s ? "down" : "1"; };
  EXPECT_EQ(Play(available_, harmless_, "abortIf: [{name: brake, " + Errors() + "}]"), Outcome::kInconclusive);
  EXPECT_THAT(said_, HasSubstr("kill scheduler-0"));
  EXPECT_LT(cluster_.env().Now() - start_, 10s);
}

TEST_F(EvidenceTest, OnlyAnOptionalFaultMayMissItsTarget) {
  const std::string miss = "{fault: delete-pods, objects: {selector: app=typo}, optional: ";
  EXPECT_EQ(Play(available_, miss + "false}, " + harmless_), Outcome::kInconclusive);
  EXPECT_EQ(Play(available_, miss + "true}, " + harmless_), Outcome::kPass) << said_;
  EXPECT_EQ(Play(available_, miss + "true}"), Outcome::kInconclusive) << "one fault must have an effect";
}

TEST_F(EvidenceTest, SaysWhyItsPodsDoNotStart) {
  Play("path: /typo", harmless_,
       "objects: [{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {containers: [{name: c, image: "
       "registry.invalid/missing}]}}]");
  EXPECT_THAT(result_.message, ::testing::ContainsRegex("pod own: (ErrImagePull|ImagePullBackOff)"));
}

TEST_F(EvidenceTest, OnlyForceEvictsAPodWithoutAnOwner) {
  AddBarePod();
  EXPECT_EQ(Play("path: /version", "{fault: drain, count: all}"), Outcome::kPass);
  EXPECT_THAT(said_, ::testing::ContainsRegex("evicted shop/web-.*skipped pods without an owner: shop/bare"));
  EXPECT_EQ(Play("path: /version", "{fault: taint, count: all}"), Outcome::kInconclusive);
  ASSERT_TRUE(HasBarePod());
  EXPECT_EQ(Play("path: /version", "{fault: drain, count: all, force: true}"), Outcome::kPass);
  EXPECT_FALSE(HasBarePod());
}

TEST_F(EvidenceTest, ThePlanListsWhatADrainEvicts) {
  AddBarePod();
  const auto notes = PlanExperiment(Parse(available_, "{fault: drain}"), cluster_)->at(0).notes;
  EXPECT_THAT(notes, ::testing::Contains(HasSubstr("evicts shop/web-")));
  EXPECT_THAT(notes.at(0), HasSubstr("skips shop/bare (no owner)"));
}

TEST_F(EvidenceTest, ThePlanRefusesATargetThatDoesNotExist) {
  for (const char* fault :
       {"{fault: delete-pods, objects: {selector: app=typo}}", "{fault: cordon, objects: {names: [node-3]}}",
        "{fault: drain, objects: {hosting: {selector: app=typo}}}",
        "{fault: restart-workload, object: {apiVersion: apps/v1, kind: Deployment, name: typo}}"}) {
    const Experiment experiment = Parse(available_, fault);
    EXPECT_EQ(CheckObjectFault(experiment.faults[0], experiment, cluster_).code(), Code::kNotFound) << fault;
  }
}

TEST_F(EvidenceTest, HostingChoosesTheNodeOfThePods) {
  for (int round = 0; round < 2; ++round) {  // the pod moves to the other node each time
    EXPECT_EQ(Play(available_ + ", mayFailFor: 10s", "{fault: drain, objects: {hosting: {selector: app=web}}}"),
              Outcome::kPass)
        << said_;
  }
}

TEST_F(EvidenceTest, ADrainCountsAPodThatAnEarlierFaultHasReplaced) {
  const std::string host =
      fixtures::Applier(cluster_).At("/api/v1/namespaces/shop/pods")["items"][0]["spec"]["nodeName"].str();
  const std::string other = host == "node-1" ? "node-2" : "node-1";
  EXPECT_EQ(
      Play(available_ + ", mayFailFor: 20s", "{fault: cordon, objects: {names: [" + other +
                                                 "]}, for: 8s}, {fault: delete-pods, at: 1s}, "
                                                 "{fault: drain, objects: {hosting: {selector: app=web}}, at: 10s}"),
      Outcome::kPass)
      << said_;
}

TEST_F(EvidenceTest, AProbeThatHangsThroughoutTheFaultsGivesNoVerdict) {
  const std::string pause = "{fault: pause, target: apiserver, for: 2500ms}";
  EXPECT_EQ(Play("path: /readyz", pause), Outcome::kInconclusive) << said_;
  EXPECT_EQ(Play("path: /readyz", pause + ", {fault: cordon, at: 4s, for: 2s}"), Outcome::kPass) << said_;
  EXPECT_THAT(result_.claim.limits, ::testing::Contains(HasSubstr(": one result took 2.")));
}

TEST_F(EvidenceTest, AFaultNamesTheTargetsThatItDidNotFind) {
  EXPECT_EQ(Play(available_, "{fault: cordon, objects: {names: [node-1, typo]}, count: 2, for: 2s}"), Outcome::kPass)
      << said_;
  EXPECT_THAT(result_.claim.limits, ::testing::Contains(HasSubstr("hit only 1 of the 2 targets")));
}

TEST_F(EvidenceTest, ShortFailuresAddUp) {
  errors_ = [](Duration at) { return at > 1s && at < 10s && at % 1s < 500ms ? "1" : "0"; };
  EXPECT_EQ(Play(Errors() + ", mayFailFor: 2s", harmless_), Outcome::kFail);
  EXPECT_THAT(result_.message, HasSubstr("for more than 2s in total"));
  EXPECT_EQ(Play(Errors() + ", mayFailFor: 6s", harmless_), Outcome::kPass) << said_;
}

TEST_F(EvidenceTest, EachFaultMayCauseAnOutageOfItsOwn) {
  errors_ = [](Duration at) { return at > 2s && at < 8s && at % 2s < 1500ms ? "1" : "0"; };
  const std::string probe = Errors() + ", mayFailFor: 2s";
  EXPECT_EQ(Play(probe, harmless_), Outcome::kFail);
  EXPECT_EQ(Play(probe, harmless_ + ", {fault: cordon, at: 3s, for: 7s}, {fault: defrag, at: 5s}"), Outcome::kPass)
      << said_;
}

TEST_F(EvidenceTest, ALongCalmRenewsTheAllowance) {
  errors_ = [](Duration at) { return at > 1s && at < 50s && at % 15s < 1500ms ? "1" : "0"; };
  EXPECT_EQ(Play(Errors() + ", mayFailFor: 2s", "{fault: kill, target: scheduler, for: 1m}"), Outcome::kPass) << said_;
}

TEST_F(EvidenceTest, AFaultOfAllPodsNamesThoseThatStartedLater) {
  EXPECT_EQ(Play(available_,
                 "{fault: cpu, objects: {selector: app=web}, count: all, for: 20s}, "
                 "{fault: change-object, at: 1s, for: 15s, " +
                     web_ + ", patch: {spec: {replicas: 2}}}"),
            Outcome::kPass)
      << said_;
  EXPECT_THAT(result_.claim.limits, ::testing::Contains(HasSubstr("spared matching pods that started later")));
}

TEST_F(EvidenceTest, ARestartLastsUntilTheRolloutIsComplete) {
  const std::string restart = "{fault: restart-workload, " + web_ + "}";
  const auto pod = [this] { return fixtures::Applier(cluster_).At("/api/v1/namespaces/shop/pods")["items"]; };
  const api::Value before = pod();
  EXPECT_EQ(Play(available_, "{fault: kill, target: scheduler, for: 3s}, " + restart, "settle: 3s"), Outcome::kPass)
      << said_;
  ASSERT_EQ(pod().size(), 1U);
  EXPECT_NE(pod()[0]["metadata"]["uid"], before[0]["metadata"]["uid"]);
  for (const std::string node : {"node-1", "node-2"})
    Apply("{apiVersion: v1, kind: Node, metadata: {name: " + node + "}, spec: {unschedulable: true}}");
  EXPECT_EQ(Play(available_, restart), Outcome::kFail);
  EXPECT_THAT(result_.message, HasSubstr("2 node(s) were unschedulable"));
  // Another fault may be what blocks it.
  EXPECT_EQ(Play(available_, harmless_ + ", " + restart), Outcome::kInconclusive);
  EXPECT_THAT(result_.message, HasSubstr("the rollout was not complete"));
}

}  // namespace
}  // namespace kp::chaos
