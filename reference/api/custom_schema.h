// What the schema of a custom kind says of its objects. Such a schema has more to say than the fields of built-in
// kinds, so these functions ask it (object_rules.h).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/object_rules.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::api {

class CustomSchema {
 public:
  CustomSchema() = default;
  CustomSchema(const CustomSchema&) = delete;
  CustomSchema& operator=(const CustomSchema&) = delete;
  virtual ~CustomSchema() = default;
  // The openAPIV3Schema.
  virtual const Value& source() const = 0;
  // Without fields that it does not know, which are reported.
  virtual Value Pruned(const Value& object, DecodeReport& report) const = 0;
  // The same for an object that may have been stored under an earlier schema.
  virtual Value PrunedStored(const Value& object) const = 0;
  virtual Value WithDefaults(const Value& object) const = 0;
  virtual FieldCauses Check(const Value& object) const = 0;
};

// Objects in the other versions of their kind, where more than apiVersion changes.
class CustomVersions {
 public:
  CustomVersions() = default;
  CustomVersions(const CustomVersions&) = delete;
  CustomVersions& operator=(const CustomVersions&) = delete;
  virtual ~CustomVersions() = default;
  // `stored`, which has been converted before, in the version of `kind`.
  virtual Value In(const Kind& kind, const Value& stored) const = 0;
};

// Each type of a custom kind that has `preserve_unknown` is one of these.
struct OpenMessage : Message {
  std::optional<Field> others;  // describes the members that are no fields
  bool takes_any = false;       // the value need not be an object
};

// Null for a type that has none but its fields.
inline const OpenMessage* AsOpen(const Message& message) {
  return message.preserve_unknown && !message.built_in ? static_cast<const OpenMessage*>(&message) : nullptr;
}

// The type of the objects. Its fields are what server-side apply needs of the schema.
struct CustomMessage : OpenMessage {
  std::unique_ptr<const CustomSchema> schema;
  std::string list_kind;
  std::string definition_version;      // the resourceVersion of the CRD that this was made from
  std::vector<const Kind*> siblings;   // all versions of the definition, also this one and those that are not served
  CustomVersions* versions = nullptr;  // null: only apiVersion changes
  // Where the numbers of the subresource scale are, as ".spec.replicas"; "" for none.
  struct Scale {
    std::string replicas;
    std::string status_replicas;
    std::string selector;
  } scale;
  bool is_ending = false;  // its definition is being deleted
  // What ends each open watch, for when the definition changes.
  mutable std::map<uint64_t, std::function<void()>> watches;
};

// Null for a built-in kind.
inline const CustomMessage* CustomMessageOf(const Kind& kind) {
  return kind.message->is_kind ? static_cast<const CustomMessage*>(AsOpen(*kind.message)) : nullptr;
}

inline const CustomSchema* CustomSchemaOf(const Kind& kind) {
  const CustomMessage* message = CustomMessageOf(kind);
  return message == nullptr ? nullptr : message->schema.get();
}

inline std::string ListKindOf(const Kind& kind) {
  const CustomMessage* message = CustomMessageOf(kind);
  return message == nullptr ? kind.ListKind() : message->list_kind;
}

}  // namespace kp::api
