#include "reference/apiserver/auth/bootstrap_roles.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "reference/apiserver/auth/controller_roles.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kGroup = "rbac.authorization.k8s.io";
constexpr std::string_view kAutoUpdate = "rbac.authorization.kubernetes.io/autoupdate";

// One rule as "verbs @ groups @ resources", perhaps with "@ names"; a group of "core" is "". Paths: "get @
// /healthz,/livez".
PolicyRule Rule(std::string_view text) {
  const auto list = [](std::string_view part) {
    std::vector<std::string> out;
    for (std::string_view item : Split(Trim(part), ',')) out.emplace_back(item == "core" ? "" : item);
    return out;
  };
  const std::vector<std::string_view> parts = Split(text, '@');
  if (parts.size() == 2) return {.verbs = list(parts[0]), .paths = list(parts[1])};
  PolicyRule rule{.verbs = list(parts[0]), .groups = list(parts[1]), .resources = list(parts[2])};
  if (parts.size() == 4) rule.names = list(parts[3]);
  return rule;
}

constexpr std::string_view kWriteEvents = "create,patch,update @ core,events.k8s.io @ events";
constexpr std::string_view kAggregateTo = "rbac.authorization.k8s.io/aggregate-to-";
constexpr std::string_view kAggregated = "system:aggregate-to-";

struct Role {
  std::string_view name;
  std::vector<std::string_view> rules;
  std::vector<std::string_view> part_of = {};  // "view", "edit", "admin": has the label that they select
  bool aggregated = false;                     // selects others; its rules are those that a controller would find
};

const std::vector<std::string_view> kViewRules = {
    "get,list,watch @ core @ configmaps,endpoints,persistentvolumeclaims,pods,replicationcontrollers,"
    "replicationcontrollers/scale,serviceaccounts,services,persistentvolumeclaims/status,pods/log,pods/status,"
    "replicationcontrollers/status,services/status,bindings,events,limitranges,namespaces,namespaces/status,"
    "resourcequotas,resourcequotas/status",
    "get,list,watch @ discovery.k8s.io @ endpointslices",
    "get,list,watch @ apps @ controllerrevisions,daemonsets,daemonsets/status,deployments,deployments/scale,"
    "deployments/status,replicasets,replicasets/scale,replicasets/status,statefulsets,statefulsets/scale,"
    "statefulsets/status",
    "get,list,watch @ autoscaling @ horizontalpodautoscalers,horizontalpodautoscalers/status",
    "get,list,watch @ batch @ cronjobs,cronjobs/status,jobs,jobs/status",
    "get,list,watch @ extensions @ daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,"
    "ingresses,ingresses/status,networkpolicies,replicasets,replicasets/scale,replicasets/status,"
    "replicationcontrollers/scale",
    "get,list,watch @ policy @ poddisruptionbudgets,poddisruptionbudgets/status",
    "get,list,watch @ networking.k8s.io @ ingresses,ingresses/status,networkpolicies",
    "get,list,watch @ resource.k8s.io @ resourceclaims,resourceclaims/status,resourceclaimtemplates",
};

const std::vector<std::string_view> kMetricsRules = {"get,list,watch @ metrics.k8s.io @ nodes,pods"};

const std::vector<std::string_view> kEditRules = {
    "get,list,watch @ core @ pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy",
    "impersonate @ core @ serviceaccounts",
    "create,delete,deletecollection,patch,update @ core @ pods,pods/attach,pods/exec,pods/portforward,pods/proxy",
    "create @ core @ pods/eviction",
    "create,delete,deletecollection,patch,update @ core @ configmaps,events,persistentvolumeclaims,"
    "replicationcontrollers,replicationcontrollers/scale,secrets,serviceaccounts,services,services/proxy",
    "create @ core @ serviceaccounts/token",
    "create,delete,deletecollection,patch,update @ apps @ daemonsets,deployments,deployments/rollback,"
    "deployments/scale,replicasets,replicasets/scale,statefulsets,statefulsets/scale",
    "create,delete,deletecollection,patch,update @ autoscaling @ horizontalpodautoscalers",
    "create,delete,deletecollection,patch,update @ batch @ cronjobs,jobs",
    "create,delete,deletecollection,patch,update @ extensions @ daemonsets,deployments,deployments/rollback,"
    "deployments/scale,ingresses,networkpolicies,replicasets,replicasets/scale,replicationcontrollers/scale",
    "create,delete,deletecollection,patch,update @ policy @ poddisruptionbudgets",
    "create,delete,deletecollection,patch,update @ networking.k8s.io @ ingresses,networkpolicies",
    "create,delete,deletecollection,patch,update @ resource.k8s.io @ resourceclaims,resourceclaimtemplates",
    "create,delete,deletecollection,get,list,patch,update,watch @ coordination.k8s.io @ leases",
};

const std::vector<std::string_view> kAdminRules = {
    "create @ authorization.k8s.io @ localsubjectaccessreviews",
    "create,delete,deletecollection,get,list,patch,update,watch @ rbac.authorization.k8s.io @ rolebindings,roles",
};

std::vector<std::string_view> Together(std::initializer_list<const std::vector<std::string_view>*> parts) {
  std::vector<std::string_view> out;
  for (const auto* part : parts) out.insert(out.end(), part->begin(), part->end());
  return out;
}

std::vector<Role> UserRoles() {
  return {
      {"cluster-admin", {"* @ * @ *", "* @ *"}},
      {"admin", Together({&kEditRules, &kMetricsRules, &kViewRules, &kAdminRules}), {}, true},
      {"edit", Together({&kEditRules, &kMetricsRules, &kViewRules}), {"admin"}, true},
      {"view", Together({&kViewRules, &kMetricsRules}), {"edit"}, true},
      {"system:aggregate-to-admin", kAdminRules, {"admin"}},
      {"system:aggregate-to-edit", kEditRules, {"edit"}},
      {"system:aggregate-to-view", kViewRules, {"view"}},
      // Not "system:aggregated-metrics-reader": servers of metrics bring that one, and applying it would conflict.
      {"kubeproof:metrics-reader", kMetricsRules, {"admin", "edit", "view"}},
      {"system:discovery",
       {"get @ /api,/api/*,/apis,/apis/*,/healthz,/livez,/openapi,/openapi/*,/readyz,/version,/version/"}},
      {"system:public-info-viewer", {"get @ /healthz,/livez,/readyz,/version,/version/"}},
      {"system:monitoring",
       {"get @ /healthz,/healthz/*,/livez,/livez/*,/metrics,/metrics/slis,/readyz,/readyz/*",
        "get @ core @ nodes/metrics"}},
      {"system:basic-user",
       {"create @ authorization.k8s.io @ selfsubjectaccessreviews,selfsubjectrulesreviews",
        "create @ authentication.k8s.io @ selfsubjectreviews"}},
      {"system:auth-delegator",
       {"create @ authentication.k8s.io @ tokenreviews", "create @ authorization.k8s.io @ subjectaccessreviews"}},
      {"system:service-account-issuer-discovery",
       {"get @ /.well-known/openid-configuration,/.well-known/openid-configuration/,/openid/v1/jwks,/openid/v1/jwks/"}},
      {"system:cluster-trust-bundle-discovery", {"get,list,watch @ certificates.k8s.io @ clustertrustbundles"}},
      {"system:node-bootstrapper", {"create,get,list,watch @ certificates.k8s.io @ certificatesigningrequests"}},
      {"system:certificates.k8s.io:certificatesigningrequests:nodeclient",
       {"create @ certificates.k8s.io @ certificatesigningrequests/nodeclient"}},
      {"system:certificates.k8s.io:certificatesigningrequests:selfnodeclient",
       {"create @ certificates.k8s.io @ certificatesigningrequests/selfnodeclient"}},
      {"system:certificates.k8s.io:kube-apiserver-client-approver",
       {"approve @ certificates.k8s.io @ signers @ kubernetes.io/kube-apiserver-client"}},
      {"system:certificates.k8s.io:kube-apiserver-client-kubelet-approver",
       {"approve @ certificates.k8s.io @ signers @ kubernetes.io/kube-apiserver-client-kubelet"}},
      {"system:certificates.k8s.io:kubelet-serving-approver",
       {"approve @ certificates.k8s.io @ signers @ kubernetes.io/kubelet-serving"}},
      {"system:certificates.k8s.io:legacy-unknown-approver",
       {"approve @ certificates.k8s.io @ signers @ kubernetes.io/legacy-unknown"}},
  };
}

// The mode Node narrows most of them down to what the node's pods use.
const std::vector<std::string_view> kNodeRules = {
    "create @ authentication.k8s.io @ tokenreviews",
    "create @ authorization.k8s.io @ localsubjectaccessreviews,subjectaccessreviews",
    "get,list,watch @ core @ services",
    "create,get,list,watch @ core @ nodes",
    "patch,update @ core @ nodes,nodes/status",
    "create,patch,update @ core @ events",
    "create,delete,get,list,watch @ core @ pods",
    "patch,update @ core @ pods/status",
    "create @ core @ pods/eviction",
    "get,list,watch @ core @ configmaps,secrets",
    "get @ core @ persistentvolumeclaims,persistentvolumes",
    "get,patch,update @ core @ persistentvolumeclaims/status",
    "get @ core @ endpoints",
    "create,get,list,watch @ certificates.k8s.io @ certificatesigningrequests",
    "create,delete,get,patch,update @ coordination.k8s.io @ leases",
    "get @ storage.k8s.io @ volumeattachments",
    "create @ core @ serviceaccounts/token",
    "get @ core @ serviceaccounts",
    "get,list,watch @ storage.k8s.io @ csidrivers",
    "create,delete,get,patch,update @ storage.k8s.io @ csinodes",
    "get,list,watch @ node.k8s.io @ runtimeclasses",
    "get @ resource.k8s.io @ resourceclaims",
    "deletecollection @ resource.k8s.io @ resourceslices",
    "get,list,watch @ certificates.k8s.io @ clustertrustbundles",
    "create,get,list,watch @ certificates.k8s.io @ podcertificaterequests",
    // Upstream's proxy has an account of its own; ours can be a part of the kubelet.
    "get,list,watch @ discovery.k8s.io @ endpointslices",
};

std::vector<Role> ComponentRoles() {
  return {
      {"system:kube-scheduler",
       {"create,patch,update @ core,events.k8s.io @ events",
        "create,get,list,patch,update,watch @ coordination.k8s.io @ leases",
        "get,list,watch @ core @ nodes,namespaces,replicationcontrollers,services,persistentvolumeclaims,"
        "persistentvolumes",
        "patch,update @ core @ persistentvolumeclaims", "delete,get,list,watch @ core @ pods",
        "create @ core @ bindings,pods/binding", "patch,update @ core @ pods/status",
        "get,list,watch @ apps @ replicasets,statefulsets", "get,list,watch @ policy @ poddisruptionbudgets",
        "get,list,watch @ storage.k8s.io @ *", "get,list,watch @ scheduling.k8s.io @ priorityclasses",
        "get,list,watch @ resource.k8s.io @ deviceclasses,devicetaintrules,resourceslices",
        "get,list,patch,update,watch @ resource.k8s.io @ resourceclaims,resourceclaims/status",
        "create,delete @ resource.k8s.io @ resourceclaims", "patch,update @ resource.k8s.io @ resourceclaims/binding",
        "update @ core @ pods/finalizers",
        "create,delete,deletecollection,get,list,patch,update,watch @ coordination.k8s.io @ leasecandidates",
        "create @ authentication.k8s.io @ tokenreviews", "create @ authorization.k8s.io @ subjectaccessreviews"}},
      // Upstream splits it into one role a controller; ours runs all controllers under one identity, and the
      // garbage and namespace collectors among them may touch every kind.
      {"system:kube-controller-manager",
       {"create,delete,deletecollection,get,list,patch,update,watch @ * @ *", "get @ *",
        "escalate @ rbac.authorization.k8s.io @ clusterroles", "approve,attest,sign @ certificates.k8s.io @ signers"}},
      {"system:node", kNodeRules},
      {"system:node-proxier",
       // Upstream leaves host ports to the plugins of the network; ours are the proxy's.
       {"get,list,watch @ core @ endpoints,services,nodes,pods", "create,patch,update @ core,events.k8s.io @ events",
        "get,list,watch @ discovery.k8s.io @ endpointslices", "list,watch @ networking.k8s.io @ servicecidrs"}},
      {"system:kube-dns",
       {"get,list,watch @ core @ endpoints,services,namespaces,pods",
        "get,list,watch @ discovery.k8s.io @ endpointslices"}},
      {"system:volume-scheduler",
       {"get,list,patch,update,watch @ core @ persistentvolumeclaims,persistentvolumes",
        "get,list,watch @ storage.k8s.io @ storageclasses"}},
      {"system:kubelet-api-admin",
       {"get,list,proxy,watch @ core @ nodes",
        "* @ core @ nodes/configz,nodes/healthz,nodes/log,nodes/metrics,nodes/pods,nodes/proxy,nodes/stats"}},
      {"system:persistent-volume-provisioner",
       {"create,delete,get,list,watch @ core @ persistentvolumes",
        "get,list,update,watch @ core @ persistentvolumeclaims", "get,list,watch @ storage.k8s.io @ storageclasses",
        "watch @ core @ events", kWriteEvents}},
      {"system:node-problem-detector", {"get @ core @ nodes", "patch @ core @ nodes/status", kWriteEvents}},
      {"system:kube-aggregator", {"get,list,watch @ core @ endpoints,services"}},
      {"system:heapster",
       {"get,list,watch @ core @ events,namespaces,nodes,pods", "get,list,watch @ extensions @ deployments"}},
  };
}

Value Metadata(std::string_view name) {
  return api::Obj({{"name", name},
                   {"labels", api::Obj({{"kubernetes.io/bootstrapping", "rbac-defaults"}})},
                   {"annotations", api::Obj({{kAutoUpdate, "true"}})}});
}

Value ToValue(const Role& role) {
  std::vector<Value> rules;
  for (std::string_view rule : role.rules) rules.push_back(Rule(rule).ToValue());
  Value made = api::Obj({{"apiVersion", "rbac.authorization.k8s.io/v1"},
                         {"kind", "ClusterRole"},
                         {"metadata", Metadata(role.name)},
                         {"rules", Value::Array(std::move(rules))}});
  for (std::string_view whole : role.part_of)
    made = made.With({"metadata", "labels", std::string(kAggregateTo) + std::string(whole)}, "true");
  if (!role.aggregated) return made;
  const Value label = api::Obj({{std::string(kAggregateTo) + std::string(role.name), "true"}});
  return made.With({"aggregationRule", "clusterRoleSelectors"}, api::Arr({api::Obj({{"matchLabels", label}})}));
}

// Subjects as "Group/system:masters", "User/system:kube-scheduler" or "ServiceAccount/kube-dns", of kube-system.
Value BindingOf(std::string_view name, std::string_view role, const std::vector<std::string_view>& subjects) {
  std::vector<Value> list;
  for (std::string_view subject : subjects) {
    const size_t slash = subject.find('/');
    const std::string_view kind = subject.substr(0, slash);
    const Value named = api::Obj({{"kind", kind}, {"name", subject.substr(slash + 1)}});
    list.push_back(kind == "ServiceAccount" ? named.With("namespace", "kube-system") : named.With("apiGroup", kGroup));
  }
  return api::Obj({{"apiVersion", "rbac.authorization.k8s.io/v1"},
                   {"kind", "ClusterRoleBinding"},
                   {"metadata", Metadata(name)},
                   {"roleRef", api::Obj({{"apiGroup", kGroup}, {"kind", "ClusterRole"}, {"name", role}})},
                   {"subjects", Value::Array(std::move(list))}});
}

struct NamespaceRole {
  std::string_view ns;
  Role role;
  std::vector<std::string_view> subjects;
  std::string_view binding = {};  // the role's name unless given
};

std::vector<NamespaceRole> NamespaceRoles() {
  const std::string_view leases = "create,get,list,update,watch @ coordination.k8s.io @ leasecandidates,leases";
  return {
      // Each extension API server binds this role to itself as well.
      {"kube-system",
       {"extension-apiserver-authentication-reader",
        {"get,list,watch @ core @ configmaps @ extension-apiserver-authentication"}},
       {"User/system:kube-controller-manager", "User/system:kube-scheduler"},
       "system::extension-apiserver-authentication-reader"},
      {"kube-system",
       {"system::leader-locking-kube-controller-manager", {leases}},
       {"User/system:kube-controller-manager", "ServiceAccount/kube-controller-manager",
        "ServiceAccount/leader-election-controller"}},
      {"kube-system",
       {"system::leader-locking-kube-scheduler", {leases}},
       {"User/system:kube-scheduler", "ServiceAccount/kube-scheduler"}},
      {"kube-system",
       {"system:controller:bootstrap-signer", {"get,list,watch @ core @ secrets"}},
       {"ServiceAccount/bootstrap-signer"}},
      {"kube-public",
       {"system:controller:bootstrap-signer",
        {"get,list,watch @ core @ configmaps", "update @ core @ configmaps @ cluster-info", kWriteEvents}},
       {"ServiceAccount/bootstrap-signer"}},
      {"kube-system",
       {"system:controller:cloud-provider", {"create,get,list,watch @ core @ configmaps"}},
       {"ServiceAccount/cloud-provider"}},
      {"kube-system",
       {"system:controller:token-cleaner", {"delete,get,list,watch @ core @ secrets", kWriteEvents}},
       {"ServiceAccount/token-cleaner"}},
  };
}

void AddNamespaceRoles(std::vector<Value>& out) {
  for (const NamespaceRole& each : NamespaceRoles()) {
    const Value binding =
        BindingOf(each.binding.empty() ? each.role.name : each.binding, each.role.name, each.subjects);
    out.push_back(ToValue(each.role).With("kind", "Role").With({"metadata", "namespace"}, each.ns));
    out.push_back(
        binding.With("kind", "RoleBinding").With({"metadata", "namespace"}, each.ns).With({"roleRef", "kind"}, "Role"));
  }
}

void AddControllerRoles(std::vector<Value>& out) {
  for (const ControllerRole& controller : ControllerRoles()) {
    const std::string name = "system:controller:" + std::string(controller.account);
    const std::string subject = "ServiceAccount/" + std::string(controller.account);
    out.push_back(ToValue({name, controller.rules}));
    out.push_back(BindingOf(name, name, {subject}));
  }
}

bool Holds(const Value& list, const Value& item) {
  return std::any_of(list.items().begin(), list.items().end(), [&](const Value& held) { return held == item; });
}

Value WithAll(Value list, const Value& wanted) {
  if (!list.is_array()) list = Value::EmptyArray();
  for (const Value& item : wanted.items()) {
    if (!Holds(list, item)) list = list.Append(item);
  }
  return list;
}

std::vector<Value> AllObjects() {
  std::vector<Value> out;
  for (const Role& role : UserRoles()) out.push_back(ToValue(role));
  for (const Role& role : ComponentRoles()) out.push_back(ToValue(role));
  const std::string_view everyone = "Group/system:authenticated";
  const std::string_view nobody = "Group/system:unauthenticated";
  out.push_back(BindingOf("cluster-admin", "cluster-admin", {"Group/system:masters"}));
  out.push_back(BindingOf("system:discovery", "system:discovery", {everyone}));
  out.push_back(BindingOf("system:basic-user", "system:basic-user", {everyone}));
  out.push_back(BindingOf("system:public-info-viewer", "system:public-info-viewer", {everyone, nobody}));
  out.push_back(BindingOf("system:monitoring", "system:monitoring", {"Group/system:monitoring"}));
  out.push_back(BindingOf("system:kube-scheduler", "system:kube-scheduler", {"User/system:kube-scheduler"}));
  out.push_back(BindingOf("system:kube-controller-manager", "system:kube-controller-manager",
                          {"User/system:kube-controller-manager"}));
  // Of nobody: the mode Node knows what a node may do.
  out.push_back(BindingOf("system:node", "system:node", {}));
  out.push_back(BindingOf("system:node-proxier", "system:node-proxier", {"User/system:kube-proxy"}));
  out.push_back(BindingOf("system:kube-dns", "system:kube-dns", {"ServiceAccount/kube-dns"}));
  out.push_back(BindingOf("system:volume-scheduler", "system:volume-scheduler", {"User/system:kube-scheduler"}));
  AddNamespaceRoles(out);
  AddControllerRoles(out);
  out.push_back(BindingOf("system:service-account-issuer-discovery", "system:service-account-issuer-discovery",
                          {"Group/system:serviceaccounts"}));
  out.push_back(BindingOf("system:cluster-trust-bundle-discovery", "system:cluster-trust-bundle-discovery",
                          {"Group/system:serviceaccounts"}));
  return out;
}

}  // namespace

const std::vector<Value>& BootstrapRbac() {
  static const auto* objects = new std::vector<Value>(AllObjects());
  return *objects;
}

const PolicyRules& NodeRules() {
  static const auto* rules = [] {
    auto* made = new PolicyRules();
    for (std::string_view rule : kNodeRules) made->push_back(Rule(rule));
    return made;
  }();
  return *rules;
}

std::string SelectedBy(const Value& bootstrap) {
  std::string_view name = bootstrap["metadata"]["name"].AsString();
  return ConsumePrefix(name, kAggregated) ? std::string(name) : "";
}

Value WithFormerRules(const Value& bootstrap, const Value& former) {
  if (former.is_null() || former.Has("aggregationRule")) return bootstrap;
  return bootstrap.With("rules", WithAll(bootstrap["rules"], former["rules"]));
}

Value Reconciled(const Value& stored, const Value& bootstrap) {
  if (stored.is_null()) return bootstrap;
  if (stored["metadata"]["annotations"][kAutoUpdate].AsString() == "false") return stored;
  Value out = stored;
  for (const api::Member& label : bootstrap["metadata"]["labels"].members()) {
    if (!out["metadata"]["labels"].Has(label.key.text()))
      out = out.With({"metadata", "labels", label.key.text()}, label.value);
  }
  if (bootstrap.Has("aggregationRule")) {
    // Its rules are the controller's from then on.
    if (stored.Has("aggregationRule")) return out;
    out = out.With("aggregationRule", bootstrap["aggregationRule"]);
  }
  for (std::string_view list : {"rules", "subjects"}) {
    if (bootstrap.Has(list)) out = out.With(list, WithAll(stored[list], bootstrap[list]));
  }
  return out;
}

}  // namespace kp::apiserver
