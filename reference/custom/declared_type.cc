#include "reference/custom/declared_type.h"

#include <algorithm>
#include <array>
#include <utility>

namespace kp::custom {

using api::Obj;
using api::Value;
using cel::Type;
using Kind = cel::Type::Kind;

namespace {

// Without the quotes or brackets around it.
constexpr uint64_t kMostContent = kMostRequestBytes - 2;
constexpr uint64_t kMostBytesOfCharacter = 4;
constexpr int64_t kLongestName = 253;

uint64_t LimitOr(const Value& limit, uint64_t otherwise, uint64_t times = 1) {
  return limit.is_null() ? otherwise : static_cast<uint64_t>(std::max<int64_t>(limit.AsInt(), 0)) * times;
}

DeclaredType Sized(Type type, uint64_t most_size, uint64_t least_bytes) {
  type.most_size = most_size;
  return {std::move(type), least_bytes};
}

DeclaredType TextType(const Value& schema) {
  const std::string_view format = schema["format"].AsString();
  if (format == "byte") return Sized(Type::Of(Kind::kBytes), LimitOr(schema["maxLength"], kMostContent), 2);
  if (format == "duration") return Sized(Type::Of(Kind::kDuration), 32, 3);
  if (format == "date") return Sized(Type::Of(Kind::kTimestamp), 12, 12);
  if (format == "date-time") return Sized(Type::Of(Kind::kTimestamp), 32, 21);
  uint64_t longest = schema["enum"].empty() ? kMostContent : 0;
  for (const Value& allowed : schema["enum"].items()) longest = std::max<uint64_t>(longest, allowed.AsString().size());
  return Sized(Type::Of(Kind::kString), LimitOr(schema["maxLength"], longest, kMostBytesOfCharacter), 2);
}

DeclaredType ObjectType(const Value& schema, const std::string& name) {
  Type::Fields fields;
  uint64_t least_bytes = 2;
  for (const api::Member& property : schema["properties"].members()) {
    const std::string_view key = property.key.text();
    const std::string escaped = EscapedName(key);
    const std::optional<DeclaredType> field = DeclaredTypeOf(property.value, name + "." + escaped);
    if (!field) continue;
    fields[escaped] = field->type;
    if (IsReservedWord(key)) fields[std::string(key)] = field->type;
    const bool is_required = std::ranges::count(schema["required"].items(), Value(key)) > 0;
    // With quotes, a colon and a comma.
    if (is_required && property.value["default"].is_null()) least_bytes += key.size() + field->least_bytes + 4;
  }
  return {Type::Object(name, std::move(fields)), least_bytes};
}

}  // namespace

std::optional<DeclaredType> DeclaredTypeOf(const Value& schema, const std::string& name) {
  if (schema["x-kubernetes-int-or-string"].AsBool()) {
    return Sized(Type(), LimitOr(schema["maxLength"], kMostContent, kMostBytesOfCharacter), 1);
  }
  const std::string_view type = schema["type"].AsString();
  if (type == "string") return TextType(schema);
  if (type == "boolean") return DeclaredType{Type::Of(Kind::kBool), 4};
  if (type == "number") return DeclaredType{Type::Of(Kind::kDouble)};
  if (type == "integer") return DeclaredType{Type::Of(Kind::kInt)};
  if (type == "array") {
    const std::optional<DeclaredType> item = DeclaredTypeOf(schema["items"], name + ".@idx");
    if (!item) return std::nullopt;
    return Sized(Type::ListOf(item->type), LimitOr(schema["maxItems"], kMostContent / (item->least_bytes + 1)), 2);
  }
  if (type != "object") return std::nullopt;
  if (!schema["additionalProperties"].is_object()) {
    return ObjectType(schema["x-kubernetes-embedded-resource"].AsBool() ? WithTypeAndName(schema) : schema, name);
  }
  const std::optional<DeclaredType> entry = DeclaredTypeOf(schema["additionalProperties"], name + ".@elem");
  if (!entry) return std::nullopt;
  return Sized(Type::MapOf(Type::Of(Kind::kString), entry->type),
               LimitOr(schema["maxProperties"], kMostContent / (entry->least_bytes + 6)), 2);
}

Value WithTypeAndName(const Value& schema) {
  const Value& properties = schema["properties"];
  const Value& metadata = properties["metadata"];
  const Value& names = metadata["properties"];
  if (properties.Has("apiVersion") && properties.Has("kind") && names.Has("name") && names.Has("generateName")) {
    return schema;
  }
  const Value text = Obj({{"type", "string"}});
  const auto limited = [&](std::string_view field, int64_t most) {
    return text.With("maxLength", std::min(names[field]["maxLength"].AsInt(most), most));
  };
  const Value limits =
      Obj({{"name", limited("name", kLongestName)}, {"generateName", limited("generateName", kLongestName - 1)}});
  return schema.With({"properties", "apiVersion"}, text)
      .With({"properties", "kind"}, text)
      .With({"properties", "metadata"}, Obj({{"type", "object"}, {"properties", limits}}));
}

bool IsReservedWord(std::string_view name) {
  constexpr std::array<std::string_view, 21> kWords = {
      "true", "false",  "null", "in",   "as",      "break",     "const",  "continue", "else", "for",  "function",
      "if",   "import", "let",  "loop", "package", "namespace", "return", "var",      "void", "while"};
  return std::ranges::find(kWords, name) != kWords.end();
}

std::string EscapedName(std::string_view name) {
  if (IsReservedWord(name)) return "__" + std::string(name) + "__";
  std::string escaped;
  for (size_t i = 0; i < name.size(); ++i) {
    const char c = name[i];
    if (name.substr(i, 2) == "__") {
      escaped += "__underscores__";
      ++i;
    } else if (c == '.') {
      escaped += "__dot__";
    } else if (c == '-') {
      escaped += "__dash__";
    } else if (c == '/') {
      escaped += "__slash__";
    } else {
      escaped += c;
    }
  }
  return escaped;
}

}  // namespace kp::custom
