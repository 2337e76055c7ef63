// Rules of conditions, which only some kinds check.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// Source: ValidateConditions in k8s.io/apimachinery pkg/apis/meta/v1/validation.
void CheckStandardConditions(const Checked& conditions);

// The `validate_status` hook of kinds whose conditions only need a type, and each type once.
api::FieldCauses CheckConditionTypes(const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
