// The schemas in a CustomResourceDefinition. They nest, and some keywords take a schema or something else, so their
// fields have the type `any`. Only decoders look into them.
#pragma once

#include <string_view>

#include "reference/api/schema.h"

namespace kp::api {

// Whether an object that is the value of this field is a schema.
inline bool HoldsSchema(const Field& field) {
  const std::string_view name = field.name;
  return name == "openAPIV3Schema" || name == "items" || name == "additionalProperties" || name == "additionalItems";
}

// At the root of a schema, Kubernetes tells these keywords with an empty value from absent ones.
inline constexpr std::string_view kRootKeywordsKeptEmpty[] = {
    "allOf", "anyOf", "oneOf", "enum", "definitions", "patternProperties", "x-kubernetes-list-map-keys"};

// JSONSchemaProps, or one of the types in which protobuf has the choices.
inline const Message& SchemaType(std::string_view name = "JSONSchemaProps") {
  return *BuiltinRegistry().FindMessage("io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1", name);
}

}  // namespace kp::api
