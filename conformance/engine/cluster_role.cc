#include "conformance/engine/cluster_role.h"

#include <algorithm>
#include <map>

#include "conformance/engine/rehearsal.h"
#include "conformance/engine/remote_offers.h"
#include "conformance/guest/component_settings.h"
#include "conformance/guest/guest_run.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using Words = std::set<std::string>;

constexpr Duration kRehearsalLimit = 1h;

struct OwnRule {
  std::string_view when;  // "" for always, "pods", "quick", "faults", or an add-on
  std::string_view verbs;
  std::string_view group;
  std::string_view resources;
};

// What a run asks besides its tests: for the survey, the measurements, the health check, the explanation of failures
// and the clean-up. survey_test.py compares this with an audit log.
constexpr OwnRule kOwnRules[] = {
    {"", "create get list patch delete", "", "namespaces"},
    {"", "update", "", "namespaces/finalize"},
    {"", "get list", "", "nodes"},
    {"", "create get list delete", "", "pods services configmaps serviceaccounts"},
    {"", "deletecollection", "", "pods"},
    {"", "get", "", "pods/log"},
    {"", "list", "", "events limitranges resourcequotas"},
    {"", "list", "scheduling.k8s.io", "priorityclasses"},
    {"", "create get delete", "apps", "daemonsets deployments replicasets statefulsets"},
    {"", "list patch", "apps", "replicasets"},
    {"", "create get delete", "batch", "jobs"},
    {"", "create get list patch delete", "coordination.k8s.io", "leases"},
    {"", "list", "discovery.k8s.io", "endpointslices"},
    {"", "list", "networking.k8s.io", "networkpolicies"},
    {"", "get", "networking.k8s.io", "servicecidrs"},
    {"", "get list", "apiregistration.k8s.io", "apiservices"},
    {"", "list", "admissionregistration.k8s.io",
     "mutatingadmissionpolicies mutatingwebhookconfigurations validatingwebhookconfigurations"},
    {"pods", "create get", "", "pods/exec"},
    {"pods", "create delete", "networking.k8s.io", "networkpolicies"},
    {"quick", "create get delete", "", "persistentvolumeclaims replicationcontrollers resourcequotas secrets"},
    {"quick", "get", "", "endpoints pods/proxy"},
    {"quick", "create get", "", "pods/exec pods/portforward"},
    {"quick", "list", "", "persistentvolumeclaims persistentvolumes"},
    {"quick", "patch", "", "configmaps pods services"},
    {"quick", "list", "apps", "daemonsets deployments statefulsets"},
    {"quick", "create get delete", "autoscaling", "horizontalpodautoscalers"},
    {"quick", "create get delete", "batch", "cronjobs"},
    {"quick", "patch", "batch", "cronjobs/status"},
    {"quick", "list", "certificates.k8s.io", "certificatesigningrequests"},
    {"quick", "create delete", "networking.k8s.io", "networkpolicies"},
    {"quick", "create get delete", "policy", "poddisruptionbudgets"},
    {"default-storage-class", "list", "storage.k8s.io", "storageclasses"},
    {"ingress", "list", "networking.k8s.io", "ingressclasses"},
    {"network-policies", "list", "apps", "daemonsets"},
    {"faults", "patch", "", "configmaps"},
    {"faults", "watch", "coordination.k8s.io", "leases"},
};

Permissions OwnPermissions(const std::vector<const Entry*>& entries, const ClusterShape& shape) {
  Permissions permissions;
  for (const OwnRule& rule : kOwnRules) {
    const auto needs_rule = [&](const Entry* entry) {
      if (rule.when == "faults") return shape.faults;
      if (rule.when == "quick") return shape.quick;
      return rule.when == "pods" ? RunsPods(*entry) || entry->area() == "scheduling" : Needed(*entry, rule.when) > 0;
    };
    if (!rule.when.empty() && std::ranges::none_of(entries, needs_rule)) continue;
    for (const std::string_view verb : Split(rule.verbs, ' ')) {
      for (const std::string_view resource : Split(rule.resources, ' ')) {
        permissions.insert({std::string(verb), std::string(rule.group), std::string(resource)});
      }
    }
  }
  if (!shape.image.login.empty()) permissions.insert({"create", "", "secrets"});
  return permissions;
}

std::string ListOf(const Words& words) {
  std::vector<std::string> quoted;
  for (const std::string& word : words) quoted.push_back(Quote(word));
  return "[" + Join(quoted, ", ") + "]";
}

// Resources of one group that have the same verbs share a rule.
std::string RulesOf(const Permissions& permissions) {
  std::map<std::tuple<bool, std::string, std::string>, Words> verbs;
  for (const Permission& each : permissions) verbs[{each.IsPath(), each.group, each.resource}].insert(each.verb);
  std::map<std::tuple<bool, std::string, Words>, Words> rules;
  for (const auto& [key, its_verbs] : verbs) {
    const auto& [is_path, group, resource] = key;
    rules[{is_path, group, its_verbs}].insert(resource);
  }
  std::string text;
  for (const auto& [key, resources] : rules) {
    const auto& [is_path, group, its_verbs] = key;
    text += is_path ? "- nonResourceURLs: " : "- apiGroups: [" + Quote(group) + "]\n  resources: ";
    text += ListOf(resources) + "\n  verbs: " + ListOf(its_verbs) + "\n";
  }
  return text;
}

// The permissions by which their holder can obtain all others.
std::string PowerOf(const Permission& permission) {
  const std::string& verb = permission.verb;
  if (verb == "escalate" || verb == "bind" || verb == "impersonate" || verb == "approve") return verb;
  if (permission.resource == "nodes/proxy") return permission.resource;
  return permission.group == "*" && permission.resource == "*" ? "access to all resources" : "";
}

// The IDs are in order, so the first and the last one differ most.
std::string CommonBeginning(const Words& ids) {
  return {ids.begin()->begin(), std::ranges::mismatch(*ids.begin(), *ids.rbegin()).in1};
}

std::string Warnings(const std::map<std::string, Demands>& demands) {
  std::map<std::string, std::map<std::string, Words>> users;  // by power and topic
  for (const auto& [id, own] : demands) {
    for (const Permission& permission : own.granted) {
      const std::string power = PowerOf(permission);
      if (!power.empty()) users[power][id.substr(0, id.rfind('/') + 1)].insert(id);
    }
  }
  std::string text =
      "# RBAC cannot limit a role to namespaces that do not exist yet. Its holder can therefore run pods as any\n"
      "# ServiceAccount, and delete any namespace. Protect its credentials like those of an administrator.\n";
  if (users.empty()) return text;
  text += "#\n# THIS ROLE EQUALS cluster-admin, because these permissions let its holder obtain all others:\n";
  for (const auto& [power, topics] : users) {
    std::vector<std::string> patterns;
    for (const auto& [topic, ids] : topics) patterns.push_back(CommonBeginning(ids));
    text += "#   " + power + ", unless you add --skip " + Join(patterns, ",") + "\n";
  }
  return text;
}

bool CanRunSomewhere(const Entry& entry, const ClusterShape& shape) {
  Capabilities offers = RemoteOffers(shape, NeededNodes(entry) + 1);
  offers["dual-stack"] = offers["single-stack"] = 1;
  return entry.untested.empty() && !NotApplicable(entry, "remote", offers);
}

}  // namespace

Result<std::string> ClusterRoleFor(const std::vector<const Entry*>& selection, const ClusterShape& shape) {
  std::vector<const Entry*> entries = selection;
  std::erase_if(entries, [&](const Entry* entry) { return !CanRunSomewhere(*entry, shape); });
  std::map<std::string, Demands> demands = Rehearse(entries, {.level = "restricted",
                                                              .slow = shape.slow,
                                                              .disruptive = shape.allow_disruptive,
                                                              .limit = kRehearsalLimit,
                                                              .image = shape.image});
  Permissions permissions = OwnPermissions(entries, shape);
  std::vector<std::string> unknown;
  for (const Entry* entry : entries) {
    const auto found = demands.find(entry->id);
    if (found == demands.end()) {
      unknown.push_back(entry->id);
      continue;
    }
    Permissions& granted = found->second.granted;
    if (DependsOnApiserverSetting(entry->id)) granted.insert({"get", "", "/metrics"});
    if (DependsOnKubeletSetting(entry->id)) granted.insert({"get", "", "nodes/proxy"});
    permissions.insert(granted.begin(), granted.end());
  }
  if (!unknown.empty()) {
    return Status(Code::kUnavailable, "the simulator did not finish the tests of " + std::to_string(unknown.size()) +
                                          " behaviours, such as " + unknown[0]);
  }
  return "# The permissions that `kubeproof conform` needs for " + std::to_string(entries.size()) +
         " selected behaviours. To grant them:\n"
         "#   kubectl create clusterrolebinding kubeproof-conform --clusterrole=kubeproof-conform --user=NAME\n#\n" +
         Warnings(demands) +
         "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata:\n  name: kubeproof-conform\nrules:\n" +
         RulesOf(permissions);
}

}  // namespace kp::conformance
