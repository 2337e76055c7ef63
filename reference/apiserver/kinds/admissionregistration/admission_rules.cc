#include "reference/apiserver/kinds/admissionregistration/admission_rules.h"

#include <algorithm>
#include <set>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr int64_t kMaxConditions = 64;

void CheckWildcard(const Checked& list, const std::string& what) {
  const auto& items = list.value().items();
  if (list.size() < 2 || std::ranges::find(items, Value("*")) == items.end()) return;
  list.Invalid("if '*' is present, must not specify other " + what);
}

void CheckResources(const Checked& resources) {
  std::set<std::string> whole;   // "pods" of "pods/*"
  std::set<std::string> shared;  // "status" of "*/status"
  bool every = false;
  bool all = false;
  bool single = false;
  for (const Checked& resource : resources) {
    const std::string text(resource.text());
    const size_t slash = text.find('/');
    every = every || text == "*/*";
    all = all || text == "*";
    if (text.empty()) resource.Required();
    if (slash == std::string::npos) {
      single = single || (text != "*" && !text.empty());
      continue;
    }
    const std::string name = text.substr(0, slash);
    const std::string part = text.substr(slash + 1);
    if (whole.count(name) != 0) resource.Invalid("if '" + name + "/*' is present, must not specify " + text);
    if (shared.count(part) != 0) resource.Invalid("if '*/" + part + "' is present, must not specify " + text);
    if (part == "*") whole.insert(name);
    if (name == "*") shared.insert(part);
  }
  if (resources.size() > 1 && every) resources.Invalid("if '*/*' is present, must not specify other resources");
  if (all && single) {
    resources.Invalid("if '*' is present, must not specify other resources without subresources");
  }
}

}  // namespace

void CheckOneOf(const Checked& value, const std::vector<std::string>& supported) {
  if (value.is_set() && std::ranges::find(supported, value.text()) == supported.end()) value.NotSupported(supported);
}

void CheckAdmissionRule(const Checked& rule) {
  for (const char* field : {"operations", "apiGroups", "apiVersions", "resources"}) {
    if (rule[field].empty()) rule[field].Required();
  }
  CheckWildcard(rule["operations"], "operations");
  for (const Checked& operation : rule["operations"]) {
    CheckOneOf(operation, {"*", "CONNECT", "CREATE", "DELETE", "UPDATE"});
  }
  CheckWildcard(rule["apiGroups"], "API groups");
  CheckWildcard(rule["apiVersions"], "API versions");
  for (const Checked& version : rule["apiVersions"]) {
    if (version.empty()) version.Required();
  }
  CheckResources(rule["resources"]);
  CheckOneOf(rule["scope"], {"*", "Cluster", "Namespaced"});
}

void CheckMatchConditions(const Checked& conditions) {
  if (conditions.size() > kMaxConditions) conditions.TooMany(kMaxConditions);
  for (const Checked& condition : conditions) {
    const Checked expression = condition["expression"];
    const Checked name = condition["name"];
    if (!expression.empty() && Trim(expression.text()).empty()) expression.Required();
    if (!name.empty()) name.Invalid(api::CheckQualifiedName(name.text()));
  }
}

}  // namespace kp::apiserver
