// Defaults of pods that depend on other fields.
#pragma once

#include "reference/api/value.h"

namespace kp::apiserver {

// Of pods and of their templates.
api::Value DefaultPodSpec(const api::Value& spec);
// Of pods only: a template stays as it was written.
api::Value DefaultOfPodOnly(const api::Value& spec);
// The missing requests of containers become their limits.
api::Value WithRequestsFromLimits(const api::Value& spec);

// Since this release, pod-level resources get their defaults after admission, and get limits as well as requests
// (PodLevelResourcesFixDefaulting).
inline constexpr int kFirstToCompletePodResources = 37;
// Fills in spec.resources from the containers, if the pod has any pod-level resources.
api::Value WithPodLevelDefaults(const api::Value& spec, int release);

}  // namespace kp::apiserver
