// What a pod takes over from its RuntimeClass.
#pragma once

#include <string_view>

#include "reference/api/api_status.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

ObjectKey RuntimeClassKey(const api::Value& name);

// The spec of the new pod `name` with the class's overhead, and with what brings it to nodes that have the runtime.
api::ApiResult<api::Value> WithRuntimeClass(const HookContext& context, std::string_view name, const api::Value& spec);

}  // namespace kp::apiserver
