#include "reference/apiserver/auth/bootstrap_roles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"

namespace kp::apiserver {
namespace {

using api::Value;

Value Json(std::string_view text) { return *api::ParseJson(text); }

Value BootstrapRole(std::string_view name) {
  for (const Value& object : BootstrapRbac()) {
    if (object["kind"] == Value("ClusterRole") && object["metadata"]["name"] == Value(name)) return object;
  }
  ADD_FAILURE() << "no role " << name;
  return {};
}

TEST(BootstrapRoles, EachStockControllerHasARoleBoundToItsServiceAccount) {
  std::vector<std::string> bound;
  for (const Value& object : BootstrapRbac()) {
    const std::string name = object["metadata"]["name"].str();
    if (object["kind"] != Value("ClusterRoleBinding") || !name.starts_with("system:controller:")) continue;
    EXPECT_FALSE(BootstrapRole(object["roleRef"]["name"].AsString())["rules"].empty()) << name;
    EXPECT_EQ("system:controller:" + object["subjects"][0]["name"].str(), name);
    EXPECT_EQ(object["subjects"][0]["namespace"], Value("kube-system")) << name;
    bound.push_back(object["subjects"][0]["name"].str());
  }
  EXPECT_THAT(bound, testing::IsSupersetOf({"deployment-controller", "generic-garbage-collector", "job-controller",
                                            "namespace-controller", "node-controller", "root-ca-cert-publisher"}));
}

// https://kubernetes.io/docs/reference/access-authn-authz/rbac/#auto-reconciliation
TEST(BootstrapRoles, AServerThatStartsAddsWhatIsMissing) {
  const Value wanted = BootstrapRole("system:discovery");
  const Value own = Json(R"({"verbs": ["get"], "nonResourceURLs": ["/own"]})");
  const Value changed = wanted.With("rules", api::Arr({own})).With({"metadata", "labels"}, Json(R"({"a": "b"})"));
  const Value after = Reconciled(changed, wanted);
  EXPECT_EQ(after["rules"].size(), wanted["rules"].size() + 1);
  EXPECT_EQ(after["rules"][0], own) << "what somebody added stays";
  EXPECT_EQ(after["metadata"]["labels"], wanted["metadata"]["labels"].With("a", "b"));
  EXPECT_EQ(Reconciled(after, wanted), after);
  EXPECT_EQ(Reconciled(Value(), wanted), wanted);
}

TEST(BootstrapRoles, AreLeftAloneWhereSomebodySaysSo) {
  const Value wanted = BootstrapRole("system:discovery");
  const Value kept = wanted.With("rules", Value::EmptyArray())
                         .With({"metadata", "annotations", "rbac.authorization.kubernetes.io/autoupdate"}, "false");
  EXPECT_EQ(Reconciled(kept, wanted), kept);
}

// `admin` and others have been put together from the roles of their parts since a later release.
TEST(BootstrapRoles, AnOlderRoleIsPutTogetherFromItsPartsFromThenOn) {
  const Value admin = BootstrapRole("admin");
  ASSERT_TRUE(admin.Has("aggregationRule"));
  const Value own = Json(R"({"verbs": ["get"], "apiGroups": ["example.com"], "resources": ["books"]})");
  const Value older = admin.Without("aggregationRule").With("rules", api::Arr({own}));
  EXPECT_EQ(Reconciled(older, admin)["aggregationRule"], admin["aggregationRule"]);

  const Value part = BootstrapRole("system:aggregate-to-admin");
  EXPECT_EQ(SelectedBy(part), "admin");
  EXPECT_EQ(SelectedBy(admin), "");
  const Value with_own = WithFormerRules(part, older);
  EXPECT_EQ(with_own["rules"].size(), part["rules"].size() + 1) << "what somebody had added is not lost";
  EXPECT_EQ(WithFormerRules(part, admin.With("rules", api::Arr({own}))), part) << "it was put together already";
  EXPECT_EQ(WithFormerRules(part, Value()), part);
}

}  // namespace
}  // namespace kp::apiserver
