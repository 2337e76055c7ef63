#include <cmath>
#include <ostream>
#include <span>

#include "bindings/cpp/library/conversions.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kubeproof {

struct Value::Content {
  kp::api::Value value;
};

namespace {

// Returns the content of a value, after making sure that it has the expected type.
const kp::api::Value& Typed(const Value& value, bool (kp::api::Value::*has_type)() const, const std::string& type) {
  const kp::api::Value& content = ValueAccess::Unwrap(value);
  if (!(content.*has_type)()) throw Error("expected " + type + ", but the value is " + value.ToJson());
  return content;
}

kp::api::Value WithField(const kp::api::Value& object, std::span<const std::string_view> path,
                         const kp::api::Value& value) {
  if (path.empty()) return value;
  if (!object.is_object() && !object.is_null()) {
    throw Error("cannot set the field " + std::string(path[0]) + " of " + kp::api::ToJson(object));
  }
  return object.With(path[0], WithField(object[path[0]], path.subspan(1), value));
}

}  // namespace

Value ValueAccess::Wrap(kp::api::Value value) {
  Value wrapped;
  wrapped.content_ = std::make_shared<const Value::Content>(Value::Content{std::move(value)});
  return wrapped;
}

const kp::api::Value& ValueAccess::Unwrap(const Value& value) {
  static const kp::api::Value kNull;
  return value.content_ ? value.content_->value : kNull;
}

Value::Value(const char* text) : Value(text == nullptr ? Value() : ValueAccess::Wrap(text)) {}
Value::Value(const std::string& text) : Value(ValueAccess::Wrap(text)) {}

Value::Value(const std::vector<Value>& items) {
  std::vector<kp::api::Value> contents;
  contents.reserve(items.size());
  for (const Value& item : items) contents.push_back(ValueAccess::Unwrap(item));
  *this = ValueAccess::Wrap(kp::api::Value::Array(std::move(contents)));
}

Value Value::OfBool(bool truth) { return ValueAccess::Wrap(truth); }
Value Value::OfInt(std::int64_t number) { return ValueAccess::Wrap(number); }

Value Value::OfDouble(double number) {
  if (!std::isfinite(number)) throw Error("JSON cannot represent the number " + std::to_string(number));
  return ValueAccess::Wrap(number);
}

Value Value::Parse(std::string_view text) {
  const std::vector<kp::api::Value> documents = Must(kp::api::ParseYamlDocuments(text));
  if (documents.size() > 1) throw Error("expected one document, but found " + std::to_string(documents.size()));
  return ValueAccess::Wrap(documents.empty() ? kp::api::Value() : documents.front());
}

Value Value::operator[](std::string_view field) const { return ValueAccess::Wrap(ValueAccess::Unwrap(*this)[field]); }

Value Value::With(std::initializer_list<std::string_view> path, const Value& value) const {
  return ValueAccess::Wrap(WithField(ValueAccess::Unwrap(*this), path, ValueAccess::Unwrap(value)));
}

std::vector<Value> Value::Items() const {
  if (is_null()) return {};
  std::vector<Value> items;
  for (const kp::api::Value& item : Typed(*this, &kp::api::Value::is_array, "a list").items()) {
    items.push_back(ValueAccess::Wrap(item));
  }
  return items;
}

bool Value::is_null() const { return ValueAccess::Unwrap(*this).is_null(); }
bool Value::AsBool() const { return Typed(*this, &kp::api::Value::is_bool, "a boolean").AsBool(); }
std::int64_t Value::AsInt() const { return Typed(*this, &kp::api::Value::is_int, "an integer").AsInt(); }
double Value::AsDouble() const { return Typed(*this, &kp::api::Value::is_number, "a number").AsDouble(); }
std::string Value::AsString() const { return Typed(*this, &kp::api::Value::is_string, "a string").str(); }
std::string Value::ToJson() const { return kp::api::ToJson(ValueAccess::Unwrap(*this)); }

bool operator==(const Value& left, const Value& right) {
  return ValueAccess::Unwrap(left) == ValueAccess::Unwrap(right);
}

std::ostream& operator<<(std::ostream& stream, const Value& value) { return stream << value.ToJson(); }

}  // namespace kubeproof
