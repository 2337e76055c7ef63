// The rules of a JobSpec, which a Job has and a CronJob has within its template.
// Source: kubernetes pkg/apis/batch/validation, validateJobSpec.
#pragma once

#include <string>
#include <vector>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

// `path` is where it stands: "spec" or "spec.jobTemplate.spec".
api::FieldCauses CheckJobSpec(const api::Value& spec, const std::string& path);

// Of podFailurePolicy and successPolicy.
void CheckJobPolicies(const Checked& spec);

void WarnOfJobSpec(const Checked& spec, Warnings& out);

// Without fields of features that are off; `old` has what is in use.
api::Value WithoutDisabledJobFields(const api::Value& spec, const api::Value& old);

inline bool IsIndexed(const api::Value& spec) { return spec["completionMode"] == api::Value("Indexed"); }

}  // namespace kp::apiserver
