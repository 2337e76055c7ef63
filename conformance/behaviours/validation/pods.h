// Pods for tables of rules: a plain one in which some fields, written as JSON, are said otherwise.
//
//   PodWith(R"({"hostname": "a"})")                        fields of the spec
//   ContainerWith(R"({"ports": [{"containerPort": 80}]})")  of its container
#pragma once

#include <string_view>

#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

Value Json(std::string_view text);
Value PodWith(std::string_view spec);
Value ContainerWith(std::string_view container);
// In `text`, each "%" becomes `part`: for a table about one place in a pod.
std::string In(std::string_view text, std::string_view part);

inline constexpr std::string_view kDuplicate = "FieldValueDuplicate";
inline constexpr std::string_view kForbidden = "FieldValueForbidden";
inline constexpr std::string_view kNotFound = "FieldValueNotFound";
inline constexpr std::string_view kNotSupported = "FieldValueNotSupported";
inline constexpr std::string_view kRequired = "FieldValueRequired";
inline constexpr std::string_view kTooLong = "FieldValueTooLong";
inline constexpr std::string_view kTooMany = "FieldValueTooMany";

}  // namespace kp::conformance
