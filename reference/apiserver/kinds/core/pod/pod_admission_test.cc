// What a pod gets that does not say it.
#include <gtest/gtest.h>

#include "reference/apiserver/kinds/core/pod/pod_priority.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kPods[] = "/api/v1/namespaces/default/pods?dryRun=All";

Value Json(std::string_view text) { return *api::ParseJson(text); }

std::shared_ptr<FakeResponder> Create(TestServer& t, const std::string& spec, const std::string& image = "i") {
  return t.Do("POST", kPods,
              R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":")" + image + R"("}])" +
                  (spec.empty() ? "" : "," + spec) + "}}");
}

// https://kubernetes.io/docs/concepts/containers/images/#imagepullpolicy-defaulting
TEST(PodAdmission, PullsAnImageAgainWhoseNameMayMove) {
  TestServer t;
  for (const auto& [image, policy] : {std::pair("web", "Always"),
                                      {"web:latest", "Always"},
                                      {"host:5000/web", "Always"},
                                      {"web:1", "IfNotPresent"},
                                      {"host:5000/web:1", "IfNotPresent"},
                                      {"host:5000/web@sha256:0123", "IfNotPresent"},
                                      {"web:1@sha256:0123", "IfNotPresent"},
                                      {"web:latest@sha256:0123", "Always"}}) {
    const auto reply = Create(t, "", image);
    EXPECT_EQ(reply->Json()["spec"]["containers"][0]["imagePullPolicy"], Value(policy)) << image << reply->body;
  }
}

// Source: kubernetes plugin/pkg/admission/defaulttolerationseconds.
TEST(PodAdmission, LeavesABrokenNodeAfterFiveMinutesUnlessItSaysElse) {
  TestServer t;
  const struct {
    std::string own;
    std::string_view added;
  } cases[] = {
      {"", "not-ready unreachable "},
      {R"({"key": "a", "operator": "Exists"})", "not-ready unreachable "},
      {R"({"operator": "Exists", "effect": "NoSchedule"})", "not-ready unreachable "},
      {R"({"operator": "Exists", "effect": "NoExecute"})", ""},
      {R"({"operator": "Exists"})", ""},
      {R"({"key": "node.kubernetes.io/not-ready", "operator": "Exists"})", "unreachable "},
      {R"({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"})", "not-ready "},
      {R"({"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoSchedule"})",
       "not-ready unreachable "},
  };
  for (const auto& [own, added] : cases) {
    const auto reply = Create(t, R"("tolerations": [)" + own + "]");
    const Value tolerations = reply->Json()["spec"]["tolerations"];
    std::string found;
    for (const Value& toleration : tolerations.items()) {
      if (toleration["tolerationSeconds"] != Value(300)) continue;
      EXPECT_EQ(toleration["effect"], Value("NoExecute"));
      found += toleration["key"].str().substr(std::string_view("node.kubernetes.io/").size()) + " ";
    }
    EXPECT_EQ(found, added) << own << reply->body;
  }
}

// https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
TEST(PodAdmission, TakesWhatItsServiceAccountGives) {
  TestServer t;
  const std::string accounts = "/api/v1/namespaces/default/serviceaccounts";
  t.Do("POST", accounts,
       R"({"metadata":{"name":"quiet"},"automountServiceAccountToken":false,"imagePullSecrets":[{"name":"s"}]})");
  const auto mounts = [&](const std::string& spec) {
    return Create(t, spec)->Json()["spec"]["containers"][0]["volumeMounts"].size();
  };
  EXPECT_EQ(mounts(""), 1U);
  EXPECT_EQ(mounts(R"("automountServiceAccountToken": false)"), 0U);
  EXPECT_EQ(mounts(R"("serviceAccountName": "quiet")"), 0U);
  EXPECT_EQ(mounts(R"("serviceAccountName": "quiet", "automountServiceAccountToken": true)"), 1U) << "the pod decides";
  const auto secrets = [&](const std::string& spec) {
    return api::ToJson(Create(t, R"("serviceAccountName": "quiet")" + spec)->Json()["spec"]["imagePullSecrets"]);
  };
  EXPECT_EQ(secrets(""), R"([{"name":"s"}])");
  EXPECT_EQ(secrets(R"(, "imagePullSecrets": [{"name": "own"}])"), R"([{"name":"own"}])");
  const auto unknown = Create(t, R"("serviceAccountName": "nobody")");
  EXPECT_EQ(unknown->status, 403);
  EXPECT_NE(unknown->body.find("serviceaccount \\\"nobody\\\" not found"), std::string::npos) << unknown->body;
}

TEST(PodAdmission, FindsAnAccountThatTheServerHasNotHeardOf) {
  TestServer t;
  t.store->HoldWatches(true);
  t.Do("POST", "/api/v1/namespaces/default/serviceaccounts", R"({"metadata":{"name":"late"}})");
  EXPECT_EQ(Create(t, R"("serviceAccountName": "late")")->status, 201);
}

TEST(PodAdmission, PriorityComesFromTheClass) {
  TestServer t;
  for (const auto& [name, priority] :
       {std::pair("system-cluster-critical", 2000000000), {"system-node-critical", 2000001000}, {"", 0}}) {
    const std::string named = R"("priorityClassName": ")" + std::string(name) + R"(")";
    EXPECT_EQ(Create(t, named)->Json()["spec"]["priority"], Value(priority)) << name;
    EXPECT_EQ(Create(t, named + R"(, "priority": )" + std::to_string(priority))->status, 201) << name;
    EXPECT_EQ(Create(t, named + R"(, "priority": 5)")->status, 403) << name;
  }
  EXPECT_EQ(Create(t, R"("priorityClassName": "other")")->status, 403);
}

// A server is ready once it has stored them, and its watch tells of them a moment later.
TEST(PodAdmission, KnowsTheClassesOfTheSystemBeforeItsWatchDoes) {
  TestEnv env;
  FakeEtcd store(env);
  const Storage storage(env, store, api::BuiltinRegistry());
  const Value spec = api::Obj({{"priorityClassName", "system-node-critical"}});
  const auto admitted = WithPriority({.storage = &storage}, "a", spec);
  ASSERT_TRUE(admitted.ok()) << admitted.error().ToString();
  EXPECT_EQ((*admitted)["priority"], Value(2000001000));
}

// https://kubernetes.io/docs/concepts/policy/limit-range/
TEST(PodAdmission, AnEmptyOverheadIsNone) {
  TestServer t;
  const std::string pods = "/api/v1/namespaces/default/pods";
  for (const char* overhead : {"{}", R"({"podFixed":{}})"}) {
    const std::string name = std::string(overhead) == "{}" ? "a" : "b";
    const std::string meta = R"({"metadata":{"name":")" + name + R"("},)";
    t.Do("POST", "/apis/node.k8s.io/v1/runtimeclasses", meta + R"("handler":"runc","overhead":)" + overhead + "}");
    const auto made =
        t.Do("POST", pods,
             meta + R"("spec":{"runtimeClassName":")" + name + R"(","containers":[{"name":"c","image":"i"}]}})");
    EXPECT_EQ(made->status, 201) << made->body;
    EXPECT_FALSE(made->Json()["spec"].Has("overhead")) << made->body;
    EXPECT_EQ(t.Patch(pods + "/" + name, R"({"metadata":{"labels":{"a":"b"}}})")->status, 200) << overhead;
  }
}

TEST(PodAdmission, SaysWhichLimitsItWasGiven) {
  TestServer t;
  const auto made =
      t.Do("POST", "/api/v1/namespaces/default/limitranges", R"({"metadata":{"name":"l"},"spec":{"limits":[
      {"type":"Container","default":{"cpu":"1"},"defaultRequest":{"cpu":"500m"}}]}})");
  ASSERT_EQ(made->status, 201) << made->body;
  const auto told = [&](const std::string& resources) {
    const Value pod = t.Do("POST", kPods,
                           R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":"i","resources":{)" +
                               resources + "}}]}}")
                          ->Json();
    return pod["metadata"]["annotations"]["kubernetes.io/limit-ranger"];
  };
  EXPECT_EQ(told(""), Value("LimitRanger plugin set: cpu request for container c; cpu limit for container c"));
  EXPECT_EQ(told(R"("requests":{"cpu":"1"})"), Value("LimitRanger plugin set: cpu limit for container c"));
  EXPECT_TRUE(told(R"("requests":{"cpu":"1"},"limits":{"cpu":"2"})").is_null());
}

// https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/
TEST(PodAdmission, ClassOfServiceComesFromProcessorAndMemory) {
  TestServer t;
  const std::string both = R"({"cpu": "1", "memory": "1Gi"})";
  const struct {
    std::string resources;  // of the only container
    std::string_view qos;
  } cases[] = {
      {"", "BestEffort"},
      {R"("limits": {"ephemeral-storage": "1Gi"})", "BestEffort"},
      {R"("requests": {"cpu": "0"})", "BestEffort"},
      {R"("requests": {"memory": "1"})", "Burstable"},
      {R"("limits": {"cpu": "1"})", "Burstable"},
      {R"("requests": {"cpu": "0"}, "limits": {"cpu": "1"})", "Burstable"},
      {R"("requests": {"cpu": "500m"}, "limits": )" + both, "Burstable"},
      {R"("limits": )" + both, "Guaranteed"},
      {R"("requests": )" + both + R"(, "limits": )" + both, "Guaranteed"},
  };
  for (const auto& [resources, qos] : cases) {
    const std::string pod =
        R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":"i","resources":{)" + resources + "}}]}}";
    EXPECT_EQ(t.Do("POST", kPods, pod)->Json()["status"]["qosClass"], Value(qos)) << resources;
    Value with_second = Json(pod);
    with_second = with_second.With({"spec", "initContainers"}, Json(R"([{"name": "i", "image": "i"}])"));
    const std::string_view mixed = qos == "BestEffort" ? qos : "Burstable";
    EXPECT_EQ(t.Do("POST", kPods, api::ToJson(with_second))->Json()["status"]["qosClass"], Value(mixed)) << resources;
  }
}

}  // namespace
}  // namespace kp::apiserver
