#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kSets[] = "/apis/apps/v1/namespaces/default/statefulsets";

std::string Set(const std::string& spec) {
  return R"({"metadata":{"name":"web"},"spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":)"
         R"({"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}})" +
         spec + "}}";
}

std::string Complaints(const std::string& spec) {
  const Value set = FromYaml(
      "metadata: {name: a}\nspec: {selector: {matchLabels: {a: b}}, podManagementPolicy: Parallel, template: "
      "{metadata: "
      "{labels: {a: b}}, spec: {restartPolicy: Always, containers: [{name: c, image: i, volumeMounts: [{name: data, "
      "mountPath: /d}]}]}}, updateStrategy: {type: OnDelete}, volumeClaimTemplates: [{metadata: {name: data}, spec: "
      "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}");
  const Value changes = FromYaml("{" + spec + "}");
  Value changed = set["spec"];
  for (const api::Member& member : changes.members()) changed = changed.With(member.key.text(), member.value);
  return Listed(HooksFor("StatefulSet", "apps").validate(set.With("spec", changed)), "spec.");
}

TEST(StatefulSet, HasPodsThatCanMountItsClaims) {
  ExpectComplaints(Complaints,
                   {{"", ""},
                    {"volumeClaimTemplates: []", "template.spec.containers[0].volumeMounts[0].name NotFound"},
                    {"volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]",
                     "volumeClaimTemplates[0].spec.resources[storage] Required"}});
}

TEST(StatefulSet, HasPodsWithValidAnnotations) {
  const std::string pod = "{containers: [{name: c, image: i}]}";
  EXPECT_EQ(Complaints("template: {metadata: {labels: {a: b}, annotations: {'a b': c}}, spec: " + pod + "}"),
            Complaints("template: {metadata: {labels: {a: b}}, spec: " + pod + "}") + "template.annotations Invalid");
}

TEST(StatefulSet, IsUpdatedInOneOfTwoWays) {
  const std::string rolling = "updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: ";
  ExpectComplaints(Complaints,
                   {{"podManagementPolicy: Random", "podManagementPolicy Invalid"},
                    {"updateStrategy: {type: Recreate}", "updateStrategy Invalid"},
                    {"updateStrategy: {type: OnDelete, rollingUpdate: {}}", "updateStrategy.rollingUpdate Invalid"},
                    {rolling + "1}}", ""},
                    {rolling + "0}}", "updateStrategy.rollingUpdate.maxUnavailable Invalid"},
                    {rolling + "101%}}", "updateStrategy.rollingUpdate.maxUnavailable Invalid"},
                    {"serviceName: web", ""},
                    {"serviceName: a.b", "serviceName Invalid"}});
}

TEST(StatefulSet, GetsUpstreamsDefaults) {
  TestServer t;
  const Value made = t.Do("POST", kSets,
                          Set(R"(,"volumeClaimTemplates":[{"metadata":{"name":"d"},"spec":)"
                              R"({"accessModes":["ReadWriteOnce"],"resources":{"requests":)"
                              R"({"storage":"1Gi"}}}}])"))
                         ->Json();
  const Value& spec = made["spec"];
  EXPECT_EQ(made["metadata"]["generation"], Value(1));
  EXPECT_EQ(api::ToJson(spec["updateStrategy"]),
            R"({"rollingUpdate":{"maxUnavailable":1,"partition":0},"type":"RollingUpdate"})");
  EXPECT_EQ(api::ToJson(spec["persistentVolumeClaimRetentionPolicy"]),
            R"({"whenDeleted":"Retain","whenScaled":"Retain"})");
  EXPECT_EQ(spec["podManagementPolicy"], Value("OrderedReady"));
  const Value& claim = spec["volumeClaimTemplates"][0];
  EXPECT_EQ(claim["kind"], Value("PersistentVolumeClaim"));
  EXPECT_EQ(claim["spec"]["volumeMode"], Value("Filesystem"));
  EXPECT_EQ(claim["status"]["phase"], Value("Pending"));
}

TEST(StatefulSet, KeepsWhatItsPodsDependOn) {
  TestServer t;
  ASSERT_EQ(t.Do("POST", kSets, Set(""))->status, 201);
  const std::string set = std::string(kSets) + "/web";
  EXPECT_EQ(t.Patch(set, R"({"spec":{"replicas":3,"minReadySeconds":5}})")->status, 200);
  for (const char* fixed : {R"({"serviceName":"b"})", R"({"podManagementPolicy":"Parallel"})"}) {
    const auto refused = t.Patch(set, R"({"spec":)" + std::string(fixed) + "}");
    EXPECT_EQ(refused->status, 422) << fixed;
    EXPECT_NE(refused->body.find("field is immutable"), std::string::npos) << refused->body;
  }
}

TEST(StatefulSet, StatusCountsPartsOfItsPods) {
  const auto judge = [](const std::string& status) {
    return Listed(HooksFor("StatefulSet", "apps")
                      .validate_status(FromYaml("status: {" + status + "}"), FromYaml("status: {collisionCount: 1}")),
                  "status.");
  };
  ExpectComplaints(judge, {{"collisionCount: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1", ""},
                           {"collisionCount: 0", "collisionCount Invalid"},
                           {"collisionCount: 1, currentReplicas: 1", "currentReplicas Invalid"},
                           {"collisionCount: 1, replicas: 1, availableReplicas: 1", "availableReplicas Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
