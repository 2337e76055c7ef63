#include "conformance/guest/pod_additions.h"

#include <gtest/gtest.h>

#include "conformance/guest/foreign_mutations.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

using api::Value;

Value PodOf(const std::string& spec) { return *api::ParseYaml("{metadata: {name: p}, spec: {" + spec + "}}"); }

Value AdditionsOf(const std::string& spec, const std::set<std::string>& defaulted = {}) {
  return AdditionsTo(PodOf("containers: [{name: c}]"), PodOf(spec), defaulted);
}

TEST(PodAdditions, LeaveOutWhatKubernetesAdds) {
  EXPECT_TRUE(AdditionsOf("containers: [{name: c, resources: {requests: {cpu: 5m}}, "
                          "volumeMounts: [{name: kube-api-access-x}]}], dnsPolicy: ClusterFirst, securityContext: {}, "
                          "tolerations: [{key: node.kubernetes.io/not-ready}], volumes: [{name: kube-api-access-x}]",
                          {"cpu"})
                  .is_null());
}

TEST(PodAdditions, ReachEveryContainerAndReplaceNothing) {
  const Value additions = AdditionsOf("containers: [{name: c, resources: {requests: {cpu: 1m}}}]");
  EXPECT_EQ(WithAdditions(PodOf("containers: [{name: a}, {name: b, resources: {requests: {cpu: 2m}}}]"), additions, {}),
            PodOf("containers: [{name: a, resources: {requests: {cpu: 1m}}}, "
                  "{name: b, resources: {requests: {cpu: 2m}}}]"));
}

TEST(PodAdditions, PutASidecarWhereTheClusterPutsIt) {
  const Value made = PodOf("containers: [{name: proxy, image: mesh}, {name: c}]");
  const Value sent = PodOf("containers: [{name: c}]");
  const Value additions = AdditionsTo(sent, made, {});
  EXPECT_EQ(WithAdditions(sent, additions, SidecarsIn(sent, made))["spec"]["containers"][0]["name"], Value("proxy"));
  EXPECT_EQ(WithAdditions(sent, additions, {})["spec"]["containers"][1]["name"], Value("proxy"));
}

TEST(PodAdditions, ReferToNoObjectOfTheCluster) {
  EXPECT_EQ(AdditionsOf("containers: [{name: c}], volumes: [{name: ca, secret: {secretName: ca}}]")["spec"],
            PodOf("volumes: [{name: ca, emptyDir: {}}]")["spec"]);
  EXPECT_FALSE(IsImitable("spec.runtimeClassName"));
  EXPECT_FALSE(IsImitable("spec.containers[c].image"));
}

TEST(FieldStoredDifferently, IsOneThatBothRunsSentAlike) {
  const auto compare = [](const std::string& sent, const std::string& made) {
    const Creation control{client::kPods, PodOf("hostname: a"), PodOf("hostname: a, priority: 0"), ""};
    return FieldStoredDifferently(client::kPods, {{client::kPods, PodOf(sent), PodOf(made), ""}}, {control});
  };
  EXPECT_EQ(compare("hostname: b", "hostname: b, priority: 0"), "");
  EXPECT_EQ(compare("hostname: b", "hostname: b, priority: 3"), "spec.priority");
  EXPECT_EQ(compare("hostname: b", "hostname: c, priority: 0"), "spec.hostname");
}

}  // namespace
}  // namespace kp::conformance
