// Whether a value keeps the rules in CEL of a schema.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/apiserver/schema/cel/validation.go.
#pragma once

#include <string>

#include "reference/api/field_cause.h"
#include "reference/base/kubernetes_version.h"
#include "reference/custom/schema_node.h"

namespace kp::custom {

struct BrokenRules {
  api::FieldCauses causes;
  api::FieldCauses tolerated;  // in parts that an update leaves as they were
};

// Of the value and all below it. `old` is null for a new value; `place` is "" for a whole object.
BrokenRules CheckRules(const SchemaNode& node, const api::Value& value, const api::Value& old, const std::string& place,
                       int release = kNewestRelease);

// Rules rely on types, sizes and required fields: after an error in those, they are not evaluated.
bool PreventsRules(const api::FieldCauses& causes);

}  // namespace kp::custom
