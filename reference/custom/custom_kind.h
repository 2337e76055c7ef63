// Kinds from CustomResourceDefinitions.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/api/custom_schema.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::custom {

// Of one version of a definition, with all types that it refers to.
struct CustomKind {
  api::Kind kind;
  api::CustomMessage message;
  std::vector<std::unique_ptr<api::OpenMessage>> types;
  std::string deprecation;  // a warning in each answer
};

// `version` is one of the definition's spec.versions.
std::unique_ptr<CustomKind> MakeKind(const api::Value& definition, const api::Value& version);

}  // namespace kp::custom
