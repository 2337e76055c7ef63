// Admission policies and their bindings.
// Source: kubernetes pkg/apis/admissionregistration/validation.
#include <algorithm>
#include <cctype>
#include <set>

#include "reference/api/object_rules.h"
#include "reference/apiserver/admission/policy_program.h"
#include "reference/apiserver/admission/policy_run.h"
#include "reference/apiserver/auth/authz.h"
#include "reference/apiserver/kinds/admissionregistration/admission_rules.h"
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxAnnotations = 20;
constexpr size_t kMaxValueBytes = 5 * 1024;

bool IsBlank(const Checked& text) { return Trim(text.text()).empty(); }

void CheckParamKind(const Checked& kind) {
  if (!kind.is_set()) return;
  const Checked version = kind["apiVersion"];
  const std::vector<std::string_view> parts = Split(version.text(), '/');
  if (version.empty()) {
    version.Required();
  } else if (parts.size() > 2) {
    version.Invalid("unexpected GroupVersion string: " + std::string(version.text()));
  } else {
    const Value group(parts.size() == 2 ? parts[0] : "");
    const Value name(parts.back());
    if (!group.empty()) version.Holding(group).Invalid(api::CheckDns1123Subdomain(group.AsString()));
    if (name.empty()) version.Invalid("version must be specified");
    if (!name.empty()) version.Holding(name).Invalid(api::CheckDns1035Label(name.AsString()));
  }
  if (kind["kind"].empty()) kind["kind"].Required();
  if (kind["kind"].empty()) return;
  for (const std::string& error : api::CheckDns1035Label(Lower(kind["kind"].text()))) {
    kind["kind"].Invalid("may have mixed case, but should otherwise match: " + error);
  }
}

void CheckRequests(const Checked& requests) {
  CheckOneOf(requests["matchPolicy"], {"Equivalent", "Exact"});
  for (const char* field : {"resourceRules", "excludeResourceRules"}) {
    for (const Checked& rule : requests[field]) {
      std::set<std::string_view> names;
      for (const Checked& name : rule["resourceNames"]) {
        name.Invalid(api::CheckPathSegment(name.text()));
        if (!names.insert(name.text()).second) name.Duplicate();
      }
      CheckAdmissionRule(rule);
    }
  }
}

// An object that goes cannot be changed.
void CheckNoDeletion(const Checked& requests) {
  for (const Value& rule : requests["resourceRules"].value().items()) {
    for (const Value& operation : rule["operations"].items()) {
      CheckOneOf(requests["resourceRules"]["operations"].Holding(operation), {"*", "CONNECT", "CREATE", "UPDATE"});
    }
  }
}

bool IsIdentifier(std::string_view name) {
  static const auto* reserved = new std::set<std::string_view>{
      "as",  "break", "const",     "continue", "else",    "false",  "for",  "function", "if",   "import", "in",
      "let", "loop",  "namespace", "null",     "package", "return", "true", "var",      "void", "while"};
  const auto is_letter = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
  const bool starts_well = !name.empty() && std::isdigit(static_cast<unsigned char>(name[0])) == 0;
  return starts_well && std::ranges::all_of(name, is_letter) && reserved->count(name) == 0;
}

void CheckVariables(const Checked& variables) {
  for (const Checked& variable : variables) {
    const Checked name = variable["name"];
    if (!name.empty() && !IsIdentifier(name.text())) name.Invalid("must be a valid CEL identifier");
    const Checked expression = variable["expression"];
    if (!expression.empty() && IsBlank(expression)) expression.Required("expression is not specified");
  }
}

void CheckPolicy(const Checked& spec) {
  CheckOneOf(spec["failurePolicy"], {"Fail", "Ignore"});
  CheckParamKind(spec["paramKind"]);
  const Checked requests = spec["matchConstraints"];
  if (!requests.is_set()) {
    requests.Required();
  } else {
    CheckRequests(requests);
    if (requests["resourceRules"].empty()) requests["resourceRules"].Required();
  }
  CheckMatchConditions(spec["matchConditions"]);
  CheckVariables(spec["variables"]);
}

void CheckValidation(const Checked& rule) {
  const Checked message = rule["message"];
  if (!rule["expression"].empty() && IsBlank(rule["expression"])) {
    rule["expression"].Required("expression is not specified");
  }
  for (const Checked& text : {rule["messageExpression"], message}) {
    if (!text.empty() && IsBlank(text)) text.Invalid("must be non-empty if specified");
  }
  if (Trim(message.text()).find_first_of("\r\n") != std::string_view::npos) {
    message.Invalid("must not contain line breaks");
  }
  CheckOneOf(rule["reason"], {"Forbidden", "Invalid", "RequestEntityTooLarge"});
}

void CheckAnnotations(const Checked& annotations, const std::string& policy) {
  if (annotations.size() > kMaxAnnotations) annotations.Invalid("must not have more than 20 auditAnnotations");
  std::set<std::string_view> keys;
  for (const Checked& annotation : annotations) {
    const Checked key = annotation["key"];
    const Checked value = annotation["valueExpression"];
    const Value whole(policy + "/" + std::string(key.text()));
    key.Holding(whole).Invalid(api::CheckQualifiedName(whole.AsString()));
    if (!value.empty() && IsBlank(value)) value.Required("valueExpression is not specified");
    if (Trim(value.text()).size() > kMaxValueBytes) value.Required("must not exceed 5120 bytes in length");
    if (!keys.insert(key.text()).second) key.Duplicate();
  }
}

void CheckExpressionsOf(const Value& policy, FieldCauses& causes) {
  PolicyProgram::Compile(policy["spec"], [&](const std::string& path, const std::string& why) {
    const std::string place = "spec." + path;
    causes.push_back(api::InvalidCause(place, api::AtDottedPath(policy, place), why));
  });
}

FieldCauses ValidateValidating(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckPolicy(spec);
  if (spec["validations"].empty() && spec["auditAnnotations"].empty()) {
    for (const char* field : {"validations", "auditAnnotations"}) {
      spec[field].Required("validations or auditAnnotations must contain at least one item");
    }
  }
  for (const Checked& rule : spec["validations"]) CheckValidation(rule);
  CheckAnnotations(spec["auditAnnotations"], object["metadata"]["name"].str());
  if (causes.empty()) CheckExpressionsOf(object, causes);
  return causes;
}

void CheckMutation(const Checked& mutation) {
  const std::string type(mutation["patchType"].text());
  if (type.empty()) return;
  CheckOneOf(mutation["patchType"], {"ApplyConfiguration", "JSONPatch"});
  if (type != "ApplyConfiguration" && type != "JSONPatch") return;
  const bool applied = type == "ApplyConfiguration";
  const Checked wanted = mutation[applied ? "applyConfiguration" : "jsonPatch"];
  const Checked other = mutation[applied ? "jsonPatch" : "applyConfiguration"];
  if (!wanted.is_set()) {
    wanted.Required("must be specified when patchType is " + type);
  } else if (IsBlank(wanted["expression"])) {
    wanted["expression"].Required();
  }
  const Value shown(applied ? "{jsonPatch}" : "{applyConfiguration}");
  if (other.is_set()) other.Holding(shown).Invalid("must not be specified when patchType is " + type);
}

FieldCauses ValidateMutating(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckPolicy(spec);
  CheckNoDeletion(spec["matchConstraints"]);
  if (spec["mutations"].empty()) spec["mutations"].Required("mutations must contain at least one item");
  for (const Checked& mutation : spec["mutations"]) CheckMutation(mutation);
  const Checked again = spec["reinvocationPolicy"];
  if (again.empty()) {
    again.Required();
  } else {
    CheckOneOf(again, {"IfNeeded", "Never"});
  }
  if (causes.empty()) CheckExpressionsOf(object, causes);
  return causes;
}

void CheckParams(const Checked& params) {
  if (!params.is_set()) return;
  const Checked name = params["name"];
  const Checked selector = params["selector"];
  if (!name.empty()) name.Invalid(api::CheckPathSegment(name.text()));
  if (!name.empty() && selector.is_set()) {
    name.Forbidden("name and selector are mutually exclusive");
    selector.Forbidden("name and selector are mutually exclusive");
  }
  if (name.empty() && !selector.is_set()) params.Required("one of name or selector must be specified");
  const Checked missing = params["parameterNotFoundAction"];
  if (missing.empty()) {
    missing.Required();
  } else {
    CheckOneOf(missing, {"Deny", "Allow"});
  }
}

void CheckBinding(const Checked& spec) {
  const Checked policy = spec["policyName"];
  if (!policy.empty()) policy.Invalid(api::CheckDns1123Subdomain(policy.text()));
  CheckParams(spec["paramRef"]);
  CheckRequests(spec["matchResources"]);
}

FieldCauses ValidateValidatingBinding(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckBinding(spec);
  const Checked actions = spec["validationActions"];
  std::set<std::string_view> seen;
  for (const Checked& action : actions) {
    CheckOneOf(action, {"Audit", "Deny", "Warn"});
    seen.insert(action.text());
  }
  if (seen.count("Deny") != 0 && seen.count("Warn") != 0) {
    actions.Invalid(
        "must not contain both Deny and Warn (repeating the same validation failure information in the API response "
        "and headers serves no purpose)");
  }
  return causes;
}

FieldCauses ValidateMutatingBinding(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (spec["policyName"].empty()) spec["policyName"].Required();
  CheckBinding(spec);
  CheckNoDeletion(spec["matchResources"]);
  return causes;
}

FieldCauses ValidateValidatingStatus(const Value& object, const Value&) {
  FieldCauses causes;
  CheckStandardConditions(Checked(object["status"], "status", causes)["conditions"]);
  return causes;
}

// A policy can reveal its parameters in its messages, so its author must be allowed to read them.
// Source: kubernetes pkg/registry/admissionregistration/*/authz.go.
api::ApiResult<Value> IfAuthorReads(const HookContext& context, const Value& object, const Value& param_kind,
                                    Attributes asked, const char* field) {
  asked.user = *context.user;
  asked.group = asked.version = asked.resource = "*";
  if (!param_kind.is_null()) {
    const api::GroupVersionKind gvk = api::GroupVersionKind::Of(param_kind);
    const std::string resource = ResourceOfParameters(gvk, *context.storage);
    asked.group = gvk.group;
    asked.version = gvk.version;
    if (!resource.empty()) asked.resource = resource;
  }
  if (context.authorizer->Authorize(asked).allowed) return object;
  return api::ApiStatus::Invalid(
      "admissionregistration.k8s.io", object["kind"].AsString(), object["metadata"]["name"].AsString(),
      {api::ForbiddenCause(field, "the author must be allowed to read the parameters: " + DescribeDenial(asked))});
}

api::ApiResult<Value> AdmitPolicyChange(const HookContext& context, const Value& object, const Value& old) {
  const Value& kind = object["spec"]["paramKind"];
  if (context.authorizer == nullptr || kind.is_null() || kind == old["spec"]["paramKind"]) return object;
  return IfAuthorReads(context, object, kind, {.user = {}, .verb = "get", .ns = "*", .name = "*"}, "spec.paramKind");
}

api::ApiResult<Value> AdmitNewPolicy(const HookContext& context, const Value& object) {
  return AdmitPolicyChange(context, object, Value());
}

std::vector<ObjectKey> BoundPolicyOf(const Value& binding) {
  const Value& spec = binding["spec"];
  if (spec["paramRef"].is_null() || spec["policyName"].empty()) return {};
  const bool mutates = binding["kind"].AsString().starts_with("Mutating");
  const char* kind = mutates ? "MutatingAdmissionPolicy" : "ValidatingAdmissionPolicy";
  return {ObjectKey{&api::BuiltinKind("admissionregistration.k8s.io", "v1", kind), "", spec["policyName"].str()}};
}

api::ApiResult<Value> AdmitBindingChange(const HookContext& context, const Value& object, const Value& old) {
  const Value& ref = object["spec"]["paramRef"];
  const std::vector<ObjectKey> policies = BoundPolicyOf(object);
  const bool is_same = ref == old["spec"]["paramRef"] && object["spec"]["policyName"] == old["spec"]["policyName"];
  if (context.authorizer == nullptr || policies.empty() || is_same) return object;
  const Value policy = context.Find(policies[0]);
  const Attributes asked{.user = {},
                         .verb = ref["name"].empty() ? "list" : "get",
                         .ns = ref["namespace"].str(),
                         .name = ref["name"].str()};
  return IfAuthorReads(context, object, policy["spec"]["paramKind"], asked, "spec.paramRef");
}

api::ApiResult<Value> AdmitNewBinding(const HookContext& context, const Value& object) {
  return AdmitBindingChange(context, object, Value());
}

}  // namespace

KindHooks ValidatingAdmissionPolicyHooks() {
  return {.admit_create = AdmitNewPolicy,
          .admit_update = AdmitPolicyChange,
          .validate = ValidateValidating,
          .validate_status = ValidateValidatingStatus,
          .version_required = true};
}
KindHooks ValidatingAdmissionPolicyBindingHooks() {
  return {.references = BoundPolicyOf,
          .admit_create = AdmitNewBinding,
          .admit_update = AdmitBindingChange,
          .validate = ValidateValidatingBinding,
          .version_required = true};
}
KindHooks MutatingAdmissionPolicyHooks() {
  return {.admit_create = AdmitNewPolicy,
          .admit_update = AdmitPolicyChange,
          .validate = ValidateMutating,
          .version_required = true};
}
KindHooks MutatingAdmissionPolicyBindingHooks() {
  return {.references = BoundPolicyOf,
          .admit_create = AdmitNewBinding,
          .admit_update = AdmitBindingChange,
          .validate = ValidateMutatingBinding,
          .version_required = true};
}

}  // namespace kp::apiserver
