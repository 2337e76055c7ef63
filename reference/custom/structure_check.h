// Whether a schema is structural: it gives each value a type, and its logical branches only add limits.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/apiserver/schema/validation.go and complete.go.
#pragma once

#include <string>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::custom {

// `path` is that of the openAPIV3Schema in its definition.
api::FieldCauses CheckStructure(const api::Value& schema, const std::string& path);

}  // namespace kp::custom
