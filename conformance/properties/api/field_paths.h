// Access to objects by paths in the notation of managedFields, with a space between the steps:
// `f:spec f:ports k:{"port":80} f:name`. The value of an item of a set or of a list with keys is true.
#pragma once

#include <string_view>

#include "reference/api/value.h"

namespace kp::conformance {

// Null if the object lacks the field.
api::Value FieldAt(const api::Value& object, std::string_view path);
// Null removes the field. A new item lacks the key `protocol: TCP`, which is a default.
api::Value WithField(const api::Value& object, std::string_view path, const api::Value& value);
// Whether an entry of managedFields lists the field.
bool ListsField(const api::Value& entry, std::string_view path);

}  // namespace kp::conformance
