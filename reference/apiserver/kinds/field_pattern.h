// Fields of an object by a pattern, for rules that are tables.
#pragma once

#include <functional>
#include <string_view>

#include "reference/api/schema.h"
#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// Visits each field below `part` that is set and fits `pattern`: "containers|initContainers.ports.name". Steps are
// separated by dots, and their alternatives by bars; "*" is each entry of a map. Lists on the way are entered.
// `pattern` must outlive the call.
void ForEachField(const Checked& part, std::string_view pattern, const std::function<void(const Checked&)>& visit);

// The pattern of the PodSpec in objects of this kind; "" where they have none.
std::string_view PodSpecPattern(const api::Kind& kind);

}  // namespace kp::apiserver
