// Whether a definition may have a schema: its structure, its keywords, its defaults, and the types and cost of its
// rules. Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/apis/apiextensions/validation and
// pkg/apiserver/schema/defaulting.
#pragma once

#include <string>
#include <vector>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::custom {

// `path` is that of the openAPIV3Schema in its definition.
api::FieldCauses CheckSchema(const api::Value& schema, const std::string& path);
// What more is asked of it where the kind has the subresource status.
api::FieldCauses CheckRootForStatus(const api::Value& schema, const std::string& path);
// What is allowed, and has not the effect that its author may expect.
std::vector<std::string> WarningsOfSchema(const api::Value& schema);

}  // namespace kp::custom
