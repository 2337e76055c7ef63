#include "reference/apiserver/kinds/core/pod/pod_warnings.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using Texts = std::vector<std::string>;

Texts WarningsOf(const std::string& spec) {
  return WarnOfPod(FromYaml("metadata: {name: a}").With("spec", FromYaml("{" + spec + "}")), api::Value());
}

TEST(PodWarnings, APortIsDefinedOnce) {
  const auto judge = [](const std::string& first, const std::string& second) {
    const Texts texts = WarningsOf("containers: [{ports: [{containerPort: 80, protocol: TCP, " + first +
                                   "}]}, {ports: [{containerPort: 80, " + second + "}]}]");
    EXPECT_LE(texts.size(), 1U) << first << second;
    return texts.empty() ? "" : texts[0];
  };
  const std::string at = "spec.containers[1].ports[0]: ";
  const std::string with = " port definition with spec.containers[0].ports[0]";
  EXPECT_EQ(judge("", "protocol: UDP"), "");
  EXPECT_EQ(judge("", "protocol: TCP"), at + "duplicate" + with);
  EXPECT_EQ(judge("", "protocol: TCP, hostPort: 80"), at + "overlapping" + with);
  EXPECT_EQ(judge("hostPort: 80", "protocol: TCP"), at + "overlapping" + with);
  EXPECT_EQ(judge("hostPort: 80", "protocol: TCP, hostPort: 81"), "");
  EXPECT_EQ(judge("hostPort: 80", "protocol: TCP, hostPort: 80, hostIP: 1.1.1.1"), at + "dangerously ambiguous" + with);
  EXPECT_EQ(judge("hostPort: 80, hostIP: 1.1.1.1", "protocol: TCP, hostPort: 80"), at + "dangerously ambiguous" + with);
  EXPECT_EQ(judge("hostPort: 80", "protocol: TCP, hostPort: 81, hostIP: 1.1.1.1"), "");
  EXPECT_EQ(judge("hostPort: 80, hostIP: 1.1.1.2", "protocol: TCP, hostPort: 80, hostIP: 1.1.1.1"), "");
}

TEST(PodWarnings, APortsNameAndAddressMeanSomething) {
  EXPECT_EQ(
      WarningsOf("containers: [{ports: [{containerPort: 1, name: a}]}, {ports: [{containerPort: 2, name: a}, "
                 "{containerPort: 3, name: b}]}]"),
      Texts{"spec.containers[1].ports[0]: duplicate port name \"a\" with spec.containers[0].ports[0], services and "
            "probes that select ports by name will use spec.containers[0].ports[0]"});
  EXPECT_EQ(WarningsOf("containers: [{ports: [{containerPort: 1, hostIP: 1.1.1.1, protocol: TCP, name: a}]}]"),
            Texts{"spec.containers[0].ports[0]: hostIP set without hostPort: {Name:a HostPort:0 ContainerPort:1 "
                  "Protocol:TCP HostIP:1.1.1.1}"});
  EXPECT_EQ(WarningsOf("containers: [{ports: [{containerPort: 1, hostIP: 1.1.1.1, hostPort: 1}]}]"), Texts{});
}

TEST(PodWarnings, FilesOfAVolumeHaveRoom) {
  const std::string volume = "volume \"v\" ";
  EXPECT_EQ(WarningsOf("volumes: [{name: v, secret: {secretName: s, items: [{path: a/b}, {path: a/}, {path: ab}]}}]"),
            Texts{volume + R"((Secret "s"): overlapping paths: "a" with "a/b")"});
  EXPECT_EQ(WarningsOf("volumes: [{name: v, downwardAPI: {items: [{path: a}, {path: a}]}}]"),
            Texts{volume + R"((DownwardAPI): overlapping paths: "a" with "a")"});
  EXPECT_EQ(WarningsOf("volumes: [{name: v, configMap: {name: m, items: [{key: a}, {key: b}]}}]"), Texts{});
  const std::string overlapping = volume + "(Projected): overlapping paths: ";
  EXPECT_EQ(WarningsOf("volumes: [{name: v, projected: {sources: [{configMap: {name: m, items: [{path: a}]}}, "
                       "{secret: {name: s, items: [{path: a/b}]}}, {downwardAPI: {items: [{path: a/c}]}}, "
                       "{serviceAccountToken: {path: t}}, {clusterTrustBundle: {name: b, path: t}}, "
                       "{clusterTrustBundle: {signerName: g, path: t/u}}, {}]}}]"),
            (Texts{volume + "(Projected) has no sources provided",
                   overlapping + R"("a/b" (Secret "s") with "a" (ConfigMap "m"))",
                   overlapping + R"("a/c" (DownwardAPI) with "a" (ConfigMap "m"))",
                   overlapping + R"("t" (ClusterTrustBundle "b") with "t" (ServiceAccountToken))",
                   overlapping + R"("t/u" (ClusterTrustBundle "g") with "t" (ServiceAccountToken))",
                   overlapping + R"("t/u" (ClusterTrustBundle "g") with "t" (ClusterTrustBundle "b"))"}));
}

TEST(PodWarnings, AVolumeMayNameStorageThatIsOutOfUse) {
  EXPECT_EQ(WarningsOf("volumes: [{name: a, emptyDir: {}}, {name: b, storageos: {}}, {name: c, flocker: {}}]"),
            (Texts{"spec.volumes[1].storageOS: deprecated in v1.22, non-functional in v1.25+",
                   "spec.volumes[2].flocker: deprecated in v1.22, non-functional in v1.25+"}));
}

TEST(PodWarnings, AVariableHidesTheOneBefore) {
  const auto count = [](const std::string& second) {
    return WarningsOf("containers: [{env: [{name: A, value: a}, {name: A, " + second + "}]}]").size();
  };
  EXPECT_EQ(count("value: $(A)b"), 0U) << "it extends it";
  EXPECT_EQ(count("value: b"), 1U);
  EXPECT_EQ(count("value: $(A)"), 1U);
  EXPECT_EQ(count("value: $(A)b, valueFrom: {}"), 1U);
}

TEST(PodWarnings, BytesAreWhole) {
  EXPECT_EQ(
      WarningsOf("containers: [{resources: {limits: {cpu: 500m}, requests: {memory: 1m, ephemeral-storage: 500m}}}]"),
      (Texts{"spec.containers[0].resources.requests[memory]: fractional byte value \"1m\" is invalid, must be an "
             "integer",
             "spec.containers[0].resources.requests[ephemeral-storage]: fractional byte value \"500m\" is invalid, "
             "must be an integer"}));
}

TEST(PodWarnings, ANodeMayBePreferredForWhatNoneHas) {
  const std::string odd = "{matchExpressions: [{key: a, operator: In, values: [b c]}]}";
  const Texts texts = WarningsOf(
      "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{preference: " + odd + "}]}}");
  ASSERT_EQ(texts.size(), 1U);
  EXPECT_TRUE(
      texts[0].starts_with("spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0]."
                           "preference.matchExpressions[0].values[0]: b c is invalid, "))
      << texts[0];
  EXPECT_EQ(
      WarningsOf("affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" +
                 odd + "]}}}"),
      Texts{})
      << "that is an error";
}

TEST(PodWarnings, PodsNearWhichItShouldRunAreSelected) {
  for (const std::string side : {"podAffinity", "podAntiAffinity"}) {
    const std::string rule =
        "affinity: {" + side + ": {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {";
    EXPECT_EQ(WarningsOf(rule + "topologyKey: a}}]}}").size(), 1U) << side;
    EXPECT_EQ(WarningsOf(rule + "topologyKey: a, labelSelector: {}}}]}}").size(), 0U) << side;
  }
  EXPECT_EQ(WarningsOf("terminationGracePeriodSeconds: 0"), Texts{});
}

TEST(PodWarnings, ANewWorkloadIsLookedAt) {
  const api::Value workload =
      FromYaml("{metadata: {name: w}, spec: {template: {spec: {terminationGracePeriodSeconds: -1}}}}");
  EXPECT_EQ(WarnOfTemplate(workload, api::Value()).size(), 1U);
}

}  // namespace
}  // namespace kp::apiserver
