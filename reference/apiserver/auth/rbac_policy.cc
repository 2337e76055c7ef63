#include "reference/apiserver/auth/rbac_policy.h"

#include <algorithm>
#include <set>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

std::vector<std::string> Strings(const Value& array) {
  std::vector<std::string> out;
  for (const Value& item : array.items()) out.push_back(item.str());
  return out;
}

Value StringArray(const std::vector<std::string>& strings) {
  return Value::Array(std::vector<Value>(strings.begin(), strings.end()));
}

bool Contains(const std::vector<std::string>& list, std::string_view item) {
  return std::find(list.begin(), list.end(), item) != list.end();
}

bool ContainsOrAny(const std::vector<std::string>& list, std::string_view item) {
  return Contains(list, "*") || Contains(list, item);
}

bool ResourceMatches(const std::vector<std::string>& resources, const Attributes& attributes) {
  const std::string combined =
      attributes.subresource.empty() ? attributes.resource : attributes.resource + "/" + attributes.subresource;
  for (const std::string& resource : resources) {
    if (resource == "*" || resource == combined) return true;
    if (!attributes.subresource.empty() && resource == "*/" + attributes.subresource) return true;
  }
  return false;
}

bool PathMatches(const std::vector<std::string>& paths, std::string_view path) {
  for (const std::string& pattern : paths) {
    if (pattern == "*" || pattern == path) return true;
    // Only a trailing star is a wildcard.
    if (pattern.ends_with('*') && path.starts_with(std::string_view(pattern).substr(0, pattern.size() - 1)))
      return true;
  }
  return false;
}

// True when `held` alone grants the single permission that `wanted` stands for.
bool Covers(const PolicyRule& held, const PolicyRule& wanted) {
  const std::string& verb = wanted.verbs[0];
  if (!ContainsOrAny(held.verbs, verb)) return false;
  if (!wanted.paths.empty()) {
    return std::any_of(held.paths.begin(), held.paths.end(), [&](const std::string& pattern) {
      return pattern == wanted.paths[0] || PathMatches({pattern}, wanted.paths[0]);
    });
  }
  if (!ContainsOrAny(held.groups, wanted.groups[0])) return false;
  const std::string& resource = wanted.resources[0];
  const size_t slash = resource.find('/');
  const bool resource_held = ContainsOrAny(held.resources, resource) ||
                             (slash != std::string::npos && Contains(held.resources, "*" + resource.substr(slash)));
  if (!resource_held) return false;
  return held.names.empty() || (!wanted.names.empty() && Contains(held.names, wanted.names[0]));
}

// A rule as single permissions: one verb on one resource (of one group, by one name) or on one path.
PolicyRules BreakDown(const PolicyRule& rule) {
  PolicyRules out;
  const std::vector<std::string> names = rule.names.empty() ? std::vector<std::string>{""} : rule.names;
  for (const std::string& verb : rule.verbs) {
    for (const std::string& path : rule.paths) out.push_back({.verbs = {verb}, .paths = {path}});
    for (const std::string& group : rule.groups) {
      for (const std::string& resource : rule.resources) {
        for (const std::string& name : names) {
          PolicyRule single{.verbs = {verb}, .groups = {group}, .resources = {resource}};
          if (!name.empty()) single.names = {name};
          out.push_back(std::move(single));
        }
      }
    }
  }
  return out;
}

// Source: kubernetes pkg/registry/rbac/validation/rule.go.
std::string Described(const Binding& binding, const std::string& ns, const Subject& subject) {
  const bool is_account = subject.kind == "ServiceAccount";
  return (ns.empty() ? "ClusterRoleBinding " + Quote(binding.name) : "RoleBinding " + Quote(binding.name + "/" + ns)) +
         " of " + binding.role.kind + " " + Quote(binding.role.name) + " to " + subject.kind + " " +
         Quote(is_account ? subject.name + "/" + subject.ns : subject.name);
}

}  // namespace

PolicyRule PolicyRule::FromValue(const Value& rule) {
  return {.verbs = Strings(rule["verbs"]),
          .groups = Strings(rule["apiGroups"]),
          .resources = Strings(rule["resources"]),
          .names = Strings(rule["resourceNames"]),
          .paths = Strings(rule["nonResourceURLs"])};
}

Value PolicyRule::ToValue() const {
  Value out = api::Obj({{"verbs", StringArray(verbs)}});
  if (!groups.empty()) out = out.With("apiGroups", StringArray(groups));
  if (!resources.empty()) out = out.With("resources", StringArray(resources));
  if (!names.empty()) out = out.With("resourceNames", StringArray(names));
  if (!paths.empty()) out = out.With("nonResourceURLs", StringArray(paths));
  return out;
}

bool PolicyRule::Allows(const Attributes& attributes) const {
  if (!ContainsOrAny(verbs, attributes.verb)) return false;
  if (!attributes.is_resource) return PathMatches(paths, attributes.path);
  return ContainsOrAny(groups, attributes.group) && ResourceMatches(resources, attributes) &&
         (names.empty() || Contains(names, attributes.name));
}

PolicyRules RulesFromValue(const Value& rules) {
  PolicyRules out;
  for (const Value& rule : rules.items()) out.push_back(PolicyRule::FromValue(rule));
  return out;
}

bool Subject::Matches(const User& user) const {
  // Nearly all subjects are of others.
  if (!user.name.ends_with(name) && !kind.starts_with('G')) return false;
  if (kind == "User") return user.name == name;
  if (kind == "Group") return user.InGroup(name);
  if (kind == "ServiceAccount") return user.name == std::string(kServiceAccountPrefix) + ns + ":" + name;
  return false;
}

void RbacPolicy::Put(const Value& object) {
  known_grants_.clear();
  const std::string_view kind = object["kind"].AsString();
  const Value& metadata = object["metadata"];
  NamespacedName key{metadata["namespace"].str(), metadata["name"].str()};
  if (kind == "Role" || kind == "ClusterRole") {
    roles_[key] = RulesFromValue(object["rules"]);
    return;
  }
  Binding binding{.name = key.second, .role = {object["roleRef"]["kind"].str(), object["roleRef"]["name"].str()}};
  for (const Value& subject : object["subjects"].items()) {
    // A ServiceAccount without namespace is one of the binding's own.
    const std::string ns = subject["namespace"].str();
    binding.subjects.push_back({subject["kind"].str(), subject["name"].str(), ns.empty() ? key.first : ns});
    binding.subjects.back().reason = "RBAC: allowed by " + Described(binding, key.first, binding.subjects.back());
  }
  bindings_[key] = std::move(binding);
}

void RbacPolicy::Remove(std::string_view kind, std::string_view ns, std::string_view name) {
  known_grants_.clear();
  const NamespacedName key{ns, name};
  if (kind == "Role" || kind == "ClusterRole") {
    roles_.erase(key);
  } else {
    bindings_.erase(key);
  }
}

void RbacPolicy::Clear(std::string_view kind) {
  known_grants_.clear();
  const bool cluster = kind.starts_with("Cluster");
  const auto of_kind = [cluster](const auto& entry) { return entry.first.first.empty() == cluster; };
  if (kind.ends_with("Role")) {
    std::erase_if(roles_, of_kind);
  } else {
    std::erase_if(bindings_, of_kind);
  }
}

const PolicyRules* RbacPolicy::FindRole(const RoleReference& role, std::string_view ns) const {
  const auto it = roles_.find({role.kind == "ClusterRole" ? std::string() : std::string(ns), role.name});
  return it == roles_.end() ? nullptr : &it->second;
}

const std::vector<RbacPolicy::Grant>& RbacPolicy::GrantsOf(const User& user, std::string_view ns) const {
  constexpr size_t kMostKnownBytes = 2 << 20;
  std::string key;
  key.reserve(128);
  const auto add = [&key](std::string_view text) {
    const size_t size = text.size();
    key.append(reinterpret_cast<const char*>(&size), sizeof size).append(text);
  };
  add(ns);
  add(user.name);
  std::ranges::for_each(user.groups, add);
  if (const auto known = known_grants_.find(key); known != known_grants_.end()) return known->second;
  if (known_grants_.bytes > kMostKnownBytes) known_grants_.clear();
  std::vector<Grant>& grants = known_grants_[key];
  std::set<std::string> scopes = {"", std::string(ns)};
  for (const std::string& scope : scopes) {
    for (auto it = bindings_.lower_bound({scope, ""}); it != bindings_.end() && it->first.first == scope; ++it) {
      const Binding& binding = it->second;
      const auto subject =
          std::ranges::find_if(binding.subjects, [&](const Subject& each) { return each.Matches(user); });
      if (subject != binding.subjects.end()) grants.push_back({&binding, &*subject, FindRole(binding.role, scope)});
    }
  }
  known_grants_.bytes += key.size() + sizeof(KnownGrants::value_type) + grants.size() * sizeof(Grant);
  return grants;
}

Verdict RbacPolicy::Authorize(const Attributes& attributes) const {
  if (attributes.user.InGroup(kMastersGroup)) return {.allowed = true};
  std::string_view ns;
  // Paths are granted cluster-wide only.
  if (attributes.is_resource) ns = attributes.ns;
  bool lacks_role = false;
  for (const auto& [binding, subject, rules] : GrantsOf(attributes.user, ns)) {
    if (rules == nullptr) {
      lacks_role = true;
    } else if (std::ranges::any_of(*rules, [&](const PolicyRule& rule) { return rule.Allows(attributes); })) {
      return {.allowed = true, .reason = subject->reason};
    }
  }
  return {.reason = lacks_role ? "RBAC: " + MissingRolesOf(attributes.user, ns) : ""};
}

std::string RbacPolicy::MissingRolesOf(const User& user, std::string_view ns) const {
  std::set<std::string> missing;
  for (const Grant& grant : GrantsOf(user, ns)) {
    const RoleReference& role = grant.binding->role;
    if (grant.rules == nullptr)
      missing.insert(Lower(role.kind) + ".rbac.authorization.k8s.io " + Quote(role.name) + " not found");
  }
  const std::string all = Join({missing.begin(), missing.end()}, ", ");
  return missing.size() <= 1 ? all : "[" + all + "]";
}

PolicyRules RbacPolicy::RulesOf(const User& user, std::string_view ns) const {
  PolicyRules out;
  for (const Grant& grant : GrantsOf(user, ns)) {
    if (grant.rules != nullptr) out.insert(out.end(), grant.rules->begin(), grant.rules->end());
  }
  return out;
}

PolicyRules RbacPolicy::Missing(const User& user, std::string_view ns, const PolicyRules& wanted) const {
  PolicyRules out;
  if (user.InGroup(kMastersGroup)) return out;
  const PolicyRules held = RulesOf(user, ns);
  for (const PolicyRule& rule : wanted) {
    for (PolicyRule& single : BreakDown(rule)) {
      if (std::none_of(held.begin(), held.end(), [&](const PolicyRule& h) { return Covers(h, single); })) {
        out.push_back(std::move(single));
      }
    }
  }
  return out;
}

std::string DescribeDenial(const Attributes& attributes) {
  std::string text = "User " + Quote(attributes.user.name) + " cannot " + attributes.verb;
  if (!attributes.is_resource) return text + " path " + Quote(attributes.path);
  std::string resource = attributes.resource;
  if (!attributes.subresource.empty()) resource += "/" + attributes.subresource;
  text += " resource " + Quote(resource) + " in API group " + Quote(attributes.group);
  return attributes.ns.empty() ? text + " at the cluster scope" : text + " in the namespace " + Quote(attributes.ns);
}

}  // namespace kp::apiserver
