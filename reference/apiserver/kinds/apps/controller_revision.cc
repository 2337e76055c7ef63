// Source: kubernetes pkg/apis/apps/validation, ValidateControllerRevisionCreate.
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

FieldCauses Validate(const Value& object) {
  if (!object["data"].is_null()) return {};
  return {api::RequiredCause("data", "data is mandatory")};
}

}  // namespace

KindHooks ControllerRevisionHooks() { return {.validate = Validate}; }

}  // namespace kp::apiserver
