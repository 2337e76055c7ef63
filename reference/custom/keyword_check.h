// What the keywords of one level of a schema may say.
// Source: ValidateCustomResourceDefinitionOpenAPISchema in k8s.io/apiextensions-apiserver v0.37.0
// pkg/apis/apiextensions/validation/validation.go.
#pragma once

#include <string>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::custom {

// The levels below are not looked at, and rules are not compiled.
void CheckKeywords(const api::Value& schema, const std::string& path, api::FieldCauses& causes);

}  // namespace kp::custom
