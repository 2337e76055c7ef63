// Values of a PodSpec that an older release drops because their feature gate is off. The schema covers whole fields.
#pragma once

#include "reference/api/schema.h"

namespace kp::apiserver {

// `object` without them, unless `old` has some already. `old` is null for a new object.
// Source: kubernetes pkg/api/pod/util.go, dropImageVolumes and dropContainerRestartRules.
api::Value WithoutGatedValues(const api::Kind& kind, const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
