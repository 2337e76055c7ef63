// ResourceClaims and their templates. Expressions are not compiled.
// Source: kubernetes pkg/apis/resource/validation, validateResourceClaimSpec; pkg/apis/resource/v1/defaults.go;
// pkg/registry/resource, AuthorizedForAdmin.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/resource/device_claim_rights.h"
#include "reference/apiserver/kinds/resource/device_claim_status.h"
#include "reference/apiserver/kinds/resource/device_rules.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxRequests = 32;
constexpr int64_t kMaxAlternatives = 8;
constexpr int64_t kMaxConstraints = 32;
constexpr int64_t kMaxSettings = 32;
constexpr char kAdminLabel[] = "resource.kubernetes.io/admin-access";

Value WithCount(const Value& request) {
  const bool counted = request["allocationMode"].AsString() == "ExactCount";
  return counted && request["count"].AsInt() == 0 ? request.With("count", 1) : request;
}

Value WithCounts(const Value& request) {
  Value filled = request;
  if (!request["exactly"].is_null()) filled = filled.With("exactly", WithCount(request["exactly"]));
  Value alternatives = request["firstAvailable"];
  for (size_t i = 0; i < alternatives.size(); ++i) alternatives = alternatives.WithItem(i, WithCount(alternatives[i]));
  return alternatives.empty() ? filled : filled.With("firstAvailable", alternatives);
}

Value FillSpec(const Value& spec) {
  Value requests = spec["devices"]["requests"];
  for (size_t i = 0; i < requests.size(); ++i) requests = requests.WithItem(i, WithCounts(requests[i]));
  return requests.empty() ? spec : spec.With({"devices", "requests"}, requests);
}

Value FillClaim(const Value& object) {
  return object["spec"].is_null() ? object : object.With("spec", FillSpec(object["spec"]));
}
Value FillTemplate(const Value& object) {
  return object["spec"]["spec"].is_null() ? object : object.With({"spec", "spec"}, FillSpec(object["spec"]["spec"]));
}

// Attributes that constraints look at.
std::set<std::string> ConstrainedAttributes(const Checked& constraints) {
  std::set<std::string> names;
  for (const Checked& constraint : constraints) {
    names.insert(constraint["matchAttribute"].value().str());
    names.insert(constraint["distinctAttribute"].value().str());
  }
  return names;
}

void CheckDevices(const Checked& request, const std::set<std::string>& constrained) {
  const Checked device_class = request["deviceClassName"];
  const Checked mode = request["allocationMode"];
  const Checked count = request["count"];
  if (!device_class.empty()) device_class.Invalid(api::CheckDns1123Subdomain(device_class.text()));
  CheckDeviceSelectors(request["selectors"]);
  std::set<std::string_view> names;
  for (const Checked& attribute : request["derivedAttributes"]) {
    const Checked name = attribute["name"];
    if (!names.insert(name.text()).second) attribute.Holding(name.value()).Duplicate();
    if (name.empty() || constrained.count(name.value().str()) != 0) continue;
    name.Invalid(
        "must be referenced by at least one matchAttribute or distinctAttribute constraint targeting this request");
  }
  if (mode.text() == "All") {
    if (count.number() != 0) count.Invalid("must not be specified when allocationMode is 'All'");
  } else if (mode.text() != "ExactCount") {
    mode.NotSupported({"All", "ExactCount"});
  } else if (count.number() <= 0) {
    count.Invalid("must be greater than zero");
  }
  CheckDeviceTolerations(request["tolerations"]);
}

// Each name once.
void CheckName(const Checked& request, std::set<std::string_view>& seen) {
  const Checked name = request["name"];
  if (name.empty()) return;
  name.Invalid(api::CheckDns1123Label(name.text()));
  if (!seen.insert(name.text()).second) request.Holding(name.value()).Duplicate();
}

void CheckRequest(const Checked& request, const std::set<std::string>& constrained) {
  const Checked exactly = request["exactly"];
  const Checked alternatives = request["firstAvailable"];
  if (!exactly.is_set() && alternatives.empty()) {
    return request.Required("exactly one of `exactly` or `firstAvailable` is required");
  }
  if (exactly.is_set() && !alternatives.empty()) {
    return request.InvalidAsWhole(
        "exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set");
  }
  if (exactly.is_set()) return CheckDevices(exactly, constrained);
  if (!HasAtMost(alternatives, kMaxAlternatives)) return;
  std::set<std::string_view> names;
  for (const Checked& alternative : alternatives) {
    CheckName(alternative, names);
    CheckDevices(alternative, constrained);
  }
}

void CheckConstraint(const Checked& constraint, const std::set<std::string>& requests) {
  CheckRequestNames(constraint["requests"], requests);
  const Checked match = constraint["matchAttribute"];
  const Checked distinct = constraint["distinctAttribute"];
  if (!match.is_set() && !distinct.is_set()) {
    return constraint.Required(
        "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are set");
  }
  for (const Checked& attribute : {match, distinct}) {
    if (!attribute.is_set()) continue;
    CheckAttributeName(attribute, attribute.text());
    if (attribute.text().find('/') == std::string_view::npos) {
      attribute.Invalid("a fully qualified name must be a domain and a name separated by a slash");
    }
  }
}

void CheckSpec(const Checked& spec) {
  const Checked devices = spec["devices"];
  const std::set<std::string> constrained = ConstrainedAttributes(devices["constraints"]);
  const std::set<std::string> requests = RequestNamesOf(spec.value());
  if (HasAtMost(devices["requests"], kMaxRequests)) {
    std::set<std::string_view> names;
    for (const Checked& request : devices["requests"]) {
      CheckName(request, names);
      CheckRequest(request, constrained);
    }
  }
  if (HasAtMost(devices["constraints"], kMaxConstraints)) {
    for (const Checked& constraint : devices["constraints"]) CheckConstraint(constraint, requests);
  }
  if (!HasAtMost(devices["config"], kMaxSettings)) return;
  for (const Checked& settings : devices["config"]) {
    CheckRequestNames(settings["requests"], requests);
    CheckDeviceSettings(settings);
  }
}

FieldCauses ValidateClaim(const Value& object) {
  FieldCauses causes;
  CheckSpec(Checked(object["spec"], "spec", causes));
  return causes;
}

FieldCauses ValidateTemplate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckLabels(spec["metadata"]["labels"].value(), "spec.metadata.labels", causes);
  for (const api::Member& member : spec["metadata"].value().members()) {
    const std::string_view field = member.key.text();
    // Upstream spells the field so.
    if (field != "labels" && field != "annotations")
      spec["metadata"][field == "uid" ? "uID" : field].Forbidden("cannot be set");
  }
  CheckSpec(spec["spec"]);
  return causes;
}

ObjectKey NamespaceOf(const Value& object) {
  return {.kind = &api::BuiltinKind("", "v1", "Namespace"), .ns = "", .name = object["metadata"]["namespace"].str()};
}

std::vector<ObjectKey> References(const Value& object) { return {NamespaceOf(object)}; }

// Devices that others use are only for namespaces that are marked for it.
ApiStatus CheckAdminAccess(const HookContext& context, const Value& object, std::string_view kind,
                           const std::string& place) {
  if (context.Find(NamespaceOf(object))["metadata"]["labels"][kAdminLabel].AsString() == "true") return {};
  return ApiStatus::Invalid(
      "resource.k8s.io", kind, object["metadata"]["name"].AsString(),
      {api::ForbiddenCause(place + ".adminAccess", "admin access to devices requires the `" + std::string(kAdminLabel) +
                                                       ": true` label on the containing namespace")});
}

ApiResult<Value> Admit(const HookContext& context, const Value& object, const Value& spec, std::string_view kind) {
  const auto& requests = spec["devices"]["requests"].items();
  const auto wants_admin = [](const Value& request) { return request["exactly"]["adminAccess"].AsBool(); };
  const auto found = std::ranges::find_if(requests, wants_admin);
  if (found == requests.end()) return object;
  const std::string place = api::IndexPath("spec.devices.requests", static_cast<size_t>(found - requests.begin()));
  if (ApiStatus status = CheckAdminAccess(context, object, kind, place); !status.ok()) return status;
  return object;
}

// An existing allocation is immutable, and stays valid if the namespace loses its label.
ApiStatus AdmitAllocation(const HookContext& context, const Value& object, const Value& old) {
  if (!old["status"]["allocation"].is_null()) return {};
  const Value& results = object["status"]["allocation"]["devices"]["results"];
  for (size_t i = 0; i < results.size(); ++i) {
    if (!results[i]["adminAccess"].AsBool()) continue;
    return CheckAdminAccess(context, object, "ResourceClaim", api::IndexPath("status.allocation.devices.results", i));
  }
  return {};
}

ApiStatus AdmitClaimStatus(const HookContext& context, const Value& object, const Value& old) {
  const api::FieldCauses missing = CheckClaimStatusRights(context, object["status"], old["status"]);
  if (missing.empty()) return AdmitAllocation(context, object, old);
  return ApiStatus::Invalid("resource.k8s.io", "ResourceClaim", object["metadata"]["name"].AsString(), missing);
}

ApiResult<Value> AdmitClaim(const HookContext& context, const Value& object) {
  return Admit(context, object, object["spec"], "ResourceClaim");
}
ApiResult<Value> AdmitTemplate(const HookContext& context, const Value& object) {
  return Admit(context, object, object["spec"]["spec"], "ResourceClaimTemplate");
}

}  // namespace

KindHooks ResourceClaimHooks() {
  return {.defaults = FillClaim,
          .references = References,
          .admit_create = AdmitClaim,
          .admit_status = AdmitClaimStatus,
          .validate = ValidateClaim,
          .validate_status = CheckDeviceClaimStatus,
          .validate_ignores_status = true,
          .returns_deleted = true};
}

KindHooks ResourceClaimTemplateHooks() {
  return {.defaults = FillTemplate,
          .references = References,
          .admit_create = AdmitTemplate,
          .validate = ValidateTemplate,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
