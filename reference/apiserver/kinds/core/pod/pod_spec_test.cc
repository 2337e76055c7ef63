#include "reference/apiserver/kinds/core/pod/pod_spec.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/api/policy/qos_class.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"

namespace kp::apiserver {
namespace {

using api::Value;

Value Json(std::string_view text) {
  const Result<Value> value = api::ParseJson(text);
  EXPECT_TRUE(value.ok()) << text;
  return value.ok() ? *value : Value();
}

// "FIELD REASON", one a line.
std::string Broken(std::string_view spec) {
  std::string text;
  for (const api::FieldCause& cause : CheckPodSpec(Json(spec), "spec")) {
    text += cause.field + " " + cause.reason.substr(std::string_view("FieldValue").size()) + "\n";
  }
  return text;
}

TEST(PodSpec, ComplainsOfFieldsThatAreNotServedEverywhere) {
  const struct {
    std::string_view spec;
    std::string_view complaint;
  } cases[] = {
      {R"({"containers": [{"name": "c", "image": "b", "lifecycle": {"stopSignal": "SIGTERM"}}]})",
       "spec.containers[0].lifecycle.stopSignal Forbidden\n"},
      {R"({"os": {"name": "linux"}, "containers": [{"name": "c", "image": "b", "lifecycle": {"stopSignal": "A"}}]})",
       "spec.containers[0].lifecycle.stopSignal NotSupported\n"},
      {R"({"os": {"name": "linux"}, "containers": [{"name": "c", "image": "b", "lifecycle": {
            "stopSignal": "SIGRTMIN+15"}}]})",
       ""},
      {R"({"schedulingGroup": {}})", "spec.schedulingGroup.podGroupName Invalid\n"},
      {R"({"schedulingGroup": {"podGroupName": "a"}})", ""},
      {R"({"schedulingGroup": {"podGroupName": "a"}, "evictionResponders": [{"name": "a.b/c", "priority": 1}]})",
       "spec.schedulingGroup Forbidden\n"},
      {R"({"evictionResponders": [{"name": "a", "priority": 1}]})", "spec.evictionResponders[0].name Invalid\n"},
      {R"({"volumes": [{"name": "v", "image": {"reference": "a"}}], "containers": [{"name": "c", "image": "b",
            "volumeMounts": [{"name": "v", "mountPath": "/a", "bindMountOptions": ["noexec"]}]}]})",
       "spec.containers[0].volumeMounts[0].bindMountOptions Invalid\n"},
      {R"({"volumes": [{"name": "v", "projected": {"sources": [{"podCertificate": {"signerName": "a.b/c",
            "keyType": "ED25519", "keyPath": "a", "certificateChainPath": "a"}}]}}]})",
       "spec.volumes[0].projected Invalid\n"},
      {R"({"volumes": [{"name": "v", "projected": {"sources": [{"podCertificate": {"signerName": "a.b/c",
            "keyType": "DSA", "maxExpirationSeconds": 60}}]}}]})",
       "spec.volumes[0].projected.sources[0].podCertificate.keyType NotSupported\n"
       "spec.volumes[0].projected.sources[0].podCertificate.maxExpirationSeconds Invalid\n"
       "spec.volumes[0].projected.sources[0].podCertificate Required\n"},
      {R"({"volumes": [{"name": "v", "projected": {"sources": [{"clusterTrustBundle": {"path": "a"}}]}}]})",
       "spec.volumes[0].projected.sources[0].clusterTrustBundle Required\n"},
      {R"({"initContainers": [{"name": "c", "image": "b", "resizePolicy": [
            {"resourceName": "cpu", "restartPolicy": "RestartContainer"}]}]})",
       "spec.initContainers[0].resizePolicy[0].restartPolicy Invalid\n"},
  };
  for (const auto& [spec, complaint] : cases) EXPECT_EQ(Broken(spec), complaint) << spec;
}

TEST(PodSpec, EphemeralContainersKeepWithinTheirBounds) {
  EXPECT_EQ(Broken(R"({"containers": [{"name": "c", "image": "b"}], "ephemeralContainers": [
                        {"name": "e", "image": "b", "targetContainerName": "c", "resources": {}}]})"),
            "");
  EXPECT_EQ(Broken(R"({"ephemeralContainers": [{"name": "e", "image": "b", "restartPolicy": "Always"}]})"),
            "spec.ephemeralContainers[0].restartPolicy Forbidden\n");
}

TEST(PodSpec, OfAWorkloadIsFoundBelowItsTemplate) {
  const Value workload = Json(R"({"spec": {"selector": {"matchLabels": {"a": "b"}}, "template": {
      "metadata": {"labels": {"a": "b"}}, "spec": {"activeDeadlineSeconds": 1, "restartPolicy": "Always",
      "containers": [{"name": "c", "image": ""}]}}}})");
  std::vector<std::string> fields;
  for (const api::FieldCause& cause : CheckWorkload(workload, "deployment", "ReplicaSet"))
    fields.push_back(cause.field);
  EXPECT_EQ(fields, (std::vector<std::string>{"spec.template.spec.containers[0].image",
                                              "spec.template.spec.activeDeadlineSeconds"}));
}

TEST(PodSpec, DefaultsOfAPodAreNotAllThoseOfATemplate) {
  const Value spec = Json(R"({"hostNetwork": true, "serviceAccount": "a", "volumes": [{"name": "v"}],
                              "containers": [{"name": "c", "image": "b", "ports": [{"containerPort": 80}]}]})");
  const Value of_template = DefaultPodSpec(spec);
  EXPECT_EQ(of_template["serviceAccountName"], Value("a"));
  EXPECT_EQ(of_template["volumes"], Json(R"([{"name": "v", "emptyDir": {}}])"));
  EXPECT_EQ(of_template["containers"][0]["imagePullPolicy"], Value("Always"));
  EXPECT_FALSE(of_template.Has("enableServiceLinks"));
  const Value of_pod = DefaultOfPodOnly(of_template);
  EXPECT_EQ(of_pod["enableServiceLinks"], Value(true));
  EXPECT_EQ(of_pod["containers"][0]["ports"][0]["hostPort"], Value(80));
}

TEST(PodSpec, ResourcesOfThePodDecideItsClassOfService) {
  const Value spec = WithPodLevelDefaults(Json(R"({"resources": {"limits": {"cpu": "1", "memory": "1Gi"}},
      "containers": [{"name": "c", "resources": {"requests": {"cpu": "100m"}}}]})"),
                                          37);
  EXPECT_EQ(spec["resources"]["requests"], Json(R"({"cpu": "100m", "memory": "1Gi"})"));
  EXPECT_EQ(api::QosClassOf(spec), "Burstable");
}

TEST(PodWarnings, NameThePlaceInAPodAndInATemplate) {
  const Value spec = Json(R"({"nodeSelector": {"beta.kubernetes.io/os": "linux"}, "containers": [
      {"name": "c", "image": "b", "resources": {"limits": {"memory": "128m"}}, "ports": [
          {"containerPort": 1, "protocol": "TCP", "name": "a"}, {"containerPort": 1, "protocol": "TCP"}]}],
      "volumes": [{"name": "v", "configMap": {"name": "m", "items": [{"path": "a"}, {"path": "a/b"}]}}]})");
  const std::vector<std::string> expected = {
      R"(spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead)",
      R"(volume "v" (ConfigMap "m"): overlapping paths: "a/b" with "a")",
      R"(spec.containers[0].resources.limits[memory]: fractional byte value "128m" is invalid, must be an integer)",
      "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]"};
  const Value pod = Json(R"({"metadata": {"name": "a"}})").With("spec", spec);
  EXPECT_EQ(WarnOfPod(pod, Value()), expected);
  EXPECT_EQ(WarnOfPod(pod, pod), std::vector<std::string>{});

  const Value workload = Json(R"({"metadata": {"generation": 2}})").With({"spec", "template", "spec"}, spec);
  const std::vector<std::string> said = WarnOfTemplate(workload, Json(R"({"metadata": {"generation": 1}})"));
  ASSERT_EQ(said.size(), expected.size());
  EXPECT_EQ(said[3],
            "spec.template.spec.containers[0].ports[1]: duplicate port definition with "
            "spec.template.spec.containers[0].ports[0]");
  EXPECT_EQ(WarnOfTemplate(workload, workload), std::vector<std::string>{});
}

TEST(PodWarnings, KnowWhatIsOldOrSuspicious) {
  const std::string os = R"({"key": "beta.kubernetes.io/os", "operator": "Exists"})";
  const std::string old_os = R"(beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead)";
  const std::string required = "requiredDuringSchedulingIgnoredDuringExecution";
  const std::string preferred = "preferredDuringSchedulingIgnoredDuringExecution";
  const struct {
    std::string spec, warning;
  } cases[] = {
      {R"("affinity": {"nodeAffinity": {")" + required + R"(": {"nodeSelectorTerms": [{"matchExpressions": [)" + os +
           "]}]}}}",
       "spec.affinity.nodeAffinity." + required + ".nodeSelectorTerms[0].matchExpressions[0].key: " + old_os},
      {R"("affinity": {"nodeAffinity": {")" + preferred + R"(": [{"preference": {"matchExpressions": [)" + os +
           "]}}]}}",
       "spec.affinity.nodeAffinity." + preferred + "[0].preference.matchExpressions[0].key: " + old_os},
      {R"("affinity": {"podAntiAffinity": {")" + required + R"(": [{"topologyKey": "a"}]}})",
       "spec.affinity.podAntiAffinity." + required +
           "[0].labelSelector: a null labelSelector results in matching no pod"},
      {R"("topologySpreadConstraints": [{"topologyKey": "beta.kubernetes.io/os", "labelSelector": {}}])",
       "spec.topologySpreadConstraints[0].topologyKey: " + old_os},
      {R"("volumes": [{"name": "v", "gitRepo": {}}])",
       "spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+"},
      {R"("volumes": [{"name": "v", "ephemeral": {"volumeClaimTemplate": {"spec": {
            "resources": {"requests": {"storage": "1m"}}}}}}])",
       "spec.volumes[0].ephemeral.volumeClaimTemplate.spec.resources.requests[storage]: fractional byte value \"1m\" "
       "is invalid, must be an integer"},
      {R"("dnsConfig": {"nameservers": ["::1", "0:0::1"]})",
       R"(spec.dnsConfig.nameservers[1]: IPv6 address "0:0::1" should be in RFC 5952 canonical format ("::1"))"},
      {R"("imagePullSecrets": [{"name": "a"}, {"name": "a"}])", R"(spec.imagePullSecrets[1].name: duplicate name "a")"},
      {R"("imagePullSecrets": [{"name": ""}])", R"(spec.imagePullSecrets[0].name: invalid empty name "")"},
      {R"("hostAliases": [{"ip": "1.1.1.1"}, {"ip": "1.1.1.1"}])", R"(spec.hostAliases[1].ip: duplicate ip "1.1.1.1")"},
      {R"("terminationGracePeriodSeconds": -1)",
       "spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1"},
      {R"("overhead": {"memory": "1m"})",
       R"(spec.overhead[memory]: fractional byte value "1m" is invalid, must be an integer)"},
  };
  for (const auto& [spec, warning] : cases) {
    const Value pod = Json(R"({"metadata": {"name": "a"}, "spec": {)" + spec + "}}");
    EXPECT_EQ(WarnOfPod(pod, Value()), std::vector<std::string>{warning});
  }
  const Value noted = Json(R"({"metadata": {"name": "a.b", "annotations": {
      "scheduler.alpha.kubernetes.io/critical-pod": ""}}, "spec": {}})");
  const std::vector<std::string> said = WarnOfPod(noted, Value());
  ASSERT_EQ(said.size(), 2U);
  EXPECT_TRUE(said[0].starts_with("metadata.name: this is used in the Pod's hostname")) << said[0];
  EXPECT_TRUE(said[1].starts_with("metadata.annotations[scheduler.alpha.kubernetes.io/critical-pod]: ")) << said[1];
}

}  // namespace
}  // namespace kp::apiserver
