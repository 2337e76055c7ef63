// Classes of devices, and taints for devices. Expressions are not compiled.
// Source: kubernetes pkg/apis/resource/validation, ValidateDeviceClass, ValidateDeviceTaintRule.
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/core/resource_names.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/resource/device_rules.h"
#include "reference/apiserver/kinds/resource/device_taints.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxSettings = 32;
constexpr int64_t kMaxConditions = 8;

FieldCauses ValidateClass(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  CheckDeviceSelectors(spec["selectors"]);
  if (HasAtMost(spec["config"], kMaxSettings)) {
    for (const Checked& settings : spec["config"]) CheckDeviceSettings(settings);
  }
  const Checked resource = spec["extendedResourceName"];
  if (resource.is_set() && !IsExtendedResource(resource.text())) {
    resource.Invalid("must be a valid extended resource name");
  }
  return causes;
}

FieldCauses ValidateRule(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked selector = spec["deviceSelector"];
  if (selector["driver"].is_set()) CheckDriverName(selector["driver"]);
  CheckPoolName(selector["pool"]);
  if (selector["device"].is_set()) selector["device"].Invalid(api::CheckDns1123Label(selector["device"].text()));
  CheckDeviceTaint(spec["taint"]);
  return causes;
}

FieldCauses ValidateRuleStatus(const Value& object, const Value&) {
  FieldCauses causes;
  const Checked conditions = Checked(object["status"], "status", causes)["conditions"];
  HasAtMost(conditions, kMaxConditions);
  CheckStandardConditions(conditions);
  return causes;
}

Value StampTaint(const HookContext& context, const Value& object) {
  const Value& taint = object["spec"]["taint"];
  return taint.is_null() ? object : object.With({"spec", "taint"}, WithTimeAdded(taint, context.now));
}

// Tolerations count from the time at which the effect was added.
Value StampChanged(const HookContext& context, const Value& object, const Value& old) {
  const Value& taint = object["spec"]["taint"];
  const Value& before = old["spec"]["taint"];
  const bool is_stale = taint["effect"] != before["effect"] && taint["timeAdded"] == before["timeAdded"];
  return StampTaint(context, is_stale ? object.Without({"spec", "taint", "timeAdded"}) : object);
}

}  // namespace

KindHooks DeviceClassHooks() { return {.validate = ValidateClass, .returns_deleted = true}; }

KindHooks DeviceTaintRuleHooks() {
  return {.prepare_create = StampTaint,
          .prepare_update = StampChanged,
          .validate = ValidateRule,
          .validate_status = ValidateRuleStatus,
          .validate_ignores_status = true,
          .version_required = true};
}

}  // namespace kp::apiserver
