// authorization.k8s.io: may somebody do that, and what may I do. Both are answered and not stored.
#include <algorithm>

#include "reference/api/selectors/selector.h"
#include "reference/apiserver/auth/authz.h"
#include "reference/apiserver/auth/node_authorizer.h"
#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/rest/body.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

User UserOf(const Value& spec) {
  User user{.name = spec["user"].str(), .uid = spec["uid"].str()};
  for (const Value& group : spec["groups"].items()) user.groups.push_back(group.str());
  return user;
}

// The selector of a review as a query would have it. A part that cannot be used is left out, which widens the request.
struct ReviewedSelector {
  std::string query;
  size_t used = 0;
  bool has_error = false;
};

ReviewedSelector FieldsOfReview(const Value& selector) {
  if (const Value& raw = selector["rawSelector"]; !raw.empty()) {
    const bool is_valid = api::FieldSelector::Parse(raw.AsString()).ok();
    return {.query = is_valid ? raw.str() : "", .has_error = !is_valid};
  }
  const auto escaped = [](const Value& text) {
    std::string out;
    for (const char c : text.AsString()) out.append(c == ',' || c == '=' || c == '\\' ? "\\" : "").push_back(c);
    return out;
  };
  std::vector<std::string> terms;
  for (const Value& requirement : selector["requirements"].items()) {
    const std::string_view op = requirement["operator"].AsString();
    if (requirement["values"].size() != 1 || (op != "In" && op != "NotIn")) continue;
    terms.push_back(escaped(requirement["key"]) + (op == "In" ? "=" : "!=") + escaped(requirement["values"][0]));
  }
  return {.query = Join(terms, ","), .used = terms.size(), .has_error = terms.size() < selector["requirements"].size()};
}

// No authorizer here looks at labels, so the query stays empty.
ReviewedSelector LabelsOfReview(const Value& selector) {
  ReviewedSelector labels{.query = "", .has_error = !api::Selector::Parse(selector["rawSelector"].AsString()).ok()};
  for (const Value& requirement : selector["requirements"].items()) {
    const bool is_valid =
        api::Selector::FromLabelSelector(api::Obj({{"matchExpressions", api::Arr({requirement})}})).ok();
    labels.used += is_valid ? 1 : 0;
    labels.has_error = labels.has_error || !is_valid;
  }
  return labels;
}

std::string SelectorErrorsOf(const Value& resource) {
  std::vector<std::string> errors;
  const auto add = [&errors](const std::string& field, const ReviewedSelector& selector) {
    if (!selector.has_error) return;
    errors.push_back("spec.resourceAttributes." + field + (selector.used > 0 ? " partially" : "") +
                     " ignored due to parse error");
  };
  add("fieldSelector", FieldsOfReview(resource["fieldSelector"]));
  add("labelSelector", LabelsOfReview(resource["labelSelector"]));
  return Join(errors, "; ");
}

Attributes Asked(const User& user, const Value& spec) {
  const Value& resource = spec["resourceAttributes"];
  const Value& path = spec["nonResourceAttributes"];
  if (path.is_object()) {
    return {.user = user, .verb = path["verb"].str(), .is_resource = false, .path = path["path"].str()};
  }
  return {.user = user,
          .verb = resource["verb"].str(),
          .group = resource["group"].str(),
          .version = resource["version"].str(),
          .resource = resource["resource"].str(),
          .subresource = resource["subresource"].str(),
          .ns = resource["namespace"].str(),
          .name = resource["name"].str(),
          .field_selector = FieldsOfReview(resource["fieldSelector"]).query};
}

// Unknown operators are allowed, because later releases may add some.
void CheckSelector(const std::string& path, const Value& selector, api::FieldCauses& causes) {
  if (!selector["rawSelector"].empty() && !selector["requirements"].empty()) {
    causes.push_back(api::InvalidCause(path + ".rawSelector", selector["rawSelector"],
                                       "may not specified at the same time as requirements"));
  }
  for (size_t i = 0; i < selector["requirements"].size(); ++i) {
    const Value& requirement = selector["requirements"][i];
    const std::string at = api::IndexPath(path + ".requirements", i);
    const std::string_view op = requirement["operator"].AsString();
    const Value& values = requirement["values"];
    if (requirement["key"].empty()) causes.push_back(api::InvalidCause(at + ".key", "", "must be specified"));
    if (values.empty() ? op == "In" || op == "NotIn" : op == "Exists" || op == "DoesNotExist") {
      causes.push_back(
          api::InvalidCause(at + ".values", values, "must be specified exactly when `operator` is 'In' or 'NotIn'"));
    }
  }
}

api::FieldCauses CheckSpec(const std::string& kind, const Value& spec) {
  api::FieldCauses causes;
  if (spec["resourceAttributes"].is_object() == spec["nonResourceAttributes"].is_object()) {
    causes.push_back(api::InvalidCause("spec.resourceAttributes", spec["resourceAttributes"],
                                       "exactly one of nonResourceAttributes or resourceAttributes must be specified"));
  }
  if (!kind.starts_with("Self") && spec["user"].empty() && spec["groups"].empty()) {
    causes.push_back(api::InvalidCause("spec.user", spec["user"], "at least one of user or group must be specified"));
  }
  for (const std::string field : {"fieldSelector", "labelSelector"})
    CheckSelector("spec.resourceAttributes." + field, spec["resourceAttributes"][field], causes);
  return causes;
}

// Source: kubernetes pkg/apis/authorization/validation/validation.go.
void CheckMetadata(const std::string& kind, const Value& metadata, api::FieldCauses& causes) {
  const bool is_local = kind == "LocalSubjectAccessReview";
  const auto is_set = [&](const api::Member& field) {
    const std::string_view name = field.key.text();
    const bool is_cleared =
        name == "managedFields" || name == "namespace" || name == "uid" || name == "creationTimestamp";
    return !field.value.empty() && field.value != Value(0) && !is_cleared;
  };
  if (std::ranges::none_of(metadata.members(), is_set)) return;
  causes.push_back(
      api::InvalidCause("metadata", metadata, is_local ? "must be empty except for namespace" : "must be empty"));
}

Value RulesStatus(const PolicyRules& rules) {
  std::vector<Value> resources;
  std::vector<Value> paths;
  for (const PolicyRule& rule : rules) (rule.paths.empty() ? resources : paths).push_back(rule.ToValue());
  return api::Obj({{"resourceRules", Value::Array(std::move(resources))},
                   {"nonResourceRules", Value::Array(std::move(paths))},
                   {"incomplete", false}});
}

}  // namespace

// SubjectAccessReview and its forms for oneself and for one namespace.
void ReviewAccess(Backend& backend, const SharedCall& call) {
  const ApiResult<Value> review = ReadObject(*call, backend.registry, *call->kind);
  if (!review.ok()) return call->Answer(review.error());
  const Value& spec = (*review)["spec"];
  const std::string& name = call->kind->gvk.kind;
  api::FieldCauses causes = CheckSpec(name, spec);
  CheckMetadata(name, (*review)["metadata"], causes);
  if (name == "LocalSubjectAccessReview" && spec["resourceAttributes"]["namespace"].AsString() != call->info.ns) {
    causes.push_back(api::InvalidCause("spec.resourceAttributes.namespace", spec["resourceAttributes"]["namespace"],
                                       "must match metadata.namespace"));
  }
  if (!causes.empty()) return call->Answer(ApiStatus::Invalid(call->kind->gvk.group, name, "", std::move(causes)));
  const User user = name == "SelfSubjectAccessReview" ? call->user : UserOf(spec);
  const Verdict verdict = backend.authorizer.Authorize(Asked(user, spec));
  const auto again = backend.alive.Wrap([&backend, call] { ReviewAccess(backend, call); });
  if (!verdict.allowed && backend.authorizer.WaitForWebhooks(again)) return;
  Value status = api::Obj({{"allowed", verdict.allowed}});
  if (!verdict.reason.empty()) status = status.With("reason", verdict.reason);
  if (const std::string errors = SelectorErrorsOf(spec["resourceAttributes"]); !errors.empty())
    status = status.With("evaluationError", errors);
  call->AnswerObject(201, *call->kind, review->With("status", status), backend.env.Wall());
}

// SelfSubjectRulesReview.
void ReviewRules(Backend& backend, const SharedCall& call) {
  const ApiResult<Value> review = ReadObject(*call, backend.registry, *call->kind);
  if (!review.ok()) return call->Answer(review.error());
  const Value& ns = (*review)["spec"]["namespace"];
  if (ns.empty()) return call->Answer(ApiStatus::BadRequest("no namespace on request"));
  const PolicyRules everything = {{.verbs = {"*"}, .groups = {"*"}, .resources = {"*"}},
                                  {.verbs = {"*"}, .paths = {"*"}}};
  const bool all = call->user.InGroup(kMastersGroup) || !backend.authorizer.Uses("RBAC");
  Value status = RulesStatus(all ? everything : backend.policy.RulesOf(call->user, ns.AsString()));
  std::vector<std::string> errors;
  if (backend.authorizer.Uses("Node") && NodeOf(call->user)) {
    status = status.With("incomplete", true);
    errors.emplace_back("node authorizer does not support user rule resolution");
  }
  const std::string missing = all ? "" : backend.policy.MissingRolesOf(call->user, ns.AsString());
  if (!missing.empty()) errors.push_back(missing);
  if (!errors.empty()) status = status.With("evaluationError", Join(errors, ", "));
  call->AnswerObject(201, *call->kind, review->With("status", status), backend.env.Wall());
}

}  // namespace kp::apiserver
