// The types of a schema as far as server-side apply knows them: which values have parts, and how those are named.
// Source: k8s.io/kube-openapi pkg/schemaconv/openapi.go.
#pragma once

#include <memory>
#include <vector>

#include "reference/api/custom_schema.h"
#include "reference/api/value.h"

namespace kp::custom {

// Gives `root` the fields of `schema`, not yet linked. They refer to the types that are returned.
std::vector<std::unique_ptr<api::OpenMessage>> DescribeFields(const api::Value& schema, api::OpenMessage& root);

// Of a value that no schema describes: objects have parts, lists have none.
api::Field UndescribedField();

}  // namespace kp::custom
