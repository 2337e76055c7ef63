#include "chaos/hunt/operators/shipped/permissions.h"

#include <algorithm>
#include <map>

#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

bool IsBound(const ShippedOperator& shipped, const Value& role) {
  const auto is_operator = [&](const Value& subject) {
    return subject["kind"] == Value("ServiceAccount") && subject["name"].AsString() == shipped.service_account();
  };
  return std::ranges::any_of(shipped.objects, [&](const Value& binding) {
    return binding["roleRef"]["kind"] == role["kind"] && binding["roleRef"]["name"] == role["metadata"]["name"] &&
           std::ranges::any_of(binding["subjects"].items(), is_operator);
  });
}

}  // namespace

std::string PermissionText(const std::string& verb, const std::string& group, const std::string& resource) {
  const size_t slash = std::min(resource.find('/'), resource.size());
  return verb + " " + resource.substr(0, slash) + (group.empty() ? "" : "." + group) + resource.substr(slash);
}

UnusedPermissions UnusedPermissionsOf(const ShippedOperator& shipped, const std::set<std::string>& used) {
  const auto is_used = [&](const std::string& pattern) {
    return std::ranges::any_of(used, [&](const std::string& each) { return MatchesWildcards(pattern, each); });
  };
  std::map<std::string, std::set<std::string>> verbs;
  for (const Value& role : shipped.objects) {
    if (role["rules"].empty() || !IsBound(shipped, role)) continue;
    for (const Value& rule : role["rules"].items()) {
      for (const Value& group : rule["apiGroups"].items()) {
        for (const Value& resource : rule["resources"].items()) {
          // No request names it. Only the admission plugin OwnerReferencesPermissionEnforcement asks for it.
          if (resource.AsString().ends_with("/finalizers")) continue;
          const std::string name = PermissionText("", group == Value("*") ? "" : group.str(), resource.str()).substr(1);
          for (const Value& verb : rule["verbs"].items()) {
            if (!is_used(verb.str() + " " + name)) verbs[name].insert(verb.str());
          }
        }
      }
    }
  }
  UnusedPermissions unused;
  for (const auto& [name, each] : verbs) {
    if (!is_used("* " + name)) unused.resources.push_back(name);
    unused.lines.push_back(name + ": " + Join({each.begin(), each.end()}, ", "));
  }
  return unused;
}

}  // namespace kp::chaos::operators
