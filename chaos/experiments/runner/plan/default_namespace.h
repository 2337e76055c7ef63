// The effect of an experiment's spec.namespace.
#pragma once

#include "reference/api/value.h"

namespace kp::chaos {

// Writes spec.namespace into each object, probe and fault that names no namespace. The experiment fits its schema.
api::Value WithNamespaces(const api::Value& experiment);

}  // namespace kp::chaos
