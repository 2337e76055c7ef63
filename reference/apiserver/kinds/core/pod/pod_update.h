// What may change of a pod that exists.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// Of spec and annotations: images, deadline, some of tolerations, and gates.
api::FieldCauses CheckPodUpdate(const api::Value& object, const api::Value& old);
api::FieldCauses CheckPodStatusUpdate(const api::Value& object, const api::Value& old);

// `object` with `field` as it is in `old`.
api::Value WithField(const api::Value& object, const api::Value& old, std::string_view field);

}  // namespace kp::apiserver
