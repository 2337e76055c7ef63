#include "reference/apiserver/kinds/core/pod/pod_runtime.h"

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

// A server with the class "special".
class WithClass : public TestServer {
 public:
  explicit WithClass(const std::string& fields) {
    const std::string text = api::ToJson(FromYaml("{metadata: {name: special}, handler: runc, " + fields + "}"));
    const auto made = Do("POST", "/apis/node.k8s.io/v1/runtimeclasses", text);
    CHECK(made->status == 201) << made->body;
  }
  Reply Create(const std::string& spec, const std::string& name = "special") {
    const std::string runtime = name.empty() ? "" : "runtimeClassName: " + name + ", ";
    return Do("POST", "/api/v1/namespaces/default/pods?dryRun=All",
              api::ToJson(FromYaml("{metadata: {name: a}, spec: {containers: [{name: c, image: i}], " + runtime + spec +
                                   "}}")));
  }
};

TEST(PodRuntime, OverheadIsThatOfTheClass) {
  WithClass t("overhead: {podFixed: {cpu: 1, memory: 0}}");
  EXPECT_EQ(t.Create("")->Json()["spec"]["overhead"], FromYaml("{cpu: '1', memory: '0'}"));
  EXPECT_EQ(t.Create("overhead: {cpu: 1000m, memory: 0}")->status, 201);
  for (const char* other : {"{cpu: 2, memory: 0}", "{cpu: 1}", "{cpu: 1, ephemeral-storage: 0}"}) {
    const auto refused = t.Create(std::string("overhead: ") + other);
    EXPECT_EQ(refused->status, 403) << other;
    EXPECT_NE(refused->body.find("Pod's Overhead doesn't match"), std::string::npos) << refused->body;
  }
}

TEST(PodRuntime, NodesAreThoseThatHaveIt) {
  WithClass t("scheduling: {nodeSelector: {disk: ssd}}");
  EXPECT_EQ(t.Create("nodeSelector: {zone: a}")->Json()["spec"]["nodeSelector"], FromYaml("{disk: ssd, zone: a}"));
  EXPECT_EQ(t.Create("nodeSelector: {disk: ssd}")->status, 201);
  const auto refused = t.Create("nodeSelector: {disk: hdd}");
  EXPECT_EQ(refused->status, 403);
  EXPECT_NE(
      refused->body.find("conflict: runtimeClass.scheduling.nodeSelector[disk] = ssd; pod.spec.nodeSelector[disk] = "
                         "hdd"),
      std::string::npos)
      << refused->body;
}

// "KEY OPERATOR VALUE EFFECT SECONDS", without those that each pod gets.
std::string Tolerated(const Value& pod) {
  std::string text;
  for (const Value& toleration : pod["spec"]["tolerations"].items()) {
    if (toleration["key"].AsString().starts_with("node.kubernetes.io/")) continue;
    text += text.empty() ? "" : ", ";
    text += toleration["key"].str() + " " + toleration["operator"].str() + " " + toleration["value"].str() + " " +
            toleration["effect"].str() + " " + std::to_string(toleration["tolerationSeconds"].AsInt(-1));
  }
  return text;
}

// Source: kubernetes pkg/util/tolerations, MergeTolerations.
TEST(PodRuntime, ATolerationThatAnotherCoversIsLeftOut) {
  const std::string any = "{key: a, operator: Exists}";
  const std::string one = "{key: a, operator: Equal, value: x}";
  const std::string brief = "{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 50}";
  const std::string long_one = "{key: a, operator: Equal, value: x, effect: NoExecute, tolerationSeconds: 51}";
  const struct {
    std::string own, of_class;
    std::string_view merged;
  } cases[] = {
      {one, one, "a Equal x  -1"},
      {any, one, "a Exists   -1"},
      {one, any, "a Exists   -1"},
      {one, "{key: b, operator: Exists}", "a Equal x  -1, b Exists   -1"},
      {one, "{key: a, operator: Equal, value: z}", "a Equal x  -1, a Equal z  -1"},
      {one, "{key: a, operator: Equal, value: x, effect: NoSchedule}", "a Equal x  -1"},
      {"{key: a, operator: Exists, effect: NoSchedule}", "{key: a, operator: Equal, value: x, effect: NoExecute}",
       "a Exists  NoSchedule -1, a Equal x NoExecute -1"},
      {brief, "{key: a, operator: Equal, value: x, effect: NoExecute, tolerationSeconds: 50}",
       "a Exists  NoExecute 50"},
      {brief, long_one, "a Exists  NoExecute 50, a Equal x NoExecute 51"},
      {brief, "{key: a, operator: Equal, value: x, effect: NoExecute}",
       "a Exists  NoExecute 50, a Equal x NoExecute -1"},
      {"{operator: Exists, effect: NoSchedule}", "{key: a, operator: Exists, effect: NoSchedule}",
       " Exists  NoSchedule -1"},
  };
  for (const auto& [own, of_class, merged] : cases) {
    WithClass t("scheduling: {tolerations: [" + of_class + "]}");
    const auto reply = t.Create("tolerations: [" + own + "]");
    EXPECT_EQ(Tolerated(reply->Json()), merged) << own << " " << of_class << " " << reply->body;
  }
}

TEST(PodRuntime, WithoutAClassTolerationsStay) {
  WithClass t("scheduling: {tolerations: []}");
  const std::string twice = "tolerations: [{key: a, operator: Exists}, {key: a, operator: Exists}]";
  EXPECT_EQ(Tolerated(t.Create(twice, "")->Json()), "a Exists   -1, a Exists   -1");
}

}  // namespace
}  // namespace kp::apiserver
