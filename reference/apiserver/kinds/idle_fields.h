// Fields that are stored and validated, while nothing in this cluster acts on them. Whoever sets one is warned.
//
// bindings/cli/README.md lists them for users.
#pragma once

#include <string>
#include <vector>

#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// `old` is null for a new object. An update that leaves the spec alone gets no warning.
std::vector<std::string> WarnOfIdleFields(const api::Kind& kind, const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
