// What a pod gets, keeps and waits for.
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kPods[] = "/api/v1/namespaces/default/pods";

// A pod "a" with a container "c" and these fields.
std::string PodText(const std::string& spec, const std::string& metadata = "") {
  return api::ToJson(
      FromYaml("{metadata: {name: a, " + metadata + "}, spec: {containers: [{name: c, image: i}], " + spec + "}}"));
}

TEST(PodDefaults, ComeFromTheImageAndTheNetwork) {
  const auto defaults = [](const std::string& spec) { return DefaultPodSpec(FromYaml("{" + spec + "}")); };
  EXPECT_EQ(defaults("volumes: [{name: v, image: {reference: a}}, {name: w, image: {reference: a, pullPolicy: Never}}, "
                     "{name: x, image: {}}]"),
            FromYaml("volumes: [{name: v, image: {reference: a, pullPolicy: Always}}, "
                     "{name: w, image: {reference: a, pullPolicy: Never}}, {name: x, image: {}}]"));
  EXPECT_EQ(defaults("serviceAccountName: a, serviceAccount: b"),
            FromYaml("{serviceAccountName: a, serviceAccount: a}"));
  EXPECT_EQ(defaults("containers: [{name: c}]"), FromYaml("containers: [{name: c, resources: {}}]"));
  EXPECT_EQ(DefaultOfPodOnly(FromYaml("{enableServiceLinks: false, hostNetwork: true, containers: [{name: c}]}")),
            FromYaml("{enableServiceLinks: false, hostNetwork: true, containers: [{name: c}]}"));
  EXPECT_TRUE(DefaultOfPodOnly(Value()).is_null());
}

TEST(PodDefaults, APodWithLimitsNeedsWhatItsContainersNeed) {
  const std::string containers =
      "containers: [{name: c, resources: {requests: {cpu: 100m, ephemeral-storage: 1Gi}, limits: {hugepages-2Mi: "
      "2Mi}}}]";
  const Value spec = WithPodLevelDefaults(
      FromYaml("{resources: {limits: {cpu: 1, memory: 1Gi}, requests: {memory: 1Mi}}, " + containers + "}"), 37);
  EXPECT_EQ(spec["resources"]["requests"], FromYaml("{cpu: 100m, hugepages-2Mi: 2Mi, memory: 1Mi}"));
  EXPECT_FALSE(WithPodLevelDefaults(FromYaml(containers), 37).Has("resources"));
}

TEST(PodDefaults, OlderReleasesGiveNoPodLevelLimits) {
  const Value spec = FromYaml("{resources: {requests: {cpu: 100m}}, containers: [{resources: {limits: {cpu: 200m}}}]}");
  EXPECT_EQ(WithPodLevelDefaults(spec, 36), spec);
  EXPECT_EQ(WithPodLevelDefaults(spec, 37)["resources"]["limits"], FromYaml("{cpu: 200m}"));
}

// Source: kubernetes pkg/registry/core/pod podStrategy.CheckGracefulDelete.
TEST(PodDeletion, WaitsForAKubeletThatHasSomethingToStop) {
  const auto seconds = [](const std::string& pod, std::optional<int64_t> asked = {}) {
    return HooksFor("Pod").grace_seconds(FromYaml("{" + pod + "}"), asked);
  };
  const std::string bound = "spec: {nodeName: one, terminationGracePeriodSeconds: 7}";
  EXPECT_EQ(seconds("spec: {terminationGracePeriodSeconds: 7}"), 0);
  EXPECT_EQ(seconds(bound), 7);
  EXPECT_EQ(seconds("spec: {nodeName: one}"), 30);
  EXPECT_EQ(seconds(bound, 0), 0);
  EXPECT_EQ(seconds(bound, 9), 9);
  EXPECT_EQ(seconds(bound, -1), 1);
  EXPECT_EQ(seconds(bound + ", status: {phase: Running}"), 7);
  EXPECT_EQ(seconds(bound + ", status: {phase: Failed}"), 0);
  EXPECT_EQ(seconds(bound + ", status: {phase: Succeeded}"), 0);
}

TEST(Pod, SaysWhatATemplateMayLeaveOpen) {
  const auto judge = [](const std::string& spec) {
    return Listed(HooksFor("Pod").validate(FromYaml("spec: {" + spec + "}")), "spec.");
  };
  const std::string token =
      "volumes: [{name: v, projected: {sources: [{configMap: {name: m}}, {serviceAccountToken: "
      "{path: t}}]}}]";
  ExpectComplaints(judge, {{"terminationGracePeriodSeconds: 0", ""},
                           {"terminationGracePeriodSeconds: -1", ""},
                           {"volumes: [{name: v, image: {}}]", "volumes[0].image.reference Required"},
                           {"serviceAccountName: a, " + token, ""},
                           {token, "volumes[0].projected.sources[1].serviceAccountToken Forbidden"},
                           {"initContainers: [{name: i, image: 'b '}]", "initContainers[0].image Invalid"}});
}

TEST(Pod, MountsATokenWhereThereIsNone) {
  TestServer t;
  const std::string own = "{name: v, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}";
  const auto reply = t.Do("POST", kPods,
                          api::ToJson(FromYaml("{metadata: {name: a}, spec: {volumes: [{name: v, emptyDir: {}}], "
                                               "containers: [{name: c, image: i, volumeMounts: [" +
                                               own + "]}]}}")));
  EXPECT_EQ(reply->Json()["spec"]["volumes"].size(), 1U) << reply->body;
  EXPECT_EQ(reply->Json()["spec"]["containers"][0]["volumeMounts"].size(), 1U);
}

TEST(Pod, OfAKubeletRunsAsItIsWritten) {
  TestServer t;
  const auto reply = t.Do("POST", kPods, PodText("nodeName: one", "annotations: {kubernetes.io/config.mirror: x}"));
  ASSERT_EQ(reply->status, 201) << reply->body;
  EXPECT_FALSE(reply->Json()["spec"].Has("serviceAccountName"));
  EXPECT_FALSE(reply->Json()["spec"].Has("volumes"));
}

TEST(Pod, MayNameTheDefaultAccountBeforeThereIsOne) {
  TestServer t;
  EXPECT_EQ(t.Do("POST", kPods, PodText("serviceAccountName: default"))->status, 201);
}

TEST(Pod, AnUpdateBindsItAndDoesNothingElse) {
  TestServer t;
  t.Do("POST", kPods, PodText(""));
  const std::string pod = std::string(kPods) + "/a";
  const auto refused = t.Patch(pod, R"({"spec":{"nodeName":"one","hostname":"b"}})");
  EXPECT_EQ(refused->status, 422) << refused->body;
  EXPECT_TRUE(t.Do("GET", pod)->Json()["spec"]["nodeName"].empty());
}

TEST(Pod, KeepsResourcesThatAnOlderClientDoesNotKnow) {
  TestServer t;
  const Value made = t.Do("POST", kPods, PodText("resources: {limits: {cpu: 1}}"))->Json();
  ASSERT_EQ(made["spec"]["resources"]["limits"]["cpu"], Value("1"));
  const auto reply = t.Do("PUT", std::string(kPods) + "/a", api::ToJson(made.Without({"spec", "resources"})));
  EXPECT_EQ(reply->status, 200) << reply->body;
  EXPECT_EQ(reply->Json()["spec"]["resources"], made["spec"]["resources"]);
}

TEST(Pod, HasThePlaceOfItsNodeAsLabels) {
  TestServer t;
  t.Do(
      "POST", "/api/v1/nodes",
      R"({"metadata":{"name":"one","labels":{"topology.kubernetes.io/region":"r","topology.kubernetes.io/zone":"z"}}})");
  const Value labels = t.Do("POST", kPods, PodText("nodeName: one"))->Json()["metadata"]["labels"];
  EXPECT_EQ(labels, FromYaml("{topology.kubernetes.io/region: r, topology.kubernetes.io/zone: z}"));
}

}  // namespace
}  // namespace kp::apiserver
