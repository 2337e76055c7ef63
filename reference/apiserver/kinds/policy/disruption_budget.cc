// Source: kubernetes pkg/apis/policy/validation.
#include "reference/apiserver/kinds/apps/replicas.h"
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (spec["minAvailable"].is_set() && spec["maxUnavailable"].is_set()) {
    spec.Invalid("minAvailable and maxUnavailable cannot be both set");
  }
  for (const char* field : {"minAvailable", "maxUnavailable"}) {
    CheckAmount(spec[field]);
    CheckAtMostWhole(spec[field]);
  }
  return causes;
}

FieldCauses ValidateStatus(const Value& object, const Value&) {
  FieldCauses causes;
  CheckStandardConditions(Checked(object["status"], "status", causes)["conditions"]);
  return causes;
}

}  // namespace

KindHooks PodDisruptionBudgetHooks() {
  return {.check_name = api::CheckPathSegment,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .version_required = true};
}

}  // namespace kp::apiserver
