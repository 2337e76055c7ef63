// PriorityClasses, and what pods take over from theirs.
#pragma once

#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

// They are there from the start, and for good.
const std::vector<api::Value>& SystemPriorityClasses();

// Of several that call themselves the default the one of least value; null when there is none.
api::Value DefaultPriorityClass(const Storage& storage);

// The spec of the new pod `name` with the priority of its class.
api::ApiResult<api::Value> WithPriority(const HookContext& context, std::string_view name, const api::Value& spec);

}  // namespace kp::apiserver
