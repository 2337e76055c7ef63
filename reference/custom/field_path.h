// Paths such as .spec.labels['a.b'], by which rules and selectable fields name a field of a schema.
// Source: ValidFieldPath in k8s.io/apiextensions-apiserver v0.37.0 pkg/apiserver/schema/cel/validation.go.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::custom {

struct NamedField {
  std::string path;  // as errors have it: "spec.labels[a.b]"
  api::Value schema;
};

Result<NamedField> FindField(const api::Value& schema, std::string_view path);

}  // namespace kp::custom
