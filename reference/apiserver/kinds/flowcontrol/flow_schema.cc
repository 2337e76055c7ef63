// Source: kubernetes pkg/apis/flowcontrol/validation, ValidateFlowSchemaSpec.
#include <algorithm>

#include "reference/apiserver/fairness/flow_defaults.h"
#include "reference/apiserver/fairness/level_condition.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxPrecedence = 10000;

bool HasWildcard(const Checked& list) {
  const auto& items = list.value().items();
  return std::ranges::find(items, Value("*")) != items.end();
}

// `what` cannot stand beside "*".
void CheckWildcard(const Checked& list, const std::string& what) {
  if (list.size() > 1 && HasWildcard(list)) list.Invalid("if '*' is present, must not specify other " + what);
}

void CheckVerbs(const Checked& verbs) {
  static const auto* known = new std::vector<std::string>{"create", "delete", "deletecollection", "get",  "list",
                                                          "patch",  "proxy",  "update",           "watch"};
  if (verbs.empty()) return;
  CheckWildcard(verbs, "verbs");
  if (HasWildcard(verbs)) return;
  const bool all = std::ranges::all_of(verbs.value().items(), [](const Value& verb) {
    return std::ranges::find(*known, verb.AsString()) != known->end();
  });
  if (!all) verbs.NotSupported(*known);
}

void CheckResourceRule(const Checked& rule) {
  CheckVerbs(rule["verbs"]);
  CheckWildcard(rule["apiGroups"], "api groups");
  CheckWildcard(rule["resources"], "resources");
  const Checked namespaces = rule["namespaces"];
  if (namespaces.empty() && !rule["clusterScope"].flag()) {
    namespaces.Required("resource rules that are not cluster scoped must supply at least one namespace");
  }
  CheckWildcard(namespaces, "namespaces");
  if (HasWildcard(namespaces)) return;
  for (const Checked& name : namespaces) {
    for (const std::string& error : api::CheckDns1123Label(name.text())) {
      name.Invalid("each member of this list must be '*' or a DNS-1123 label; " + error);
    }
  }
}

std::string_view TroubleOfPath(std::string_view path) {
  if (path.empty()) return "must not be empty";
  if (path == "/") return "";
  if (!path.starts_with('/')) return "must start with slash";
  if (path.find(' ') != std::string_view::npos) return "must not contain white-space";
  if (path.find("//") != std::string_view::npos) return "must not contain double slash";
  const size_t star = path.find('*');
  const bool suffix = star == path.size() - 1 && path.ends_with("/*");
  return star == std::string_view::npos || suffix ? "" : "wildcard can only do suffix matching";
}

void CheckPathRule(const Checked& rule) {
  CheckVerbs(rule["verbs"]);
  const Checked paths = rule["nonResourceURLs"];
  CheckWildcard(paths, "non-resource URLs");
  if (HasWildcard(paths)) return;
  for (const Checked& path : paths) {
    if (const std::string_view trouble = TroubleOfPath(path.text()); !trouble.empty()) path.Invalid(trouble);
  }
}

// The field that belongs to the kind, and no other.
void CheckSubject(const Checked& subject) {
  const std::vector<std::string> known = {"Group", "ServiceAccount", "User"};
  const std::string kind(subject["kind"].text());
  if (std::ranges::find(known, kind) == known.end()) return subject["kind"].NotSupported(known);
  for (const std::string& other : known) {
    const std::string name = other == "ServiceAccount" ? "serviceAccount" : other == "User" ? "user" : "group";
    const bool wanted = other == kind;
    if (subject[name].is_set() == wanted) continue;
    if (wanted) {
      subject[name].Required(name + " is required when subject kind is '" + other + "'");
    } else {
      subject[name].Forbidden(name + " is forbidden when subject kind is not '" + other + "'");
    }
  }
  const Checked account = subject["serviceAccount"];
  if (kind != "ServiceAccount" || !account.is_set()) return;
  const Checked name = account["name"];
  if (!name.empty() && name.text() != "*") name.Invalid(api::CheckDns1123Subdomain(name.text()));
  if (!account["namespace"].empty()) account["namespace"].Invalid(api::CheckDns1123Label(account["namespace"].text()));
}

void CheckPrecedence(const Checked& precedence, std::string_view name) {
  if (precedence.number() <= 0) precedence.Invalid("must be a positive value");
  if (precedence.number() > kMaxPrecedence) precedence.Invalid("must not be greater than 10000");
  if (precedence.number() == 1 && name != "exempt") {
    precedence.Invalid("only the schema named 'exempt' may have matchingPrecedence 1");
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckPrecedence(spec["matchingPrecedence"], object["metadata"]["name"].AsString());
  const Checked method = spec["distinguisherMethod"]["type"];
  if (spec["distinguisherMethod"].is_set() && method.text() != "ByNamespace" && method.text() != "ByUser") {
    method.NotSupported({"ByNamespace", "ByUser"});
  }
  const Checked level = spec["priorityLevelConfiguration"]["name"];
  if (!level.empty()) level.Invalid(api::CheckDns1123Subdomain(level.text()));
  for (const Checked& rule : spec["rules"]) {
    for (const Checked& subject : rule["subjects"]) CheckSubject(subject);
    if (rule["resourceRules"].empty() && rule["nonResourceRules"].empty()) {
      rule.Required("at least one of resourceRules and nonResourceRules has to be non-empty");
    }
    for (const Checked& resource : rule["resourceRules"]) CheckResourceRule(resource);
    for (const Checked& path : rule["nonResourceRules"]) CheckPathRule(path);
  }
  const std::string name = object["metadata"]["name"].str();
  if ((name == "exempt" || name == "catch-all") && spec.value() != DefaultFlow("FlowSchema", name)["spec"]) {
    spec.InvalidAsWhole("spec of '" + name + "' must equal the fixed value");
  }
  return causes;
}

// The server's own come with their levels.
Value PrepareCreate(const HookContext& context, const Value& object) {
  return context.request == nullptr ? WithLevelCondition(object, true, context.now) : object;
}

}  // namespace

KindHooks FlowSchemaHooks() {
  return {.prepare_create = PrepareCreate, .validate = Validate, .validate_status = CheckConditionTypes};
}

}  // namespace kp::apiserver
