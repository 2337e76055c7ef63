#include "chaos/experiments/runner/forecast/harm_forecast.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/forecast/endangered_pods.h"
#include "chaos/experiments/runner/forecast/patch_effects.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Value;
using testing::HasSubstr;

Value Yaml(const std::string& text) { return *api::ParseYaml(text); }

TEST(PatchEffects, AreUnknownUnlessEachFieldIsListed) {
  using enum PatchEffect;
  const std::tuple<std::string, std::string, PatchEffect> rows[] = {
      {"v1, kind: Service", "spec: {selector: {app: nobody}}", kReversible},
      {"v1, kind: Service", "spec: {selector: {app: nobody}, type: ClusterIP}", kUnknown},
      {"v1, kind: Service", "metadata: {annotations: {a: b}}", kUnknown},
      {"v1, kind: Service", "spec: null", kUnknown},
      {"v1, kind: Service", "spec: {selectors: {app: nobody}}", kUnknown},
      {"example.com/v1, kind: Service", "spec: {selector: {app: nobody}}", kUnknown},
      {"v1, kind: Secret", "stringData: {a: b}", kReversible},
      {"v1, kind: Secret", "immutable: true", kUnknown},
      {"autoscaling/v2, kind: HorizontalPodAutoscaler", "spec: {maxReplicas: 1}", kUnknown},
      {"apps/v1, kind: Deployment", "spec: {paused: true}", kReversible},
      {"apps/v1, kind: Deployment", "spec: {paused: false}", kReplacesPods},
      {"apps/v1, kind: Deployment", "spec: {revisionHistoryLimit: 0}", kUnknown},
      {"apps/v1, kind: Deployment", "spec: {minReadySeconds: 1, replicas: 1}", kScales},
      {"apps/v1, kind: Deployment", "spec: {template: {spec: {nodeSelector: {a: b}}}}", kReplacesPods},
      {"apps/v1, kind: Deployment", "spec: {template: {spec: {containers: []}}}", kChangesProgram},
      {"apps/v1, kind: StatefulSet", "spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}", kUnknown}};
  for (const auto& [type, patch, effect] : rows) {
    ObjectFault fault;
    fault.object = Yaml("{apiVersion: " + type + "}");
    fault.patch = Yaml(patch);
    EXPECT_EQ(ForeseePatch(fault).effect, effect) << type << " " << patch;
  }
}

TEST(NodeOutage, EvictsAPodOnceItsShortestTolerationHasRunOut) {
  const auto with = [](const std::string& tolerations) { return Yaml("spec: {tolerations: [" + tolerations + "]}"); };
  EXPECT_TRUE(IsEvictedAfter(1s, with("")));
  EXPECT_FALSE(IsEvictedAfter(24h, with("{operator: Exists}")));
  EXPECT_FALSE(IsEvictedAfter(299s, with("{operator: Exists, tolerationSeconds: 300}")));
  EXPECT_TRUE(IsEvictedAfter(300s, with("{operator: Exists, tolerationSeconds: 300}")));
  EXPECT_TRUE(IsEvictedAfter(1s, with("{operator: Exists, key: node.kubernetes.io/unreachable}")));
}

class HarmForecast : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady()); }

  // `container` and `pod` are further fields, each followed by a comma.
  void Deploy(const std::string& kind, const std::string& container, const std::string& pod = "") {
    const Value workload =
        Yaml("{apiVersion: apps/v1, kind: " + kind +
             ", metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {"
             "metadata: {labels: {app: db}}, spec: {" +
             pod + " containers: [{" + container + " name: db, image: busybox, command: [sleep, '9999']}]}}}}");
    ASSERT_TRUE(fixtures::Applier(cluster_).Apply(workload).ok());
    ASSERT_TRUE(PollCluster(cluster_, 1min, [this] {
      const auto pods = FetchList(cluster_, client::kPods, "default");
      return pods.ok() && !pods->empty() && api::PodView(pods->front()).IsReady();
    }));
  }

  void DeployWithData(const std::string& empty_dir = "{}") {
    Deploy("Deployment", "volumeMounts: [{name: v, mountPath: /data}],",
           "volumes: [{name: v, emptyDir: " + empty_dir + "}],");
  }

  // Of the first fault.
  std::string LossOf(const std::string& faults) {
    const auto experiment = Experiment::Parse(
        "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: a, path: "
        "/readyz}], faults: [" +
        faults + "]}}");
    CHECK(experiment.ok()) << experiment.status().message();
    const Result<Harm> harm = ForeseeHarm(experiment->faults.front(), *experiment, cluster_);
    CHECK(harm.ok()) << harm.status().message();
    return harm->loss;
  }

  fixtures::SimCluster cluster_{{.seed = 1, .members = 1, .nodes = 1}};
};

TEST_F(HarmForecast, ANodeThatIsLostForFiveMinutesLosesTheDataOfItsPods) {
  DeployWithData();
  const std::string lost = "{fault: partition, objects: {kind: Node}, ";
  EXPECT_EQ(LossOf(lost + "for: 70s}"), "");
  EXPECT_THAT(LossOf(lost + "for: 5m}"), HasSubstr("v (/data), because a node that is lost for 5m"));
  EXPECT_THAT(LossOf(lost + "for: 3m}, " + lost + "at: 3m, for: 3m}"), HasSubstr("lost for 6m"));
  EXPECT_EQ(LossOf(lost + "for: 3m}, " + lost + "for: 3m}"), "");
}

TEST_F(HarmForecast, ANodeWithoutDataMayBeLostForLong) {
  Deploy("Deployment", "");
  EXPECT_EQ(LossOf("{fault: partition, objects: {kind: Node}, for: 1h}"), "");
}

TEST_F(HarmForecast, AnExhaustedResourceEvictsPodsWithData) {
  DeployWithData("{sizeLimit: 1Mi}");
  EXPECT_THAT(LossOf("{fault: memory, size: 1Gi, objects: {kind: Node}, for: 1s}"),
              HasSubstr("runs out of a resource"));
  EXPECT_THAT(LossOf("{fault: full-disk, folder: /data, size: 2Mi, objects: {selector: app=db}, for: 1s}"),
              HasSubstr("limit of storage"));
  EXPECT_EQ(LossOf("{fault: kill, objects: {selector: app=db}, for: 1s}"), "") << "an emptyDir outlasts its container";
}

TEST_F(HarmForecast, ADrainForPodsThatDoNotRunYetMayHitAnyNode) {
  DeployWithData();
  EXPECT_THAT(LossOf("{fault: drain, objects: {hosting: {selector: app=web}}, for: 1s}"), HasSubstr("default/db-"));
}

TEST_F(HarmForecast, AStatefulSetWithoutAClaimLosesItsFilesWithAContainer) {
  Deploy("StatefulSet", "");
  for (const std::string fault : {"delete-pods", "kill, for: 1s", "fail-pods, for: 1s"})
    EXPECT_THAT(LossOf("{objects: {selector: app=db}, fault: " + fault + "}"), HasSubstr("own files")) << fault;
  EXPECT_EQ(LossOf("{fault: partition, objects: {selector: app=db}, for: 1s}"), "");
}

TEST_F(HarmForecast, NothingRestoresATornOrTamperedWrite) {
  EXPECT_THAT(LossOf("{fault: torn-write, folder: /data, objects: {selector: app=db}, for: 1s}"),
              HasSubstr("nothing restores"));
  EXPECT_THAT(LossOf("{fault: tampered-write, resource: pods, patch: {a: b}, for: 1s}"), HasSubstr("nothing reverts"));
}

}  // namespace
}  // namespace kp::chaos
