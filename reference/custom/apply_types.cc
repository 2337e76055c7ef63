#include "reference/custom/apply_types.h"

#include <string>
#include <utility>

namespace kp::custom {

using api::Field;
using api::FieldType;
using api::ListType;
using api::OpenMessage;
using api::Value;

namespace {

Field FieldOf(FieldType type, const api::Message* message = nullptr) {
  Field field;
  field.type = type;
  field.message = message;
  field.pointer = true;  // a zero is not left out
  return field;
}

class TypeMaker {
 public:
  std::vector<std::unique_ptr<OpenMessage>> types;

  void Describe(const Value& schema, bool is_resource, OpenMessage& message) {
    const bool keeps_unknown = schema["x-kubernetes-preserve-unknown-fields"].AsBool();
    const bool kept_outside = std::exchange(keeps_unknown_, keeps_unknown_ || keeps_unknown);
    message.preserve_unknown = true;
    message.atomic = schema["x-kubernetes-map-type"].AsString() == "atomic";
    message.takes_any = !schema.Has("type");
    for (const api::Member& property : schema["properties"].members()) {
      const std::string_view name = property.key.text();
      if (is_resource && (name == "apiVersion" || name == "kind" || name == "metadata")) continue;
      Add(message, name, Of(property.value));
    }
    if (is_resource) {
      Add(message, "metadata", FieldOf(FieldType::kMessage, api::BuiltinRegistry().FindMessage("", "ObjectMeta")));
    }
    if (is_resource && !message.is_kind) {
      for (const char* name : {"apiVersion", "kind"}) Add(message, name, FieldOf(FieldType::kString));
    }
    if (const Value& others = schema["additionalProperties"]; others.is_object()) {
      message.others = Of(others);
    } else if (keeps_unknown_ || others.AsBool() || (message.fields.empty() && others.is_null())) {
      message.others = UndescribedField();
    }
    keeps_unknown_ = kept_outside;
  }

 private:
  static void Add(OpenMessage& message, std::string_view name, Field field) {
    field.name = name;
    message.fields.push_back(std::move(field));
  }

  Field Of(const Value& schema) {
    if (schema["type"].AsString() != "array") return Element(schema);
    Field field = Element(schema["items"]);
    field.shape = api::FieldShape::kList;
    field.default_value.reset();
    const std::string_view kind = schema["x-kubernetes-list-type"].AsString();
    field.list_type = kind == "map" ? ListType::kMap : kind == "set" ? ListType::kSet : ListType::kAtomic;
    for (const Value& key : schema["x-kubernetes-list-map-keys"].items()) field.list_keys.push_back(key.str());
    return field;
  }

  // A list in a list is taken as a whole.
  Field Element(const Value& schema) {
    const std::string_view type = schema["type"].AsString();
    Field field = FieldOf(FieldType::kAny);
    if (type == "string") field.type = FieldType::kString;
    if (type == "boolean") field.type = FieldType::kBool;
    if (type == "integer") field.type = FieldType::kInt64;
    if (type == "number") field.type = FieldType::kDouble;
    if (type == "object" || (type.empty() && !schema["x-kubernetes-int-or-string"].AsBool())) {
      auto message = std::make_unique<OpenMessage>();
      Describe(schema, schema["x-kubernetes-embedded-resource"].AsBool(), *message);
      message->Link();
      field = FieldOf(FieldType::kMessage, types.emplace_back(std::move(message)).get());
    }
    if (!schema["default"].is_null()) field.default_value = schema["default"];
    return field;
  }

  bool keeps_unknown_ = false;  // here or further out
};

}  // namespace

std::vector<std::unique_ptr<OpenMessage>> DescribeFields(const Value& schema, OpenMessage& root) {
  TypeMaker maker;
  maker.Describe(schema, true, root);
  return std::move(maker.types);
}

Field UndescribedField() {
  static const OpenMessage* type = [] {
    auto* any = new OpenMessage();
    any->preserve_unknown = true;
    any->takes_any = true;
    any->others = FieldOf(FieldType::kMessage, any);
    any->Link();
    return any;
  }();
  return *type->others;
}

}  // namespace kp::custom
