// What --allow-privileged=false refuses.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

// The privileged containers of a pod or a template, where the server allows none.
// Source: kubernetes v1.37.0 pkg/apis/core/validation/validation.go, ValidateSecurityContext.
api::FieldCauses CheckPrivileged(const HookContext& context, const api::Kind& kind, const api::Value& object);

}  // namespace kp::apiserver
