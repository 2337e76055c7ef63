#include "reference/apiserver/apply/typed_check.h"

#include <set>
#include <string_view>

#include "reference/api/custom_schema.h"
#include "reference/api/patch/go_text.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/typed_place.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Field;
using api::FieldShape;
using api::FieldType;
using api::ListType;
using api::Message;
using api::Value;

namespace {

class Check {
 public:
  std::vector<std::string> mistakes;

  void Struct(const Message& type, const Value& value, const std::string& path) {
    const api::OpenMessage* open = api::AsOpen(type);
    if (!Expect(value.is_object() || (open != nullptr && open->takes_any), "map", value, path)) return;
    for (const api::Member& member : value.members()) {
      const std::string_view name = member.key.text();
      const std::string at = path + "." + std::string(name);
      if (const Field* field = type.FindField(name)) {
        OfField(*field, member.value, at);
      } else if (open != nullptr && open->others) {
        OfField(*open->others, member.value, at);
      } else if (!(type.is_kind && (name == "apiVersion" || name == "kind"))) {
        mistakes.push_back(at + ": field not declared in schema");
      }
    }
  }

 private:
  // Null is a value of every type.
  bool Expect(bool fits, std::string_view type, const Value& value, const std::string& path) {
    if (fits) return true;
    if (!value.is_null()) mistakes.push_back(path + ": expected " + std::string(type) + ", got " + Shown(type, value));
    return false;
  }

  // As Go prints what upstream wraps the value in.
  static std::string Shown(std::string_view type, const Value& value) {
    if (type == "string") return "&value.valueUnstructured{Value:" + api::GoText(value) + "}";
    if (!type.starts_with("numeric")) return "&{" + api::GoText(value) + "}";
    if (value.is_bool()) return "bool";
    if (value.is_string()) return "string";
    return value.is_array() ? "[]interface {}" : "map[string]interface {}";
  }

  void OfField(const Field& field, const Value& value, const std::string& path) {
    if (field.shape == FieldShape::kSingle) return Single(field, value, path);
    if (field.shape == FieldShape::kList) return List(field, value, path);
    if (!Expect(value.is_object(), "map", value, path)) return;
    for (const api::Member& entry : value.members()) {
      Single(field, entry.value, path + "." + std::string(entry.key.text()));
    }
  }

  void List(const Field& field, const Value& value, const std::string& path) {
    if (!Expect(value.is_array(), "list", value, path)) return;
    std::set<std::string> seen;
    for (size_t i = 0; i < value.size(); ++i) {
      std::string name = "[" + std::to_string(i) + "]";
      if (field.list_type != ListType::kAtomic) {
        if (!IsNamed(field, value[i], i, path)) return;
        name = StepOf(ItemName(field, value[i]));
        if (!seen.insert(name).second) mistakes.push_back(path + ": duplicate entries for key " + name);
      }
      Single(field, value[i], path + name);
    }
  }

  // Without a name nothing can be said of an item.
  bool IsNamed(const Field& field, const Value& item, size_t index, const std::string& path) {
    std::string why;
    if (field.list_type == ListType::kSet) {
      if (item.is_object()) why = "associative list without keys has an element that's a map type";
      if (item.is_array()) why = "not supported: associative list with lists as elements";
      if (item.is_null()) why = "associative list without keys has an element that's an explicit null";
    } else if (item.is_null()) {
      why = "associative list with keys may not have a null element";
    } else if (!item.is_object()) {
      why = "associative list with keys may not have non-map elements";
    } else if (ItemName(field, item) == "k:{}") {
      std::vector<std::string> keys;
      for (const std::string& key : field.list_keys) keys.push_back(Quote(key));
      why = "associative list with keys has an element that omits all key fields [" + Join(keys, " ") +
            "] (and doesn't have default values for any key fields)";
    }
    if (why.empty()) return true;
    mistakes.push_back(path + ": element " + std::to_string(index) + ": " + why);
    return false;
  }

  void Single(const Field& field, const Value& value, const std::string& path) {
    const bool scalar = !value.is_object() && !value.is_array();
    switch (field.type) {
      case FieldType::kMessage:
        if (!field.message->list_wrapper) return Struct(*field.message, value, path);
        return List(field.message->fields[0], value, path);
      case FieldType::kBool: Expect(value.is_bool(), "boolean", value, path); return;
      case FieldType::kInt32:
      case FieldType::kInt64:
      case FieldType::kDouble: Expect(value.is_number(), "numeric (int or float)", value, path); return;
      case FieldType::kIntOrString:
      case FieldType::kQuantity: Expect(scalar, "any scalar", value, path); return;
      case FieldType::kRawExtension:
      case FieldType::kFieldsV1: Expect(value.is_object(), "map", value, path); return;
      case FieldType::kAny: return;
      default: Expect(value.is_string(), "string", value, path); return;
    }
  }
};

}  // namespace

std::vector<std::string> MistakesOf(const Message& type, const Value& configuration) {
  Check check;
  check.Struct(type, configuration, "");
  return std::move(check.mistakes);
}

}  // namespace kp::apiserver
