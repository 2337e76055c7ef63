// The objects to which typical values refer. Without them, an operator would wait instead of applying a change.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::chaos::operators {

// A generated name, and the key of the referents' data.
inline constexpr std::string_view kTypical = "typical";

// The name of the object for a field such as secretName or configMapRef.name; "" for other fields.
std::string_view ReferentFor(std::string_view parent, std::string_view field);

// The objects that a specification names.
std::vector<api::Value> ReferentsOf(const api::Value& spec, const std::string& ns, WallTime now);

}  // namespace kp::chaos::operators
