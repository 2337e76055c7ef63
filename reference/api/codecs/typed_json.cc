#include "reference/api/codecs/typed_json.h"

#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/json_text.h"
#include "reference/api/name_order.h"

namespace kp::api {
namespace {

void AppendFields(JsonText& out, const Message& message, const Value& object, TypeMeta type_meta,
                  const Value* previous = nullptr);

void AppendItem(JsonText& out, const Message& message, const Value& item) {
  if (!item.is_object()) return out.Json(item);
  const auto print = [&] { AppendFields(out, message, item, TypeMeta::kWritten); };
  message.built_in ? out.Part(&message, item, print) : print();
}

void AppendItems(JsonText& out, const Field& field, const Value& value) {
  char before = field.shape == FieldShape::kList ? '[' : '{';
  for (const Value& item : value.items()) {
    out += std::exchange(before, ',');
    AppendItem(out, *field.message, item);
  }
  for (const Member& member : value.members()) {
    out += std::exchange(before, ',');
    out.String(member.key.text());
    out += ':';
    AppendItem(out, *field.message, member.value);
  }
  out += field.shape == FieldShape::kList ? ']' : '}';
}

void AppendField(JsonText& out, const Field& field, const Value& value) {
  if (field.message == nullptr) return out.Json(value);
  if (field.shape == FieldShape::kSingle) return AppendItem(out, *field.message, value);
  if (value.empty()) return out.Json(value);
  const auto print = [&] { AppendItems(out, field, value); };
  field.message->built_in ? out.Part(&field, value, print) : print();
}

// Writes a member's value as a delta. Returns false if it has to be written in full.
bool AppendDelta(JsonText& out, const Message& message, const Member& member, const Value& previous) {
  const bool is_short =
      member.value.members().empty() && member.value.items().empty() && member.value.AsString().size() < 16;
  if (is_short) return false;
  if (member.value == previous) {
    out += '=';
    return true;
  }
  if (!message.is_kind || !member.value.is_object() || !previous.is_object()) return false;
  const Field* field = message.FindField(member.key.text());
  if (field == nullptr || field->type != FieldType::kMessage || field->shape != FieldShape::kSingle) return false;
  AppendFields(out, *field->message, member.value, TypeMeta::kWritten, &previous);
  return true;
}

// Walks the members and what the type always has side by side: both are sorted by name.
void AppendFields(JsonText& out, const Message& message, const Value& object, TypeMeta type_meta,
                  const Value* previous) {
  char before = '{';
  auto next = message.written().begin();
  const auto end = message.written().end();
  const auto fill = [&] {
    if (!next->absent.empty()) (out += std::exchange(before, ',')) += next->absent;
    ++next;
  };
  for (const Member& member : object.members()) {
    const std::string_view name = member.key.text();
    if (type_meta == TypeMeta::kLeftOut && (name == "apiVersion" || name == "kind")) continue;
    while (next != end && !next->key.SameNode(member.key) && NamePrecedes(next->key.text(), name)) fill();
    out += std::exchange(before, ',');
    out.String(name);
    out += ':';
    const Field* field = next != end && next->key == member.key ? (next++)->field : nullptr;
    if (previous != nullptr && AppendDelta(out, message, member, previous->Get(member.key))) continue;
    if (field != nullptr) {
      AppendField(out, *field, member.value);
    } else {
      out.Json(member.value);
    }
  }
  while (next != end) fill();
  if (before == '{') out += '{';
  out += '}';
}

void Append(std::string& out, const JsonText& json) {
  // Mostly a bracket or a line's end follows, for which the text should not move.
  out.reserve(out.size() + json.text().size() + 2);
  out += json.text();
}

}  // namespace

void AppendTypedJson(std::string& out, const Message& message, const Value& object, TypeMeta type_meta) {
  JsonText json;
  AppendFields(json, message, object, type_meta);
  Append(out, json);
}

void AppendTypedJson(std::string& out, const Registry& registry, const Value& object) {
  const Kind* kind = object["kind"].is_string() ? registry.KindOf(object) : nullptr;
  JsonText json;
  kind == nullptr ? json.Json(object) : AppendFields(json, *kind->message, object, TypeMeta::kWritten);
  Append(out, json);
}

void AppendJsonDelta(std::string& out, const Kind& kind, const Value& object, const Value& previous) {
  JsonText json;
  AppendFields(json, *kind.message, object, TypeMeta::kWritten, &previous);
  Append(out, json);
}

Value AsTyped(const Kind& kind, const Value& object) {
  JsonText json;
  AppendFields(json, *kind.message, object, TypeMeta::kWritten);
  return *ParseJson(json.text());
}

}  // namespace kp::api
