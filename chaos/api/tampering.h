// Changes objects on their way between a client and the API server. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::chaos {

// Applies the merge patch to an object, to each item of a list, or to the object of a watch event. Nothing where the
// text is not JSON, or stays the same.
std::optional<std::string> Tampered(std::string_view json, const api::Value& patch);

}  // namespace kp::chaos
