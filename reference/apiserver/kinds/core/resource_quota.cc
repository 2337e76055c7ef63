// ResourceQuotas: which limits there are, and which of them go with which scopes.
// Source: kubernetes pkg/apis/core/validation ValidateResourceQuota, pkg/apis/core/helper.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

const std::set<std::string_view> kScopes = {
    "BestEffort",  "CrossNamespacePodAffinity", "NotBestEffort", "PriorityClass", "NotTerminating",
    "Terminating", "VolumeAttributesClass"};

void CheckLimits(const Value& hard, std::string_view path, FieldCauses& causes) {
  for (const api::Member& limit : hard.members()) {
    const std::string_view name = limit.key.text();
    const std::string at = api::KeyPath(path, name);
    CheckQuotaResourceName(name, at, causes);
    CheckResourceAmount(name, limit.value, at, causes);
  }
}

// Scopes are about pods, or about claims, so limits of other things have none.
bool ScopeCovers(std::string_view scope, std::string_view resource) {
  static const std::set<std::string_view> kOfPods = {"cpu",           "memory",       "limits.cpu",
                                                     "limits.memory", "requests.cpu", "requests.memory"};
  if (scope == "VolumeAttributesClass") return resource == "persistentvolumeclaims" || resource == "requests.storage";
  if (scope == "BestEffort") return resource == "pods";
  return resource == "pods" || kOfPods.contains(resource) || !kScopes.contains(scope);
}

// `unknown` is the field of a scope that there is none of.
void CheckScopes(const Value& spec, const std::vector<std::string>& scopes, const std::string& path,
                 const std::string& unknown, const Value& told, FieldCauses& causes) {
  for (const std::string& scope : scopes) {
    if (!kScopes.contains(scope)) causes.push_back(api::InvalidCause(unknown, told, "unsupported scope"));
    for (const api::Member& limit : spec["hard"].members()) {
      const std::string_view name = limit.key.text();
      if (!IsStandardQuotaResource(name) || ScopeCovers(scope, name)) continue;
      causes.push_back(api::InvalidCause(path, told, "unsupported scope applied to resource"));
    }
  }
  const auto has = [&](const char* scope) { return std::ranges::find(scopes, scope) != scopes.end(); };
  if ((has("BestEffort") && has("NotBestEffort")) || (has("Terminating") && has("NotTerminating"))) {
    causes.push_back(api::InvalidCause(path, told, "conflicting scopes"));
  }
}

void CheckOperator(const Value& requirement, const std::string& path, FieldCauses& causes) {
  const std::string_view name = requirement["operator"].AsString();
  const std::string_view scope = requirement["scopeName"].AsString();
  const bool has_values = scope == "PriorityClass" || scope == "VolumeAttributesClass";
  if (!has_values && kScopes.contains(scope) && name != "Exists") {
    causes.push_back(api::InvalidCause(path + ".operator", requirement["operator"],
                                       "must be 'Exists' for a scope that has no values"));
  }
  const bool listed = name == "In" || name == "NotIn";
  if (!listed && name != "Exists" && name != "DoesNotExist") {
    causes.push_back(api::InvalidCause(path + ".operator", requirement["operator"], "not a valid selector operator"));
  } else if (listed && requirement["values"].empty()) {
    causes.push_back(api::RequiredCause(
        path + ".values", "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"));
  } else if (!listed && !requirement["values"].empty()) {
    causes.push_back(
        api::InvalidCause(path + ".values", requirement["values"],
                          "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"));
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Value& spec = object["spec"];
  CheckLimits(spec["hard"], "spec.hard", causes);
  CheckLimits(object["status"]["hard"], "status.hard", causes);
  CheckLimits(object["status"]["used"], "status.used", causes);
  std::vector<std::string> scopes;
  for (const Value& scope : spec["scopes"].items()) scopes.push_back(scope.str());
  CheckScopes(spec, scopes, "spec.scopes", "spec.scopes", spec["scopes"], causes);
  scopes.clear();
  const std::string path = "spec.scopeSelector.matchExpressions";
  for (const Value& requirement : spec["scopeSelector"]["matchExpressions"].items()) {
    scopes.push_back(requirement["scopeName"].str());
    CheckOperator(requirement, path, causes);
  }
  CheckScopes(spec, scopes, path, path + ".scopeName", spec["scopeSelector"], causes);
  return causes;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  const auto scopes = [](const Value& quota) {
    std::set<std::string> set;
    for (const Value& scope : quota["spec"]["scopes"].items()) set.insert(scope.str());
    return set;
  };
  if (scopes(object) == scopes(old)) return {};
  return {api::InvalidCause("spec.scopes", object["spec"]["scopes"], "field is immutable")};
}

}  // namespace

KindHooks ResourceQuotaHooks() {
  return {.validate = Validate, .validate_update = ValidateUpdate, .returns_deleted = true};
}

}  // namespace kp::apiserver
