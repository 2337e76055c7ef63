// What the status of a Job may say, and how it may change.
// Source: kubernetes pkg/apis/batch/validation, ValidateJobUpdateStatus; pkg/registry/batch/job/strategy.go,
// getStatusValidationOptions.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::apiserver {

api::FieldCauses CheckJobStatus(const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
