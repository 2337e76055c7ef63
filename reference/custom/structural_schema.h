// The schema of a custom kind at work: what it leaves out, adds and refuses.
// Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning and schema/defaulting.
#pragma once

#include <memory>

#include "reference/api/custom_schema.h"
#include "reference/custom/schema_node.h"

namespace kp::custom {

// `schema` is an openAPIV3Schema.
std::unique_ptr<const api::CustomSchema> ReadSchema(const api::Value& schema);
// Of one that ReadSchema made.
const SchemaNode& RootOf(const api::CustomSchema& schema);

// Without the fields that `node` does not know, which are reported.
api::Value Pruned(const SchemaNode& node, const api::Value& value, api::DecodeReport& report);
// The same, but the metadata of resources keep their unknown fields.
api::Value PrunedOutsideMetadata(const SchemaNode& node, const api::Value& value);

}  // namespace kp::custom
