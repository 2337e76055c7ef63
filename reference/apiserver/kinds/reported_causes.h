// The causes of a refusal as Kubernetes reports them. Our checks are split between the schema and the hooks of each
// kind, whereas Kubernetes skips some checks after a failure, adds follow-up errors, and misspells some field paths.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/api/schema.h"

namespace kp::apiserver {

// `causes` are those of `object`. If there are any, the result is not empty either.
api::FieldCauses AsReported(const api::Kind& kind, const api::Value& object, api::FieldCauses causes);

}  // namespace kp::apiserver
