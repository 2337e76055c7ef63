#include "conformance/guest/pod_writes.h"

#include <gtest/gtest.h>

#include "conformance/guest/namespace_level.h"
#include "conformance/guest/pod_rules.h"
#include "fixtures/backends/cluster/pod_level.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

using api::Value;
using client::kPods;
using client::kReplicaSets;
using client::PatchType;

class PodWritesTest : public testing::Test {
 protected:
  static constexpr const char* kMark = "kubeproof-7x2kfq";

  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady(30s)); }

  static Value Parsed(const std::string& text) { return *api::ParseYaml(text); }
  Value Level() { return test_.MustGet(client::kNamespaces, test_.ns())["metadata"]["labels"][kEnforceLabel]; }
  void CreateSet() {
    test_.MustCreate(kReplicaSets, Parsed(R"({metadata: {name: s}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
        template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i, resources: {limits: {cpu: 2}}}]}}}})"));
  }

  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 0}};
  TestSettings settings_{.mark = kMark, .rules = {.enabled = true, .level = "restricted"}};
  Context test_{cluster_, "pods", 1, settings_};
  const Value pod_ = Parsed("{metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}");
};

TEST_F(PodWritesTest, RaisesTheNamespaceOnlyAsFarAsAPodNeeds) {
  test_.MustCreate(kPods, pod_);
  EXPECT_EQ(Level(), "restricted");
  test_.LeaveAlone(PodAspect::kSecurity);
  test_.MustCreate(kPods, pod_.With({"metadata", "name"}, "root"));
  EXPECT_EQ(Level(), "baseline");
  test_.MustCreate(kPods, pod_.With({"metadata", "name"}, "host").With({"spec", "hostPID"}, true));
  EXPECT_EQ(Level(), "privileged");
}

TEST_F(PodWritesTest, KeepsTheLevelThatTheUserChose) {
  settings_.namespace_labels = api::Obj({{kEnforceLabel, "baseline"}});
  Context test(cluster_, "chosen", 1, settings_);
  try {
    test.MustCreate(kPods, pod_.With({"spec", "hostPID"}, true));
    ADD_FAILURE() << "the pod was created";
  } catch (const TestEnd& end) {
    EXPECT_EQ(end.kind, TestEnd::Kind::kInapplicable);
    EXPECT_TRUE(end.message.starts_with("needs the Pod Security level privileged")) << end.message;
  }
  EXPECT_EQ(test.MustGet(client::kNamespaces, test.ns())["metadata"]["labels"][kEnforceLabel], "baseline");
}

TEST_F(PodWritesTest, FitsContainersThatPatchesAdd) {
  CreateSet();
  const Value merged =
      test_.MustPatch(kReplicaSets, "s", PatchType::kStrategic,
                      Parsed("spec: {template: {spec: {containers: [{name: c, image: j}, {name: d, image: i}]}}}"));
  EXPECT_EQ(merged["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["cpu"], "2");
  const Value added =
      test_.MustPatch(kReplicaSets, "s", PatchType::kJson,
                      Parsed("[{op: add, path: /spec/template/spec/containers/-, value: {name: e, image: i}}]"));
  EXPECT_EQ(added["spec"]["template"]["spec"]["containers"].size(), 3U);
  EXPECT_EQ(fixtures::StrictestPodLevel(added["spec"]["template"]), "restricted");
}

TEST_F(PodWritesTest, FitsEphemeralContainersThatAnUpdateAdds) {
  const Value added = Parsed("[{name: e, image: i}]");
  const Value pod = test_.MustCreate(kPods, pod_).With({"spec", "ephemeralContainers"}, added);
  const auto updated = test_.Update(kPods, pod.Without({"metadata", "resourceVersion"}), "ephemeralcontainers");
  ASSERT_TRUE(updated.ok()) << updated.error().message();
  EXPECT_EQ((*updated)["spec"]["ephemeralContainers"][0]["securityContext"]["allowPrivilegeEscalation"], false);
}

TEST_F(PodWritesTest, KeepsATemplateThatIsWrittenBack) {
  CreateSet();
  const Value set = test_.MustGet(kReplicaSets, "s").Without({"metadata", "resourceVersion"});
  EXPECT_EQ(test_.MustUpdate(kReplicaSets, set)["spec"], set["spec"]);
}

TEST_F(PodWritesTest, FitsRawRequests) {
  const auto response =
      test_.Raw("POST", client::PathOf({kPods, test_.ns(), "", ""}), "application/json", "", api::ToJson(pod_));
  EXPECT_EQ(response->status, 201);
  EXPECT_EQ(Level(), "restricted");
}

TEST_F(PodWritesTest, TakesTheUserFromTheRangeOfAnOpenShiftNamespace) {
  test_.MustPatch(client::kNamespaces, test_.ns(), PatchType::kMerge,
                  Parsed("metadata: {annotations: {openshift.io/sa.scc.uid-range: 1000620000/10000}}"));
  EXPECT_EQ(test_.MustCreate(kPods, pod_)["spec"]["securityContext"]["runAsUser"], 1000620000);
}

}  // namespace
}  // namespace kp::conformance
