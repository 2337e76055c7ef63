// Whether a value is as the keywords of a schema say.
// Sources: k8s.io/kube-openapi pkg/validation/validate; k8s.io/apiextensions-apiserver v0.37.0 pkg/apiserver/validation
// and pkg/apiserver/schema/listtype.
#pragma once

#include <string>

#include "reference/api/field_cause.h"
#include "reference/custom/schema_node.h"

namespace kp::custom {

// The field of an error that is about no field.
inline constexpr char kNoField[] = "<nil>";

// `old` is null for a new value; else what is unchanged passes. `place` is where the value is: "" for a whole object.
api::FieldCauses CheckValue(const SchemaNode& node, const api::Value& value, const api::Value& old,
                            const std::string& place);

// Items of sets, and keys of map lists, that are there twice.
api::FieldCauses FindDuplicates(const SchemaNode& node, const api::Value& value, const std::string& place);

}  // namespace kp::custom
