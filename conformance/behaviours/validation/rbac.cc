#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kClusterRoleBindings;
using client::kClusterRoles;
using client::kRoleBindings;
using client::kRoles;

namespace {

Value RoleWith(std::string_view rule) { return Named("a").With("rules", Json(In("[{%}]", rule))); }

Value Binding(std::string_view role, std::string_view subject) {
  return Named("a")
      .With("roleRef", Json(In(R"({"apiGroup": "rbac.authorization.k8s.io", %})", role)))
      .With("subjects", Json(In("[{%}]", subject)));
}

constexpr std::string_view kView = R"("kind": "ClusterRole", "name": "view")";

}  // namespace

BEHAVIOUR("validation/rbac/rules") {
  const std::string first = "rules[0]";
  const std::string_view paths = R"("verbs": ["get"], "nonResourceURLs": ["/healthz"])";
  ExpectAccepted(
      t, kClusterRoles,
      {{"paths", RoleWith(paths)},
       {"roles that are gathered",
        Named("a").With("aggregationRule", Json(R"({"clusterRoleSelectors": [{"matchLabels": {"a": "b"}}]})"))}});
  ExpectRefused(t, kClusterRoles,
                {{"nothing that is gathered", Named("a").With("aggregationRule", Value::EmptyObject()),
                  "aggregationRule.clusterRoleSelectors", kRequired},
                 {"paths and resources", RoleWith(std::string(paths) + R"(, "apiGroups": [""], "resources": ["pods"])"),
                  first + ".nonResourceURLs"}});
  ExpectRefused(t, kRoles,
                {{"paths of a namespace", RoleWith(paths), first + ".nonResourceURLs"},
                 {"no verb", RoleWith(R"("apiGroups": [""], "resources": ["pods"])"), first + ".verbs", kRequired},
                 {"no group", RoleWith(R"("verbs": ["get"], "resources": ["pods"])"), first + ".apiGroups", kRequired},
                 {"no resource", RoleWith(R"("verbs": ["get"], "apiGroups": [""])"), first + ".resources", kRequired}});
}

BEHAVIOUR("validation/rbac/bindings") {
  const auto to = [](std::string_view subject) { return Binding(kView, subject); };
  const std::string subject = "subjects[0]";
  const std::string_view account = R"("kind": "ServiceAccount", "name": "a")";
  t.Cite("00b8cb60e4");
  ExpectAccepted(t, kRoleBindings,
                 {{"an account beside it", to(account)},
                  {"a user of any name", to(R"("kind": "User", "name": "a b@c")")},
                  {"nobody", to(account).Without("subjects")}});
  t.EndCitation();
  ExpectRefused(t, kRoleBindings,
                {{"an account of a group",
                  to(R"("kind": "ServiceAccount", "name": "a", "apiGroup": "rbac.authorization.k8s.io")"),
                  subject + ".apiGroup", kNotSupported},
                 {"a capital in an account", to(R"("kind": "ServiceAccount", "name": "A")"), subject + ".name"},
                 {"a user of another group", to(R"("kind": "User", "name": "a", "apiGroup": "apps")"),
                  subject + ".apiGroup", kNotSupported},
                 {"no name", to(R"("kind": "Group")"), subject + ".name", kRequired},
                 {"an unknown subject", to(R"("kind": "Robot", "name": "a")"), subject + ".kind", kNotSupported},
                 {"a role of no name", Binding(R"("kind": "Role", "name": "")", account), "roleRef.name", kRequired},
                 {"a slash in a role", Binding(R"("kind": "Role", "name": "a/b")", account), "roleRef.name"}});
  // The escalation check comes before validation, and fails with 500 unless the user is in system:masters.
  const Context::ApiResult unknown =
      t.Create(kRoleBindings, Binding(R"("kind": "Job", "name": "a")", account), {.dry_run = true});
  t.Expect(!unknown.ok() &&
               (unknown.error().code() == 422 || t.Says(unknown.error().message(), "unsupported role reference kind")),
           "a binding of an unknown kind of role is refused");
  ExpectRefused(t, kClusterRoleBindings,
                {{"an account of no namespace", to(account), subject + ".namespace", kRequired},
                 {"a role of no namespace", Binding(R"("kind": "Role", "name": "a")", R"("kind": "User", "name": "a")"),
                  "roleRef.kind", kNotSupported}});
  t.MustCreate(kRoleBindings, to(account));
  ExpectRefused(t, Changed{kRoleBindings, "a"},
                {{"another role", Json(R"({"roleRef": {"name": "edit"}})"), "roleRef"}});
}

BEHAVIOUR("validation/rbac/accounts-without-namespace-are-the-bindings-own") {
  t.MustCreate(kRoleBindings, Binding(kView, R"("kind": "ServiceAccount", "name": "robot")"));
  const auto may_read_pods = [&](const std::string& ns) {
    const Value what = Obj({{"verb", "get"}, {"resource", "pods"}, {"namespace", t.ns()}});
    const Value who = "system:serviceaccount:" + ns + ":robot";
    const Value review = Obj({{"spec", Obj({{"user", who}, {"resourceAttributes", what}})}});
    return t.Must(t.Create(kSubjectReviews, review), "a question")["status"]["allowed"].AsBool();
  };
  t.Eventually("the account beside the binding has the role", [&] { return may_read_pods(t.ns()); });
  t.Expect(!may_read_pods("default"), "one of that name elsewhere has not");
}

}  // namespace kp::conformance
