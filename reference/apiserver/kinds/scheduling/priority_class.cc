// Source: kubernetes pkg/apis/scheduling/validation ValidatePriorityClass; pkg/registry/scheduling/priorityclass;
// plugin/pkg/admission/priority.
#include "reference/apiserver/kinds/core/pod/pod_priority.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kGroup = "scheduling.k8s.io";
constexpr int64_t kHighestOfUsers = 1000000000;

// Null for a class of users.
Value SystemClassLike(const Value& object) {
  for (const Value& known : SystemPriorityClasses()) {
    if (known["metadata"]["name"] == object["metadata"]["name"]) return known;
  }
  return Value();
}

std::string TroubleOfSystemName(const Value& object) {
  const std::string name = object["metadata"]["name"].str();
  const Value known = SystemClassLike(object);
  if (known.is_null()) return name + " is not a known system priority class";
  if (object["value"] != known["value"]) {
    return "value of " + name + " PriorityClass must be " + std::to_string(known["value"].AsInt());
  }
  return object["globalDefault"].AsBool() ? "globalDefault of " + name + " PriorityClass must be false" : "";
}

FieldCauses Validate(const Value& object) {
  if (object["metadata"]["name"].AsString().starts_with("system-")) {
    const std::string trouble = TroubleOfSystemName(object);
    if (trouble.empty()) return {};
    return {api::ForbiddenCause(
        "metadata.name",
        "priority class names with 'system-' prefix are reserved for system use only. error: " + trouble)};
  }
  if (object["value"].AsInt() <= kHighestOfUsers) return {};
  return {api::ForbiddenCause(
      "value", "maximum allowed value of a user defined priority is " + std::to_string(kHighestOfUsers))};
}

// Source: pkg/apis/scheduling/validation, ValidatePriorityClassUpdate.
FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  if (object["value"] == old["value"]) return {};
  return {api::ForbiddenCause("value", "may not be changed in an update.")};
}

// Whatever changes later.
Value PrepareCreate(const HookContext& /*context*/, const Value& object) {
  return object.With({"metadata", "generation"}, 1);
}

ApiResult<Value> AdmitUpdate(const HookContext& context, const Value& object, const Value& old) {
  if (!object["globalDefault"].AsBool()) return object;
  const Value other = DefaultPriorityClass(*context.storage);
  if (other.is_null() || other["metadata"]["name"] == old["metadata"]["name"]) return object;
  return ApiStatus::Forbidden(
      kGroup, "priorityclasses", object["metadata"]["name"].AsString(),
      "PriorityClass " + other["metadata"]["name"].str() + " is already marked as default. Only one default can exist");
}

// The default itself cannot be made again.
ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  return AdmitUpdate(context, object, Value());
}

ApiStatus AdmitDelete(const HookContext& /*context*/, const Value& object) {
  if (SystemClassLike(object).is_null()) return {};
  return ApiStatus::Forbidden(kGroup, "priorityclasses", object["metadata"]["name"].AsString(),
                              "this is a system priority class and cannot be deleted");
}

}  // namespace

KindHooks PriorityClassHooks() {
  return {.prepare_create = PrepareCreate,
          .admit_create = AdmitCreate,
          .admit_update = AdmitUpdate,
          .admit_delete = AdmitDelete,
          .validate = Validate,
          .validate_update = ValidateUpdate};
}

}  // namespace kp::apiserver
