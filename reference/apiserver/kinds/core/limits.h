// What the LimitRanges of a namespace make of its new pods and of its claims.
// Source: kubernetes plugin/pkg/admission/limitranger, whose words these are.
#pragma once

#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/value.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using LimitRanges = std::vector<api::Value>;

// As this server knows them; one that was made a moment ago may be missing.
LimitRanges LimitRangesIn(const HookContext& context, const api::Value& object);
// Containers get what they do not say; an annotation tells of it.
api::Value WithLimitDefaults(const LimitRanges& ranges, const api::Value& pod);
// 403 with all that the first range refuses. `plural` is "pods" or "persistentvolumeclaims".
api::ApiStatus CheckLimits(const LimitRanges& ranges, std::string_view plural, const api::Value& object);

}  // namespace kp::apiserver
