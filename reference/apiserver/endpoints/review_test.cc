#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;
using testing::HasSubstr;

const std::string kRbac = "/apis/rbac.authorization.k8s.io/v1/";
const std::string kAuthorization = "/apis/authorization.k8s.io/v1/";

// A server where bob may scale the Deployment x of the namespace default and read /logs, and the group dev may list
// nodes.
class ReviewTest : public testing::Test {
 protected:
  ReviewTest() {
    Make("clusterroles", R"({"metadata":{"name":"scaler"},"rules":[{"verbs":["get"],"apiGroups":["apps"],
        "resources":["deployments/scale"],"resourceNames":["x"]}]})");
    Make("clusterroles", R"({"metadata":{"name":"logs"},"rules":[{"verbs":["get"],"nonResourceURLs":["/logs"]}]})");
    Make("clusterroles", R"({"metadata":{"name":"nodes"},"rules":[{"verbs":["list"],"apiGroups":[""],
        "resources":["nodes"]}]})");
    Make("namespaces/default/rolebindings", BindingOf("scaler", "User", "bob"));
    Make("clusterrolebindings", BindingOf("logs", "User", "bob"));
    Make("clusterrolebindings", BindingOf("nodes", "Group", "dev"));
  }
  void Make(const std::string& resource, const std::string& body) {
    const auto made = t_.Do("POST", kRbac + resource, body);
    EXPECT_EQ(made->status, 201) << made->body;
  }
  static std::string BindingOf(const std::string& role, const std::string& kind, const std::string& name) {
    return R"({"metadata":{"name":")" + role + R"("},"subjects":[{"kind":")" + kind + R"(","name":")" + name +
           R"("}],"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":")" + role + "\"}}";
  }
  std::shared_ptr<FakeResponder> Ask(const std::string& resource, const std::string& spec) {
    return t_.Do("POST", kAuthorization + resource, R"({"spec":{)" + spec + "}}");
  }

  TestServer t_;
};

// https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access
TEST_F(ReviewTest, AnswersWhatEachPartOfAQuestionSays) {
  const auto may = [&](const std::string& spec) {
    const auto reply = Ask("subjectaccessreviews", spec);
    EXPECT_EQ(reply->status, 201) << reply->body;
    return reply->Json()["status"]["allowed"].AsBool();
  };
  const Value wanted = *api::ParseJson(R"({"verb":"get","group":"apps","version":"v1","resource":"deployments",
      "subresource":"scale","namespace":"default","name":"x"})");
  const auto bob_may = [&](const Value& attributes) {
    return may(R"("user":"bob","resourceAttributes":)" + api::ToJson(attributes));
  };
  EXPECT_TRUE(bob_may(wanted));
  for (const char* part : {"verb", "group", "resource", "subresource", "namespace", "name"}) {
    EXPECT_FALSE(bob_may(wanted.With(part, "other"))) << part;
  }
  EXPECT_FALSE(may(R"("user":"eve","resourceAttributes":)" + api::ToJson(wanted)));
  EXPECT_TRUE(may(R"("user":"bob","nonResourceAttributes":{"verb":"get","path":"/logs"})"));
  EXPECT_FALSE(may(R"("user":"bob","nonResourceAttributes":{"verb":"get","path":"/other"})"));
  EXPECT_FALSE(may(R"("user":"bob","nonResourceAttributes":{"verb":"post","path":"/logs"})"));
  EXPECT_TRUE(may(R"("groups":["ops","dev"],"resourceAttributes":{"verb":"list","resource":"nodes"})"));
}

TEST_F(ReviewTest, SaysWhyWhereItKnows) {
  const std::string nodes = R"("resourceAttributes":{"verb":"list","resource":"nodes"})";
  const Value allowed = Ask("subjectaccessreviews", R"("groups":["dev"],)" + nodes)->Json()["status"];
  EXPECT_THAT(allowed["reason"].str(), HasSubstr(R"(ClusterRoleBinding "nodes")"));
  EXPECT_FALSE(Ask("subjectaccessreviews", R"("user":"eve",)" + nodes)->Json()["status"].Has("reason"));
  const Value node =
      Ask("subjectaccessreviews", R"("user":"system:node:n","groups":["system:nodes"],)" + nodes)->Json();
  EXPECT_THAT(node["status"]["reason"].str(), HasSubstr("only its own Node object"));
}

// Source: kubernetes pkg/apis/authorization/validation.
TEST_F(ReviewTest, RefusesWhatIsNoQuestion) {
  const std::string pods = R"("resourceAttributes":{"verb":"get","resource":"pods","namespace":"default"})";
  const std::string path = R"("nonResourceAttributes":{"verb":"get","path":"/"})";
  const auto status = [&](const std::string& resource, const std::string& spec) { return Ask(resource, spec)->status; };
  EXPECT_EQ(status("subjectaccessreviews", R"("user":"bob",)" + pods + "," + path), 422);
  EXPECT_EQ(status("subjectaccessreviews", R"("user":"bob")"), 422);
  EXPECT_EQ(status("subjectaccessreviews", pods), 422);
  EXPECT_EQ(status("selfsubjectaccessreviews", pods), 201);
  EXPECT_EQ(status("selfsubjectaccessreviews", ""), 422);
  EXPECT_EQ(status("namespaces/default/localsubjectaccessreviews", R"("user":"bob",)" + pods), 201);
  EXPECT_EQ(status("namespaces/kube-system/localsubjectaccessreviews", R"("user":"bob",)" + pods), 422);
  EXPECT_EQ(status("subjectaccessreviews", R"("user":"bob",)" + pods), 201) << "of any namespace";
}

// Observed on Kubernetes 1.34.3.
TEST_F(ReviewTest, RejectsMetadata) {
  const auto ask = [&](const std::string& resource, const std::string& metadata) {
    const std::string spec = R"({"user":"bob","resourceAttributes":{"verb":"get","namespace":"default"}})";
    return t_.Do("POST", kAuthorization + resource, R"({"metadata":)" + metadata + R"(,"spec":)" + spec + "}");
  };
  for (const char* resource :
       {"subjectaccessreviews", "selfsubjectaccessreviews", "namespaces/default/localsubjectaccessreviews"}) {
    EXPECT_THAT(ask(resource, R"({"labels":{"a":"b"}})")->body, HasSubstr("must be empty")) << resource;
    EXPECT_EQ(ask(resource, R"({"name":"a"})")->status, 422) << resource;
    EXPECT_EQ(ask(resource, R"({"namespace":"default","creationTimestamp":null})")->status, 201) << resource;
  }
}

TEST_F(ReviewTest, ListsTheRulesThatHoldInANamespace) {
  const auto rules = [&](const std::string& ns) {
    const Value status = Ask("selfsubjectrulesreviews", R"("namespace":")" + ns + "\"")->Json()["status"];
    return api::ToJson(status["resourceRules"]) + " " + api::ToJson(status["nonResourceRules"]);
  };
  EXPECT_EQ(Ask("selfsubjectrulesreviews", "")->status, 400);
  EXPECT_EQ(rules("default"), R"([{"apiGroups":["*"],"resources":["*"],"verbs":["*"]}] )"
                              R"([{"nonResourceURLs":["*"],"verbs":["*"]}])");
  t_.peer = {.verified = true, .common_name = "bob"};
  const std::string scaler = "\"deployments/scale\"";
  EXPECT_THAT(rules("default"), HasSubstr(scaler));
  EXPECT_THAT(rules("default"), HasSubstr("\"/logs\""));
  EXPECT_THAT(rules("kube-system"), Not(HasSubstr(scaler)));
}

TEST(Reviews, OfRulesWithoutRolesAllowAll) {
  ServerOptions options;
  options.authorization.modes = {"AlwaysAllow"};
  TestServer t(options);
  t.peer = {.verified = true, .common_name = "bob"};
  const auto reply = t.Do("POST", kAuthorization + "selfsubjectrulesreviews", R"({"spec":{"namespace":"default"}})");
  EXPECT_EQ(reply->Json()["status"]["resourceRules"][0]["verbs"], api::Arr({"*"})) << reply->body;
}

TEST(Reviews, OfTokensSayWhoseTheyAre) {
  ServerOptions options;
  options.authentication.tokens["t"] = {.name = "jane", .uid = "u", .groups = {"dev"}, .extra = {{"k", {"v"}}}};
  TestServer t(options);
  const auto review = [&](const std::string& spec) {
    return t.Do("POST", "/apis/authentication.k8s.io/v1/tokenreviews", R"({"spec":{)" + spec + "}}");
  };
  EXPECT_EQ(api::ToJson(review(R"("token":"t")")->Json()["status"]),
            R"({"authenticated":true,"user":{"extra":{"k":["v"]},"groups":["dev"],"uid":"u","username":"jane"}})");
  EXPECT_EQ(review(R"("token":"t","audiences":["a"])")->Json()["status"]["audiences"], api::Arr({"a"}));
  EXPECT_EQ(api::ToJson(review(R"("token":"x")")->Json()["status"]), R"({"error":"token is not known","user":{}})");
  const auto refused = review("");
  EXPECT_EQ(refused->status, 400);
  EXPECT_THAT(refused->body, HasSubstr("token is required"));
}

}  // namespace
}  // namespace kp::apiserver
