#include "reference/apiserver/admission/request_match.h"

#include <algorithm>

#include "reference/api/custom_schema.h"
#include "reference/api/selectors/selector.h"
#include "reference/apiserver/rest/request_info.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kAny = "*";

bool Lists(const Value& list, std::string_view wanted) {
  return std::ranges::any_of(
      list.items(), [wanted](const Value& item) { return item.AsString() == kAny || item.AsString() == wanted; });
}

// "pods", "pods/status", "*/scale", "*/*".
bool IsResource(std::string_view pattern, const AdmissionRequest& request, const api::Kind& as) {
  const size_t slash = pattern.find('/');
  const std::string_view resource = pattern.substr(0, slash);
  const std::string_view part = slash == std::string_view::npos ? "" : pattern.substr(slash + 1);
  return (resource == kAny || resource == as.plural) && (part == kAny || part == request.subresource);
}

bool HasScope(std::string_view scope, const AdmissionRequest& request) {
  if (scope.empty() || scope == kAny) return true;
  return (scope == "Namespaced") == request.kind.namespaced;
}

bool HasOperation(const Value& rule, const AdmissionRequest& request, const api::Kind& as) {
  const Value& resources = rule["resources"];
  return Lists(rule["operations"], request.operation) && Lists(rule["apiGroups"], as.gvk.group) &&
         std::ranges::any_of(resources.items(),
                             [&](const Value& pattern) { return IsResource(pattern.AsString(), request, as); }) &&
         HasScope(rule["scope"].AsString(), request);
}

// Whether the list has a version in which the resource exists.
bool ListsEquivalentVersion(const Value& versions, const api::Kind& kind) {
  const api::CustomMessage* custom = api::CustomMessageOf(kind);
  return std::ranges::any_of(custom != nullptr ? custom->siblings : api::BuiltinRegistry().kinds(),
                             [&](const api::Kind* other) {
                               return other->gvk.group == kind.gvk.group && other->plural == kind.plural &&
                                      Lists(versions, other->gvk.version);
                             });
}

bool HasRule(const Value& rules, bool exact, const AdmissionRequest& request) {
  return std::ranges::any_of(rules.items(), [&](const Value& rule) {
    const Value& names = rule["resourceNames"];
    // Another version of the resource is another form of the same object.
    return HasOperation(rule, request, request.kind) &&
           (Lists(rule["apiVersions"], request.kind.gvk.version) ||
            (!exact && ListsEquivalentVersion(rule["apiVersions"], request.kind))) &&
           (names.empty() || Lists(names, request.Name()));
  });
}

bool Selects(const Value& selector, const Value& object) {
  const auto parsed = api::Selector::FromLabelSelector(selector);
  return parsed.ok() && parsed->Matches(object["metadata"]["labels"]);
}

}  // namespace

bool IsNamespaceSelected(const Value& selector, const AdmissionRequest& request) {
  if (selector.empty()) return true;
  if (request.kind.gvk.group.empty() && request.kind.gvk.kind == "Namespace") {
    return Selects(selector, request.subject());
  }
  return !request.kind.namespaced || Selects(selector, request.Namespace());
}

bool IsObjectSelected(const Value& labels, const AdmissionRequest& request) {
  // The options of a connection cannot have labels, so not even a selector of absent labels matches them.
  if (!labels.empty() && request.operation == "CONNECT") return false;
  const auto has_labels = [&labels](const Value& object) { return !object.is_null() && Selects(labels, object); };
  if (!labels.empty() && !has_labels(request.object) && !has_labels(request.old)) return false;
  return true;
}

bool IsRuleFor(const Value& rule, const AdmissionRequest& request, const api::Kind& as) {
  return Lists(rule["apiVersions"], as.gvk.version) && HasOperation(rule, request, as);
}

Value AdmissionRequest::Namespace() const {
  const std::string name = kind.namespaced ? NamespaceName() : "";
  if (name.empty()) return {};
  static const api::Kind& namespaces = api::BuiltinKind("", "v1", "Namespace");
  return context.Find({&namespaces, "", name});
}

std::string AdmissionRequest::Name() const {
  if (context.request != nullptr && context.request->verb == "deletecollection") return "";
  const Value& name = subject()["metadata"]["name"];
  if (!name.empty() || context.request == nullptr) return name.str();
  return context.request->name;
}

std::string AdmissionRequest::NamespaceName() const {
  if (kind.gvk.group.empty() && kind.gvk.kind == "Namespace") return Name();
  const Value& name = subject()["metadata"]["namespace"];
  if (!name.empty() || context.request == nullptr || !kind.namespaced) return name.str();
  return context.request->ns;
}

const api::Kind& MatchedKind(const Value& criteria, const AdmissionRequest& request) {
  const api::CustomMessage* custom = api::CustomMessageOf(request.kind);
  const Value& rules = criteria["resourceRules"];
  if (custom == nullptr || custom->versions != nullptr || HasRule(rules, true, request)) return request.kind;
  for (const Value& rule : rules.items()) {
    for (const api::Kind* other : custom->siblings) {
      if (IsRuleFor(rule, request, *other)) return *other;
    }
  }
  return request.kind;
}

bool IsAbout(const Value& criteria, const AdmissionRequest& request) {
  if (criteria.is_null()) return true;
  if (!IsNamespaceSelected(criteria["namespaceSelector"], request)) return false;
  if (!IsObjectSelected(criteria["objectSelector"], request)) return false;
  const bool exact = criteria["matchPolicy"].AsString() == "Exact";
  if (HasRule(criteria["excludeResourceRules"], exact, request)) return false;
  const Value& rules = criteria["resourceRules"];
  return rules.empty() || HasRule(rules, exact, request);
}

}  // namespace kp::apiserver
