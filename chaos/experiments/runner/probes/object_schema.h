// The OpenAPI schema of a value, which finds the fields that an expression or a patch names but the value cannot have.
// For example, `self.status.?unavailableReplica.orValue(0) == 0` is always true, because no Deployment has that field.
#pragma once

#include <optional>
#include <string>

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::chaos {

class ObjectSchema {
 public:
  // `definitions` has the schemas that `root` refers to, by their names.
  explicit ObjectSchema(api::Value root, api::Value definitions = {})
      : root_(std::move(root)), definitions_(std::move(definitions)) {}

  // These return nothing if the OpenAPI v3 document or the CustomResourceDefinition does not describe the kind.
  static std::optional<ObjectSchema> FromDocument(const api::Value& document, const api::GroupVersionKind& kind);
  static std::optional<ObjectSchema> FromDefinition(const api::Value& definition, const api::GroupVersionKind& kind);

  // The schema of the response that lists such objects.
  ObjectSchema AsList() const;

  // `text` is CEL, in which `self` and `before` have this schema. Returns kInvalidArgument for an unknown field, for a
  // comparison with a value that a field's enum lacks, and for operands of the wrong types.
  Status CheckExpression(const std::string& text) const;
  // Returns kInvalidArgument if the JSON merge patch has an unknown field.
  Status CheckPatch(const api::Value& patch) const;

 private:
  api::Value root_;
  api::Value definitions_;
};

}  // namespace kp::chaos
