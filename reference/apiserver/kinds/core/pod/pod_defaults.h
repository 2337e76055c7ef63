// Defaults of pods that depend on other fields.
#pragma once

#include "reference/api/value.h"

namespace kp::apiserver {

// Of pods and of their templates.
api::Value DefaultPodSpec(const api::Value& spec);
// Of pods only: a template stays as it was written.
api::Value DefaultOfPodOnly(const api::Value& spec);
// Requests that are missing become the limits.
api::Value WithRequestsFromLimits(const api::Value& spec);

}  // namespace kp::apiserver
