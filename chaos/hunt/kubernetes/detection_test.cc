// Each trial is sound on the bundled control plane, and shows one symptom under a mutant.
#include <gtest/gtest.h>

#include "chaos/hunt/kubernetes/rounds.h"
#include "chaos/hunt/kubernetes/rules.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"

namespace kp::hunt {
namespace {

constexpr char kService[] = R"({manifest: {apiVersion: v1, kind: Service, metadata: {name: web},
    spec: {selector: {app: web}, ports: [{port: 80}]}}})";
constexpr char kConfigMap[] =
    "{manifest: {apiVersion: v1, kind: ConfigMap, metadata: {name: web, labels: {app: web}}}}";
constexpr char kNamespace[] = "{manifest: {apiVersion: v1, kind: Namespace, metadata: {name: hunt-namespace}}}";

std::string InNeighbour(std::string object) {
  ReplaceIn(object, "{name: web", "{namespace: hunt-namespace-neighbour, name: web");
  return object;
}

std::vector<std::string> SignaturesUnder(const std::string& mutant, const std::string& text) {
  const Result<Trial> trial = ParseTrial(*api::ParseYaml(text));
  CHECK(trial.ok()) << trial.status().message();
  SetActiveMutant(mutant);
  const Result<RoundResult> result = Rounds({}).Play({*trial}, {20s, [](const Symptom&) { return true; }, true});
  SetActiveMutant("");
  CHECK(result.ok()) << result.status().message();
  std::vector<std::string> signatures;
  for (const Symptom& symptom : result->outcomes[0].symptoms) {
    EXPECT_FALSE(IsUnknownRule(symptom.signature)) << symptom.signature;
    EXPECT_EQ(MissingSubject(symptom.signature, result->outcomes[0].seen), "") << symptom.signature;
    signatures.push_back(symptom.signature);
  }
  return signatures;
}

void ExpectDetection(const std::string& mutant, const std::string& signature, const std::string& objects,
                     const std::string& rest) {
  const std::string text = "{objects: [" + objects + "], " + rest + "}";
  EXPECT_EQ(SignaturesUnder("", text), std::vector<std::string>());
  const std::vector<std::string> signatures = SignaturesUnder(mutant, text);
  EXPECT_EQ(signatures.empty() ? "" : signatures.front(), signature);
}

TEST(Detection, ARestartShowsWorkThatAControllerHasOverlooked) {
  ExpectDetection("endpointslice-trusts-others", "resync/EndpointSlice creation", kService,
                  "resync: true, steps: [{verb: create}, {verb: disturb, body: Deleted}]");
}

TEST(Detection, ATeardownShowsANamespaceThatIsNeverEmptied) {
  ExpectDetection("namespace-is-never-swept", "converges/Namespace deletion",
                  kConfigMap + std::string(", ") + kNamespace,
                  "steps: [{verb: create}, {verb: create, target: 1}, {verb: delete, target: 1}]");
}

TEST(Detection, ASecondNamespaceShowsAControllerThatReachesIntoIt) {
  const std::string pod = "{nodeSelector: {hunt: hunt-namespace}, containers: [{name: main, image: main}]}";
  const std::string stray =
      "{manifest: {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: " + pod + "}}";
  const std::string set =
      R"({manifest: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 1,
      selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: )" +
      pod + "}}}}";
  ExpectDetection("workload-adopts-across-namespaces", "converges/ReplicaSet pods", InNeighbour(stray) + ", " + set,
                  "steps: [{verb: create}, {verb: create, target: 1}]");
}

std::string Workload(const std::string& kind, const std::string& spec, const std::string& pod = "") {
  return "{manifest: {apiVersion: apps/v1, kind: " + kind + ", metadata: {name: web}, spec: {" + spec +
         ", selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {" + pod +
         "nodeSelector: {hunt: hunt-namespace}, containers: [{name: main, image: main}]}}}}}";
}

constexpr char kZone[] = "topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}";

TEST(Detection, PodsMustAvoidEachOthersZones) {
  for (const std::string namespaces : {"", ", namespaceSelector: {}", ", namespaces: [hunt-namespace]"}) {
    const std::string pod = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{" +
                            (kZone + namespaces) + "}]}}, ";
    ExpectDetection("scheduler-ignores-anti-affinity", "invariant/anti-affinity",
                    Workload("StatefulSet", "replicas: 1") + ", " + Workload("ReplicaSet", "replicas: 3", pod),
                    "nodes: 3, steps: [{verb: create}, {verb: create, target: 1}]");
  }
}

TEST(Detection, ARolloutMustKeepTheSurgeOfItsCurrentSize) {
  ExpectDetection("deployment-ignores-max-surge", "invariant/surge of Deployment",
                  Workload("Deployment", "replicas: 8"),
                  R"(steps: [{verb: create}, {verb: patch, body: {spec: {replicas: 4}}},
                      {verb: patch, body: {spec: {template: {metadata: {labels: {a: b}}}}}}])");
}

TEST(Detection, AConditionKeepsItsTimeUnlessItsStatusChanges) {
  ExpectDetection("scheduler-resets-the-transition-time", "invariant/condition times of Pod",
                  Workload("ReplicaSet", "replicas: 1"),
                  R"(pause: 6s, steps: [{verb: patch-node, body: {spec: {taints: [{key: a, effect: NoSchedule}]}}},
                      {verb: create}, {verb: patch-node, body: {spec: {taints: null, unschedulable: true}}}])");
}

TEST(Detection, AWriteOfAnObjectLeavesItsStatusAlone) {
  ExpectDetection("schema-main-write-changes-status", "round-trip/ReplicaSet in v1 changed status.availableReplicas",
                  Workload("ReplicaSet", "replicas: 1"), "pause: 2s, steps: [{verb: create}, {verb: write-back}]");
}

TEST(Detection, KubernetesIsNotBlamedForTheWritesOfTheTrial) {
  const auto owner = [](const std::string& kind, int index) {
    return "ownerReferences: [{apiVersion: apps/v1, kind: " + kind + ", name: web, controller: true, uid: uid-of-" +
           std::to_string(index) + "}]";
  };
  const auto with_pod = [&](const std::string& kind) {
    return Workload(kind, "replicas: 1") + ", {manifest: {apiVersion: v1, kind: Pod, metadata: {name: web-5, " +
           "labels: {app: web}, " + owner(kind, 0) + "}, spec: {containers: [{name: main, image: main}]}}}";
  };
  const std::string both = "{verb: create}, {verb: create, target: 1}";
  const std::string three = Workload("ReplicaSet", "replicas: 3");
  const std::vector<std::pair<std::string, std::string>> trials = {
      {with_pod("ReplicaSet"), both},
      {with_pod("StatefulSet"), both},
      {three, "{verb: create}, {verb: patch-node, body: {status: {allocatable: {pods: '2'}}}}"},
      {three, "{verb: create}, {verb: patch, body: {status: {observedGeneration: 7}}}, {verb: delete}"},
      {Workload("DaemonSet", "minReadySeconds: 0") + ", " + Workload("StatefulSet", "replicas: 0") + ", " + kConfigMap,
       both + ", {verb: create, target: 2}, {verb: patch, target: 2, body: {metadata: {" + owner("DaemonSet", 0) +
           "}}}, {verb: patch, target: 2, body: {metadata: {" + owner("StatefulSet", 1) + "}}}"}};
  for (const auto& [objects, steps] : trials)
    EXPECT_EQ(SignaturesUnder("", "{objects: [" + objects + "], steps: [" + steps + "]}"), std::vector<std::string>())
        << steps;
}

TEST(Detection, AClaimThatHasItsAttributesClassFromItsVolumeCanBeDeleted) {
  EXPECT_EQ(SignaturesUnder("", R"({objects: [
      {manifest: {apiVersion: v1, kind: PersistentVolume, metadata: {name: hunt-namespace, labels: {hunt: hunt-namespace}},
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: a.test, volumeHandle: a},
               volumeAttributesClassName: fast, claimRef: {name: web, namespace: hunt-namespace}}}},
      {manifest: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: web},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: hunt-namespace}}}],
      steps: [{verb: create}, {verb: create, target: 1}, {verb: delete, target: 1}]})"),
            std::vector<std::string>());
}

TEST(Detection, ADeviceWithoutAnAmountCanBeWrittenBack) {
  EXPECT_EQ(SignaturesUnder("", R"({objects: [{manifest: {apiVersion: resource.k8s.io/v1, kind: ResourceSlice,
      metadata: {name: hunt-namespace, labels: {hunt: hunt-namespace}}, spec: {driver: a.test, nodeName: hunt-namespace,
      pool: {name: a, resourceSliceCount: 1}, devices: [{name: a, capacity: {memory: {}}}]}}}],
      steps: [{verb: create}, {verb: write-back}]})"),
            std::vector<std::string>());
}

}  // namespace
}  // namespace kp::hunt
