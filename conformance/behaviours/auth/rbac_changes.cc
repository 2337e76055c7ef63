// RBAC with similar names, after edits, and the prevention of privilege escalation in updates.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/auth/grants.h"

namespace kp::conformance {

using client::kRoleBindings;
using client::kRoles;
using client::PatchType;
using things::Parsed;

namespace {

constexpr char kRbacGroup[] = "rbac.authorization.k8s.io";
constexpr char kUnusedGroup[] = "kubeproof.test";

Value GetRule(std::string_view resource) {
  return Rule({"get"}, {kUnusedGroup}, {}).With("resources", Arr({resource}));
}

// Waits until the user may get exactly the `expected` ones of the resources a, b and c.
void AwaitReadable(Context& t, const std::string& user, const std::string& expected) {
  t.Eventually(user + " may get exactly [" + expected + "]", [&] {
    std::string readable;
    for (const char* resource : {"a", "b", "c"}) {
      const Value attributes =
          Obj({{"namespace", t.ns()}, {"verb", "get"}, {"group", kUnusedGroup}, {"resource", resource}});
      const Value review = Obj({{"spec", Obj({{"user", user}, {"resourceAttributes", attributes}})}});
      if (t.Must(t.CreateAt({kSubjectReviews, "", "", ""}, review), "review")["status"]["allowed"].AsBool())
        readable += resource;
    }
    return readable == expected;
  });
}

// A user who may write Roles and RoleBindings, get the resource a, and do what `rules` allow.
std::string NewRoleEditor(Context& t, const Value& rules) {
  const std::string user = NewUser(t);
  Grant(t, user, "editor",
        rules.Append(GetRule("a")).Append(Rule({"create", "patch"}, {kRbacGroup}, {"roles", "rolebindings"})));
  AwaitReadable(t, user, "a");
  return user;
}

void ExpectEscalation(Context& t, const Context::ApiResult& result) {
  t.ExpectError(result, 403, "Forbidden", "not currently held");
}

}  // namespace

BEHAVIOUR("auth/rbac/bindings-are-independent") {
  const std::string user = NewUser(t);
  const std::string name = t.UniqueName("role");
  const Value subjects = Arr({UserSubject(user + "-other"), UserSubject(user)});
  t.MustCreate(client::kClusterRoles, Role("ClusterRole", name, Arr({GetRule("b")})));
  t.MustCreate(kRoleBindings, Binding("RoleBinding", "a", "Role", name, subjects));
  for (const std::string& binding : {name, name + "-2"}) {
    t.MustCreate(kRoleBindings, Binding("RoleBinding", binding, "ClusterRole", name, subjects));
  }
  AwaitReadable(t, user, "b");
  t.Step("create the missing Role, and delete the binding of the same name");
  t.MustCreate(kRoles, Role("Role", name, Arr({GetRule("a")})));
  t.MustDelete(kRoleBindings, name);
  AwaitReadable(t, user, "ab");
  t.Step("replace the rules of the ClusterRole");
  t.MustPatch(client::kClusterRoles, name, PatchType::kMerge, Obj({{"rules", Arr({GetRule("c")})}}));
  AwaitReadable(t, user, "ac");
  t.Step("remove one subject");
  t.MustPatch(kRoleBindings, name + "-2", PatchType::kMerge, Obj({{"subjects", Arr({subjects[0]})}}));
  AwaitReadable(t, user, "a");
  t.Step("delete the Role");
  t.MustDelete(kRoles, name);
  AwaitReadable(t, user, "");
  AwaitReadable(t, user + "-other", "c");
  t.Step("remove all rules");
  t.MustPatch(client::kClusterRoles, name, PatchType::kMerge, Parsed("{rules: null}"));
  AwaitReadable(t, user + "-other", "");
}

BEHAVIOUR("auth/rbac/subjects-match-by-kind-and-namespace") {
  const std::string group = NewUser(t);
  const std::string other = t.ns() + "-other";
  t.MustCreate(kRoles, Role("Role", "r", Arr({GetRule("a")})));
  t.MustCreate(kRoleBindings,
               Binding("RoleBinding", "r", "Role", "r",
                       Arr({GroupSubject(group), AccountSubject("", "local"), AccountSubject(other, "foreign")})));
  const std::string here = "system:serviceaccount:" + t.ns();
  const std::string there = "system:serviceaccount:" + other;
  t.Cite("9a6e845755 aa396c251f ca260d7305");
  for (const std::string& user : {here + ":local", there + ":foreign"}) AwaitReadable(t, user, "a");
  t.Cite("aa396c251f ca260d7305");
  for (const std::string& user : {there + ":local", here + ":foreign", here + ":local2", group})
    AwaitReadable(t, user, "");
}

BEHAVIOUR("auth/rbac/escalation-is-checked-for-each-permission") {
  const auto named = [](const char* resource, Words names) {
    return GetRule(resource).With("resourceNames", Texts(names));
  };
  const std::string user = NewRoleEditor(
      t, Arr({named("b", {"one", "two"}), GetRule("*/scale"), Rule({"list"}, {kUnusedGroup}, {"a", "c"})}));
  t.As({.user = user}, [&] {
    const auto create = [&](const Value& rule) {
      return t.Create(kRoles, Role("Role", "r", Arr({GetRule("a"), rule})), {.dry_run = true});
    };
    for (const Value& rule :
         {named("a", {"any"}), named("b", {"two"}), GetRule("c/scale"), Rule({"get", "list"}, {kUnusedGroup}, {"a"})}) {
      t.Must(create(rule), "grant permissions that the user has");
    }
    for (const Value& rule : {GetRule("b"), named("b", {"one", "three"}), GetRule("a/status"), GetRule("*"),
                              Rule({"*"}, {kUnusedGroup}, {"a"}), Rule({"get"}, {kUnusedGroup, "other.test"}, {"a"}),
                              Rule({"list", "get"}, {kUnusedGroup}, {"a", "c"})}) {
      ExpectEscalation(t, create(rule));
    }
  });
}

BEHAVIOUR("auth/rbac/escalation-is-checked-in-updates") {
  const std::string holder = NewUser(t);
  for (const char* name : {"plain", "bind", "escalate"}) Grant(t, holder, name, Arr({GetRule("b")}));
  const std::string user =
      NewRoleEditor(t, Arr({Rule({"bind"}, {kRbacGroup}, {"roles"}).With("resourceNames", Arr({"bind"})),
                            Rule({"escalate"}, {kRbacGroup}, {"roles"}).With("resourceNames", Arr({"escalate"})),
                            Rule({"bind"}, {kRbacGroup}, {"clusterroles"}).With("resourceNames", Arr({"plain"}))}));
  t.As({.user = user}, [&] {
    const auto patch = [&](const client::Resource& resource, const char* name, const Value& change) {
      return t.Patch(resource, name, PatchType::kMerge, change, "", {.dry_run = true});
    };
    const Value rules = Obj({{"rules", Arr({GetRule("c")})}});
    const Value subjects = Obj({{"subjects", Arr({UserSubject(user)})}});
    t.Must(patch(kRoles, "escalate", rules), "change rules with the escalate verb");
    for (const char* name : {"plain", "bind"}) ExpectEscalation(t, patch(kRoles, name, rules));
    t.Must(patch(kRoleBindings, "bind", subjects), "change subjects with the bind verb");
    for (const char* name : {"plain", "escalate"}) ExpectEscalation(t, patch(kRoleBindings, name, subjects));
    for (const client::Resource& resource : {kRoles, kRoleBindings}) {
      t.Step("change only metadata");
      ExpectEscalation(t, patch(resource, "plain", Parsed("{metadata: {labels: {a: b}}}")));
      ExpectEscalation(t, patch(resource, "plain", Parsed("{metadata: {annotations: {a: b}}}")));
      t.Must(patch(resource, "plain", Parsed("{metadata: {finalizers: [orphan]}}")), "change the finalizers");
    }
  });
}

BEHAVIOUR("auth/rbac/a-binding-without-subjects-grants-nothing") {
  const std::string name = t.UniqueName("role");
  t.MustCreate(client::kClusterRoles, Role("ClusterRole", name, Arr({GetRule("a")})));
  t.Cite("fa6de7e9a4");
  for (const auto& [resource, kind] :
       {std::pair(kRoleBindings, "RoleBinding"), {client::kClusterRoleBindings, "ClusterRoleBinding"}}) {
    const std::string user = NewUser(t);
    const Value subjects = Arr({UserSubject(user)});
    t.MustCreate(resource, Binding(kind, name, "ClusterRole", name, subjects));
    AwaitReadable(t, user, "a");
    t.Step(std::string("remove the only subject of the ") + kind);
    t.MustPatch(resource, name, PatchType::kMerge, Parsed("{subjects: []}"));
    AwaitReadable(t, user, "");
    t.Step("add it again");
    t.MustPatch(resource, name, PatchType::kMerge, Obj({{"subjects", subjects}}));
    AwaitReadable(t, user, "a");
  }
}

}  // namespace kp::conformance
