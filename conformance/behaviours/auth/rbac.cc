// Role-based access control: what roles and bindings grant, and what they do not.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"

namespace kp::conformance {

using client::kClusterRoleBindings;
using client::kClusterRoles;
using client::kConfigMaps;
using client::kPods;
using client::kReplicaSets;
using client::kRoleBindings;
using client::kRoles;
using client::PatchType;

namespace {

Value ReadConfigMaps() { return Arr({Rule({"get", "list"}, {""}, {"configmaps"})}); }

// A namespace beside the test's own.
std::string OtherNamespace(Context& t) {
  return NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
}

}  // namespace

BEHAVIOUR("auth/rbac/denies-what-nothing-allows") {
  std::string user = NewUser(t);
  t.ns();
  t.Cite("799f5b9baf 7e46d4ae6c 94d15fa91e c7a67195b4");
  t.As({.user = user}, [&] {
    auto list = t.List(kPods);
    t.ExpectError(list, 403, "Forbidden",
                  "pods is forbidden: User \"" + user +
                      "\" cannot list resource \"pods\" in API group \"\" in the "
                      "namespace \"" +
                      t.ns() + "\"");
    t.ExpectError(t.Create(kConfigMaps, ConfigMap("a")), 403, "Forbidden", "cannot create resource \"configmaps\"");
    t.ExpectError(t.Delete(kReplicaSets, "web"), 403, "Forbidden",
                  "replicasets.apps \"web\" is forbidden: User \"" + user +
                      "\" cannot delete resource \"replicasets\" in API group \"apps\"");
    t.ExpectError(t.GetAt({client::kNodes, "", "node-1", ""}), 403, "Forbidden", "at the cluster scope");
    Exchange metrics = MustSend(t, "GET", "/metrics", 403);
    t.ExpectSays(metrics.body["message"].AsString(), "cannot get path \"/metrics\"");
  });
  t.EndCitation();
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("auth/rbac/role-grants-in-its-namespace-only") {
  std::string user = NewUser(t);
  std::string other = OtherNamespace(t);
  t.Cite("fc66d45b61");
  Grant(t, user, "reader", ReadConfigMaps());
  t.Cite("0e02afe67c 2435831804 46d25aa4c4 5e3797cc5c 7635fc8902 83ca246363 a25639eb23");
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the user may get ConfigMaps here");
  t.Cite("0e02afe67c 2435831804 46d25aa4c4 5432000d7c 5e3797cc5c 7e7683ba9b 83ca246363 a25639eb23");
  t.As({.user = user}, [&] {
    t.MustList(kConfigMaps);
    t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
    t.ExpectError(t.Create(kConfigMaps, ConfigMap("a")), 403, "Forbidden");
    t.ExpectError(t.Delete(kConfigMaps, "a"), 403, "Forbidden");
    t.ExpectError(t.List(client::kSecrets), 403, "Forbidden");
    t.ExpectError(t.ListAt({kConfigMaps, other, "", ""}, {}), 403, "Forbidden");
    t.ExpectError(t.ListAt({kConfigMaps, "", "", ""}, {}), 403, "Forbidden", "at the cluster scope");
  });
}

BEHAVIOUR("auth/rbac/cluster-role-by-role-binding") {
  std::string user = NewUser(t);
  std::string other = OtherNamespace(t);
  std::string role = t.UniqueName("kp-reader");
  t.MustCreate(kClusterRoles, Role("ClusterRole", role, ReadConfigMaps()));
  t.MustCreate(kRoleBindings, Binding("RoleBinding", "b", "ClusterRole", role, Arr({UserSubject(user)})));
  t.Cite("c2b5c5a79b");
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the user may get ConfigMaps where the binding is");
  t.Expect(!MayGet(t, user, {kConfigMaps, other, "a", ""}), "nothing in other namespaces");
}

BEHAVIOUR("auth/rbac/cluster-role-binding-grants-everywhere") {
  std::string user = NewUser(t);
  std::string other = OtherNamespace(t);
  std::string role = t.UniqueName("kp-reader");
  Value rules = Arr({Rule({"get", "list"}, {""}, {"configmaps", "nodes"})});
  t.Cite("c69c082860 fc66d45b61");
  t.MustCreate(kClusterRoles, Role("ClusterRole", role, rules));
  t.MustCreate(kClusterRoleBindings,
               Binding("ClusterRoleBinding", role, "ClusterRole", role, Arr({UserSubject(user)})));
  t.Cite("2c4b877360 679f8b54a0 a25639eb23 c2b5c5a79b cbe6547e64");
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the user may get ConfigMaps here");
  t.Cite("2c4b877360 679f8b54a0 a0df2a5d32 a25639eb23 c2b5c5a79b cbe6547e64");
  t.As({.user = user}, [&] {
    t.Must(t.ListAt({kConfigMaps, other, "", ""}, {}), "list in another namespace");
    t.Must(t.ListAt({kConfigMaps, "", "", ""}, {}), "list in all namespaces");
    t.Must(t.ListAt({client::kNodes, "", "", ""}, {}), "list nodes");
    t.ExpectError(t.List(kPods), 403, "Forbidden");
  });
}

BEHAVIOUR("auth/rbac/resource-names-restrict") {
  std::string user = NewUser(t);
  Value rule = Rule({"get", "update", "list", "create"}, {""}, {"configmaps"}).With("resourceNames", Arr({"a"}));
  Grant(t, user, "one", Arr({rule}));
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the user may get the named one");
  t.As({.user = user}, [&] {
    t.MustUpdate(kConfigMaps, ConfigMap("a", Obj({{"k", "v"}})));
    t.ExpectError(t.Get(kConfigMaps, "b"), 403, "Forbidden");
    t.ExpectError(t.List(kConfigMaps), 403, "Forbidden");
    t.ExpectEq(NamesOf(t.MustList(kConfigMaps, {.field_selector = "metadata.name=a"})), "a", "the list of that name");
    t.ExpectError(t.Create(kConfigMaps, ConfigMap("c")), 403, "Forbidden");
  });
}

BEHAVIOUR("auth/rbac/subresources-are-granted-apart") {
  std::string user = NewUser(t);
  std::string scaler = NewUser(t, "scaler");
  Grant(t, user, "editor", Arr({Rule({"get", "update", "patch"}, {"apps"}, {"replicasets"})}));
  Grant(t, scaler, "scaler", Arr({Rule({"get", "patch"}, {"apps"}, {"replicasets/scale"})}));
  t.MustCreate(kReplicaSets, ReplicaSet("web", 0, Obj({{"app", "web"}})));
  Value none = Obj({{"spec", Obj({{"replicas", 0}})}});
  AwaitMayGet(t, user, {kReplicaSets, t.ns(), "web", ""}, true, "the editor may get");
  AwaitMayGet(t, scaler, {kReplicaSets, t.ns(), "web", "scale"}, true, "the scaler may get the scale");
  t.Cite("88ea7c9344");
  t.As({.user = user}, [&] {
    t.MustPatch(kReplicaSets, "web", PatchType::kMerge, none);
    t.ExpectError(t.Patch(kReplicaSets, "web", PatchType::kMerge, none, "scale"), 403, "Forbidden",
                  "\"replicasets/scale\"");
    t.ExpectError(t.Patch(kReplicaSets, "web", PatchType::kMerge, Obj({{"status", Obj({{"replicas", 0}})}}), "status"),
                  403, "Forbidden", "\"replicasets/status\"");
  });
  t.As({.user = scaler}, [&] {
    t.Must(t.Patch(kReplicaSets, "web", PatchType::kMerge, none, "scale"), "patch the scale");
    t.ExpectError(t.Get(kReplicaSets, "web"), 403, "Forbidden");
  });
}

BEHAVIOUR("auth/rbac/subjects-are-users-groups-and-accounts") {
  NeedLogins(t);
  t.MustCreate(kRoles, Role("Role", "reader", ReadConfigMaps()));
  std::string group = t.UniqueName("group");
  t.MustCreate(client::kServiceAccounts, Named("robot"));
  t.MustCreate(kRoleBindings, Binding("RoleBinding", "b", "Role", "reader",
                                      Arr({GroupSubject(group), AccountSubject(t.ns(), "robot")})));
  std::string user = NewUser(t);
  t.Cite("2990ce72ef b2f01d0083 d03723b563");
  t.Eventually("a member of the group may list", [&] {
    bool may = false;
    t.As({.user = user, .groups = {group}}, [&] { may = t.List(kConfigMaps).ok(); });
    return may;
  });
  t.As({.user = user}, [&] { t.ExpectError(t.List(kConfigMaps), 403, "Forbidden"); });
  std::string robot = RequestToken(t, "robot")["status"]["token"].str();
  std::string other = RequestToken(t, "default")["status"]["token"].str();
  t.Cite("2990ce72ef 602a6af323 8009688995 b2f01d0083 d03723b563");
  t.As({.bearer_token = robot}, [&] { t.MustList(kConfigMaps); });
  t.As({.bearer_token = other}, [&] { t.ExpectError(t.List(kConfigMaps), 403, "Forbidden"); });
}

BEHAVIOUR("auth/rbac/takes-effect-and-is-revoked-at-once") {
  std::string user = NewUser(t);
  client::ObjectRef ref{kConfigMaps, t.ns(), "a", ""};
  t.Step("bind a role that does not exist yet");
  t.Cite("12ef6d70b1 93dc33feb2 a95543e6c4 fe4dc22ef9");
  t.MustCreate(kRoleBindings, Binding("RoleBinding", "b", "Role", "late", Arr({UserSubject(user)})));
  t.Expect(!MayGet(t, user, ref), "a missing role grants nothing");
  t.MustCreate(kRoles, Role("Role", "late", ReadConfigMaps()));
  AwaitMayGet(t, user, ref, true, "the role takes effect once it exists");
  t.Cite("12ef6d70b1 93dc33feb2 fe4dc22ef9");
  t.MustUpdate(kRoles, Role("Role", "late", Arr({Rule({"list"}, {""}, {"configmaps"})})));
  AwaitMayGet(t, user, ref, false, "a verb removed from the role is denied");
  t.MustUpdate(kRoles, Role("Role", "late", ReadConfigMaps()));
  AwaitMayGet(t, user, ref, true, "and granted again");
  t.Cite("93dc33feb2");
  t.MustDelete(kRoleBindings, "b");
  AwaitMayGet(t, user, ref, false, "without the binding nothing is granted");
}

BEHAVIOUR("auth/rbac/role-ref-never-changes") {
  for (const char* name : {"one", "two"}) t.MustCreate(kRoles, Role("Role", name, Arr({})));
  t.MustCreate(kRoleBindings, Binding("RoleBinding", "b", "Role", "one", Arr({UserSubject("x")})));
  Value other = Binding("RoleBinding", "b", "Role", "two", Arr({UserSubject("x")}));
  t.Cite("d0c0304854");
  ExpectCause(t, t.MustFail(t.Update(kRoleBindings, other), 422, "Invalid"), "roleRef", "FieldValueInvalid");
  Value subjects = Arr({UserSubject("y")});
  t.MustUpdate(kRoleBindings, Binding("RoleBinding", "b", "Role", "one", subjects));
  Value now = t.MustGet(kRoleBindings, "b");
  t.ExpectEq(now["roleRef"]["name"], "one", "the role of the binding");
  t.ExpectEq(now["subjects"][0]["name"], "y", "its subject");
}

BEHAVIOUR("auth/rbac/nobody-grants-what-he-does-not-hold") {
  std::string user = NewUser(t);
  Value own = Rule({"get", "list", "create", "update"}, {"rbac.authorization.k8s.io"}, {"roles", "rolebindings"});
  Grant(t, user, "manager", Arr({own, Rule({"get", "list"}, {""}, {"configmaps"})}));
  t.MustCreate(kRoles, Role("Role", "secrets", Arr({Rule({"get"}, {""}, {"secrets"})})));
  AwaitMayGet(t, user, {kRoles, t.ns(), "x", ""}, true, "the user may manage roles");
  t.As({.user = user}, [&] {
    t.MustCreate(kRoles, Role("Role", "held", ReadConfigMaps()));
    const std::string_view kText = "is attempting to grant RBAC permissions not currently held";
    Value more = Arr({Rule({"get", "delete"}, {""}, {"configmaps"})});
    t.ExpectError(t.Create(kRoles, Role("Role", "more", more)), 403, "Forbidden", kText);
    t.ExpectError(t.Update(kRoles, Role("Role", "held", more)), 403, "Forbidden", kText);
    t.ExpectError(t.Create(kRoles, Role("Role", "all", Arr({Rule({"*"}, {"*"}, {"*"})}))), 403, "Forbidden", kText);
    t.Eventually("permissions that the user has can be granted, once the server has seen the role", [&] {
      return t.Create(kRoleBindings, Binding("RoleBinding", "held", "Role", "held", Arr({UserSubject("x")}))).ok();
    });
    t.ExpectError(t.Create(kRoleBindings, Binding("RoleBinding", "s", "Role", "secrets", Arr({UserSubject(user)}))),
                  403, "Forbidden", kText);
  });
  t.ExpectError(t.Get(kRoles, "more"), 404, "NotFound");
  t.ExpectError(t.Get(kRoleBindings, "s"), 404, "NotFound");
  t.Step("the verb bind allows it");
  Value bind = Rule({"bind"}, {"rbac.authorization.k8s.io"}, {"roles"}).With("resourceNames", Arr({"secrets"}));
  Grant(t, user, "binder", Arr({bind}));
  t.Eventually("the binding is accepted", [&] {
    bool made = false;
    t.As({.user = user}, [&] {
      made = t.Create(kRoleBindings, Binding("RoleBinding", "s", "Role", "secrets", Arr({UserSubject(user)}))).ok();
    });
    return made;
  });
}

BEHAVIOUR("auth/rbac/apply-creates-for-those-who-may-create") {
  const std::string user = NewUser(t);
  const auto apply = [&](const char* name) {
    const Value object = ConfigMap(name).With("apiVersion", "v1").With("kind", "ConfigMap");
    return t.Patch(kConfigMaps, name, PatchType::kApply, object, "", {.field_manager = "ann"});
  };
  t.MustCreate(kConfigMaps, ConfigMap("there"));
  Grant(t, user, "changes", Arr({Rule({"get", "patch"}, {""}, {"configmaps"})}));
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "there", ""}, true, "the user may get and patch ConfigMaps");
  t.Cite("799f5b9baf");
  t.As({.user = user}, [&] {
    t.Must(apply("there"), "apply to an existing object");
    t.ExpectError(apply("missing"), 403, "Forbidden");
  });
  t.EndCitation();
  t.ExpectError(t.Get(kConfigMaps, "missing"), 404, "NotFound");
}

BEHAVIOUR("auth/rbac/paths-are-granted-by-cluster-roles") {
  std::string user = NewUser(t);
  std::string role = t.UniqueName("kp-paths");
  Value rule = Obj({{"verbs", Arr({"get"})}, {"nonResourceURLs", Arr({"/metrics", "/openapi/*"})}});
  t.MustCreate(kClusterRoles, Role("ClusterRole", role, Arr({rule})));
  t.MustCreate(kClusterRoleBindings,
               Binding("ClusterRoleBinding", role, "ClusterRole", role, Arr({UserSubject(user)})));
  t.Cite("eaee4f1fe0");
  t.Eventually("the user may read /metrics", [&] {
    int status = 0;
    t.As({.user = user}, [&] { status = Send(t, "GET", "/metrics", {.accept = "*/*"}).status; });
    return status == 200;
  });
  t.As({.user = user}, [&] {
    MustSend(t, "GET", "/openapi/v3", 200);
    MustSend(t, "GET", "/metrics/none", 403, {.accept = "*/*"});
  });
  t.EndCitation();
  ExpectCause(t, t.MustFail(t.Create(kRoles, Role("Role", "paths", Arr({rule}))), 422, "Invalid"),
              "rules[0].nonResourceURLs", "FieldValueInvalid");
}

BEHAVIOUR("auth/rbac/cluster-roles-are-put-together-by-label") {
  const std::string label = t.UniqueName("part");
  const std::string whole = t.UniqueName("kp-whole");
  const Value selector = Obj({{"matchLabels", Obj({{label, "true"}})}});
  t.MustCreate(kClusterRoles, Role("ClusterRole", whole, Value::EmptyArray())
                                  .With("aggregationRule", Obj({{"clusterRoleSelectors", Arr({selector})}})));
  const Value widgets = Rule({"get"}, {"kubeproof.test"}, {"widgets"});
  const Value part = Role("ClusterRole", t.UniqueName("kp-part"), Arr({widgets}));
  const std::string view = "rbac.authorization.k8s.io/aggregate-to-view";
  t.MustCreate(kClusterRoles, WithLabels(part, Obj({{label, "true"}, {view, "true"}})));
  t.EventuallyObject(kClusterRoles, whole, "it has the rules of the role with the label",
                     [&](const Value& role) { return role["rules"] == Arr({widgets}); });
  t.Step("view, edit and admin are aggregated in the same way");
  t.Cite("322d1c244c d26c33c2ab");
  for (const char* name : {"view", "edit", "admin"}) {
    t.EventuallyObject(kClusterRoles, name, "it has the rule", [&](const Value& role) {
      return std::ranges::any_of(role["rules"].items(), [&](const Value& rule) { return rule == widgets; });
    });
  }
  t.EndCitation();
  t.MustDelete(kClusterRoles, NameOf(part));
  t.EventuallyObject(kClusterRoles, whole, "the rules are removed with that role",
                     [](const Value& role) { return role["rules"].empty(); });
}

BEHAVIOUR("auth/rbac/default-roles-allow-what-they-say") {
  std::string viewer = NewUser(t, "viewer");
  std::string editor = NewUser(t, "editor");
  std::string admin = NewUser(t, "admin");
  for (const auto& [user, role] : {std::pair{viewer, "view"}, std::pair{editor, "edit"}, std::pair{admin, "admin"}}) {
    t.MustCreate(kRoleBindings, Binding("RoleBinding", role, "ClusterRole", role, Arr({UserSubject(user)})));
    AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, std::string(role) + " may get ConfigMaps");
  }
  t.As({.user = viewer}, [&] {
    t.ExpectError(t.List(client::kSecrets), 403, "Forbidden");
    t.ExpectError(t.List(kRoles), 403, "Forbidden");
    t.ExpectError(t.Create(kConfigMaps, ConfigMap("a")), 403, "Forbidden");
  });
  t.As({.user = editor}, [&] {
    t.MustList(client::kSecrets);
    t.MustCreate(kConfigMaps, ConfigMap("a"));
    t.ExpectError(t.Create(kRoles, Role("Role", "r", ReadConfigMaps())), 403, "Forbidden");
  });
  t.As({.user = admin}, [&] {
    t.MustCreate(kRoles, Role("Role", "r", ReadConfigMaps()));
    t.ExpectError(t.DeleteAt({client::kNamespaces, "", t.ns(), ""}), 403, "Forbidden");
    t.ExpectError(t.ListAt({client::kNodes, "", "", ""}, {}), 403, "Forbidden");
  });
  t.Cite("daae6229e9");
  t.Expect(t.Get(kClusterRoles, "cluster-admin").ok(), "the role cluster-admin exists");
}

BEHAVIOUR("auth/rbac/masters-need-no-role") {
  const std::string user = t.UniqueName("user");
  const auto allowed = [&](std::string_view group) {
    const Value asked =
        Obj({{"verb", "escalate"}, {"group", "rbac.authorization.k8s.io"}, {"resource", "clusterroles"}});
    const Value spec = Obj({{"user", user}, {"groups", Arr({group})}, {"resourceAttributes", asked}});
    const Value review =
        Obj({{"apiVersion", "authorization.k8s.io/v1"}, {"kind", "SubjectAccessReview"}, {"spec", spec}});
    return t.Must(t.CreateAt({kSubjectReviews, "", "", ""}, review), "ask about the user")["status"]["allowed"]
        .AsBool();
  };
  const client::ObjectRef binding{client::kClusterRoleBindings, "", "cluster-admin", ""};
  t.Cite("daae6229e9");
  const Value kept = t.Must(t.GetAt(binding), "read the binding of that group");
  t.Cite("889ba25d14 fcc1278011");
  // An API server that restarts would create it again.
  t.Once([&] {
    t.Must(t.DeleteAt(binding), "delete it");
    t.Eventually("no binding names the group", [&] { return !t.GetAt(binding).ok(); });
    t.Sleep(1s);
    t.Expect(allowed("system:masters"), "a member of system:masters may do everything");
    t.Expect(!allowed("system:others"), "a member of another group may not");
    const Value meta = Obj({{"name", "cluster-admin"},
                            {"labels", kept["metadata"]["labels"]},
                            {"annotations", kept["metadata"]["annotations"]}});
    t.Must(t.CreateAt({client::kClusterRoleBindings, "", "", ""}, kept.With("metadata", meta)), "create it again");
  });
}

}  // namespace kp::conformance
