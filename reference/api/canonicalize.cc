// Decoding by schema: what a typed decoder would keep of a body.
#include <algorithm>
#include <limits>
#include <optional>

#include "reference/api/canonical_field.h"
#include "reference/api/codecs/api_time.h"
#include "reference/api/codecs/json.h"
#include "reference/api/custom_schema.h"
#include "reference/api/object_rules.h"
#include "reference/api/path_node.h"
#include "reference/api/quantity.h"
#include "reference/api/recent_results.h"
#include "reference/api/same_value.h"
#include "reference/api/schema_keywords.h"
#include "reference/base/strings.h"
#include "reference/base/time.h"

namespace kp::api {
namespace {

// Go ignores line breaks, and the unused bits of the last digit. Source: encoding/base64, Encoding.Strict.
std::optional<Value> CanonicalBase64(const Value& text) {
  if (Base64Decode(text.AsString())) return text;
  std::string digits = text.str();
  std::erase_if(digits, [](char c) { return c == '\n' || c == '\r'; });
  const size_t padding = digits.ends_with("==") ? 2 : digits.ends_with('=') ? 1 : 0;
  const std::optional<std::string> bytes = Base64Decode(digits.replace(digits.size() - padding, padding, padding, 'A'));
  if (!bytes || (padding > 0 && bytes->size() < 3) || digits.ends_with('=')) return std::nullopt;
  return Base64Encode(bytes->substr(0, bytes->size() - padding));
}

std::string_view TypeName(const Value& value) {
  switch (value.type()) {
    case Value::Type::kNull: return "null";
    case Value::Type::kBool: return "bool";
    case Value::Type::kInt:
    case Value::Type::kDouble: return "number";
    case Value::Type::kString: return "string";
    case Value::Type::kArray: return "array";
    case Value::Type::kObject: return "object";
  }
  return "";
}

// A MicroTime has six digits of a second, no more and no fewer. Source: k8s.io/apimachinery meta/v1, RFC3339Micro.
bool HasMicroseconds(std::string_view time) {
  const size_t point = time.find_first_of(".,");
  return point != std::string_view::npos && time.find_first_not_of("0123456789", point + 1) == point + 7;
}

// "int32", "v1.PodSpec", "[]v1.Container": what Go's messages call a field's type, or that of its items.
std::string GoType(const Field& field, FieldShape shape) {
  if (shape == FieldShape::kList) return "[]" + GoType(field, FieldShape::kSingle);
  if (shape == FieldShape::kMap) return "map[string]" + GoType(field, FieldShape::kSingle);
  switch (field.type) {
    case FieldType::kString: return "string";
    case FieldType::kBool: return "bool";
    case FieldType::kInt32: return "int32";
    case FieldType::kInt64: return "int64";
    case FieldType::kDouble: return "float64";
    case FieldType::kMessage: {
      const std::vector<std::string_view> parts = Split(field.message->openapi_name, '.');
      return std::string(parts[parts.size() - 2]) + "." + field.message->name;
    }
    default: return "interface {}";
  }
}

// "PodSpec.spec.template.spec.containers": the innermost struct and the fields that lead there, without the indexes of
// lists and the keys of maps.
std::string GoField(const Message& root, const PathNode& path) {
  std::vector<const PathNode*> steps;
  const PathNode* at = &path;
  for (; at->parent != nullptr; at = at->parent) steps.push_back(at);
  std::string fields(at->name);
  const Message* message = &root;
  const Message* innermost = &root;
  bool in_map = false;
  for (auto step = steps.rbegin(); step != steps.rend() && message != nullptr; ++step) {
    if ((*step)->step != PathNode::Step::kField || std::exchange(in_map, false)) continue;
    innermost = message;
    fields += (fields.empty() ? "" : ".") + std::string((*step)->name);
    const Field* field = message->FindField((*step)->name);
    in_map = field != nullptr && field->shape == FieldShape::kMap;
    message = field != nullptr ? field->message : nullptr;
  }
  return innermost->name + "." + fields;
}

// The maps of quantities in these API groups are ResourceLists. Source: kubernetes
// pkg/apis/*/v1/zz_generated.defaults.go.
bool HasResourceLists(const Message& root) {
  const std::string& name = root.openapi_name;
  return name.starts_with("io.k8s.api.core.") || name.starts_with("io.k8s.api.apps.") ||
         name.starts_with("io.k8s.api.batch.");
}

// The amounts of a ResourceList are rounded up to thousandths.
Value InWholeMillis(const Value& amount) {
  const std::string_view text = amount.AsString();
  const bool is_finer = text.ends_with('u') || text.ends_with('n') || text.ends_with("e-6") || text.ends_with("e-9");
  return is_finer ? Value(Quantity::FromMilli(Quantity::OrZero(amount).MilliValue()).ToString()) : amount;
}

RecentResults<>& Recent() {
  static auto& recent = *new RecentResults<>();
  return recent;
}

class Canonicalizer {
 public:
  // `recent` is for types that are never freed; null: nothing is cached.
  Canonicalizer(const Message& root, DecodeReport& report, RecentResults<>* recent = nullptr)
      : root_(root), report_(report), recent_(recent) {}

  Value Fields(const Message& message, const Value& value, const PathNode& path) {
    return *Remembered(&message, value, [&]() -> std::optional<Value> { return NewFields(message, value, path); });
  }

  std::optional<Value> Single(const Field& field, const Value& value, const PathNode& path) {
    switch (field.type) {
      case FieldType::kString: return value.is_string() ? value : WrongType("string", value, path);
      case FieldType::kBool: return value.is_bool() ? value : WrongType("bool", value, path);
      case FieldType::kDouble: return value.is_number() ? value : WrongType("float64", value, path);
      case FieldType::kInt32:
      case FieldType::kInt64: return Integer(field, value, path);
      case FieldType::kIntOrString:
        return value.is_int() || value.is_string() ? value : Mismatch("integer or string", value, path);
      case FieldType::kQuantity: return Amount(value, path);
      case FieldType::kBytes: {
        const std::optional<Value> bytes = value.is_string() ? CanonicalBase64(value) : std::nullopt;
        if (bytes) return bytes;
        return value.is_string() ? IllegalBase64(value.AsString(), path) : Mismatch("base64 string", value, path);
      }
      case FieldType::kTime:
      case FieldType::kMicroTime: return Instant(field, value, path);
      case FieldType::kDuration:
        if (!value.is_string() || !ParseDuration(value.AsString()).ok()) return Mismatch("duration", value, path);
        return value;
      case FieldType::kRawExtension:
      case FieldType::kFieldsV1: return value.is_object() ? value : Mismatch("object", value, path);
      case FieldType::kAny: return value.is_object() && HoldsSchema(field) ? Schema(field, value, path) : value;
      case FieldType::kMessage: return Nested(field, value, path);
    }
    return std::nullopt;
  }

 private:
  // What `walk` makes of `value`. Results are cached only where there was nothing to report.
  template <typename Walk>
  std::optional<Value> Remembered(const void* rule, const Value& value, const Walk& walk) {
    if (recent_ == nullptr || !RecentResults<>::IsWorthKeeping(value)) return walk();
    if (const Value* known = recent_->Find(rule, value)) return *known;
    const size_t reported = report_.unknown_fields.size() + report_.type_errors.size();
    std::optional<Value> made = walk();
    const bool silent = reported == report_.unknown_fields.size() + report_.type_errors.size();
    if (!made || !silent) return made;
    recent_->Keep(rule, value, *made);
    // It may come back from a cache or another client of this process.
    if (made->size() > 0 && !made->SameNode(value)) recent_->Keep(rule, *made, *made);
    return made;
  }

  Value NewFields(const Message& message, const Value& value, const PathNode& path) {
    std::vector<Member> kept;
    kept.reserve(value.size());
    bool changed = false;
    const std::vector<const Field*>& fields = message.json_fields();
    size_t next = 0;
    for (const Member& member : value.members()) {
      const std::string_view name = member.key.text();
      const size_t place = message.PlaceOf(member.key, next);
      const Field* field = place < fields.size() ? fields[place] : nullptr;
      if (field != nullptr) next = place + 1;
      PathNode child = PathNode::Child(path, name);
      if (field == nullptr) {
        if (message.is_kind && (name == "apiVersion" || name == "kind")) {
          kept.push_back(member);
          continue;
        }
        report_.unknown_fields.push_back(child.ToString());
        if (message.preserve_unknown) {
          kept.push_back(member);
        } else {
          changed = true;
        }
        continue;
      }
      std::optional<Value> canonical = FieldValue(*field, member.value, child);
      if (!canonical || field->ignored) {
        changed = true;
        continue;
      }
      changed = changed || !SameValue(*canonical, member.value);
      kept.push_back({member.key, *std::move(canonical)});
    }
    return changed ? Value::Object(std::move(kept)) : value;
  }

  std::optional<Value> FieldValue(const Field& field, const Value& value, const PathNode& path) {
    if (value.is_null()) return std::nullopt;
    std::optional<Value> canonical;
    switch (field.shape) {
      case FieldShape::kSingle: canonical = Single(field, value, path); break;
      case FieldShape::kList: canonical = Remembered(&field, value, [&] { return List(field, value, path); }); break;
      case FieldShape::kMap: canonical = Remembered(&field, value, [&] { return Map(field, value, path); }); break;
    }
    if (canonical && SaysNothing(field, *canonical)) return std::nullopt;
    return canonical;
  }

  std::optional<Value> List(const Field& field, const Value& value, const PathNode& path) {
    if (!value.is_array()) return WrongType(GoType(field, FieldShape::kList), value, path);
    std::vector<Value> items;
    items.reserve(value.size());
    bool changed = false;
    size_t index = 0;
    for (const Value& item : value.items()) {
      PathNode child = PathNode::Item(path, index++);
      std::optional<Value> canonical = Item(field, item, child);
      if (!canonical) return std::nullopt;
      changed = changed || !SameValue(*canonical, item);
      items.push_back(*std::move(canonical));
    }
    return changed ? Value::Array(std::move(items)) : value;
  }

  std::optional<Value> Map(const Field& field, const Value& value, const PathNode& path) {
    if (!value.is_object()) return WrongType(GoType(field, FieldShape::kMap), value, path);
    std::vector<Member> members;
    members.reserve(value.size());
    bool changed = false;
    for (const Member& member : value.members()) {
      PathNode child = PathNode::Child(path, member.key.text());
      std::optional<Value> canonical = Item(field, member.value, child);
      if (!canonical) return std::nullopt;
      if (field.type == FieldType::kQuantity && HasResourceLists(root_)) canonical = InWholeMillis(*canonical);
      changed = changed || !SameValue(*canonical, member.value);
      members.push_back({member.key, *std::move(canonical)});
    }
    return changed ? Value::Object(std::move(members)) : value;
  }

  // null is an empty item to Go, which writes an empty time as null.
  std::optional<Value> Item(const Field& field, const Value& value, const PathNode& path) {
    if (!value.is_null()) return Single(field, value, path);
    const bool is_time = field.type == FieldType::kTime || field.type == FieldType::kMicroTime;
    return is_time || field.type == FieldType::kAny ? value : Single(field, Empty(field), path);
  }

  static Value Empty(const Field& field) {
    switch (field.type) {
      case FieldType::kMessage: return field.message->list_wrapper ? Value::EmptyArray() : Value::EmptyObject();
      case FieldType::kString:
      case FieldType::kBytes: return Value("");
      case FieldType::kBool: return Value(false);
      case FieldType::kQuantity: return Value("0");
      default: return Value(0);
    }
  }

  std::optional<Value> Nested(const Field& field, const Value& value, const PathNode& path) {
    if (field.message->list_wrapper) return List(field.message->fields[0], value, path);
    if (!value.is_object()) return WrongType(GoType(field, FieldShape::kSingle), value, path);
    return Fields(*field.message, value, path);
  }

  // Below a keyword that takes a schema or something else, Go drops unknown keywords without a word.
  Value Schema(const Field& field, const Value& value, const PathNode& path) {
    const size_t reported = report_.unknown_fields.size();
    Value known = Fields(SchemaType(), value, path);
    if (field.name != "openAPIV3Schema") {
      report_.unknown_fields.resize(reported);
      return known;
    }
    for (const std::string_view keyword : kRootKeywordsKeptEmpty) {
      if (!value[keyword].is_null() && !known.Has(keyword)) known = known.With(keyword, value[keyword]);
    }
    return known;
  }

  std::optional<Value> Integer(const Field& field, const Value& value, const PathNode& path) {
    const int64_t number = value.AsInt();
    const bool fits = field.type == FieldType::kInt64 ||
                      (number >= std::numeric_limits<int32_t>::min() && number <= std::numeric_limits<int32_t>::max());
    return value.is_int() && fits ? value : WrongType(GoType(field, FieldShape::kSingle), value, path);
  }

  // Equal amounts have equal text from here on: "1000m" is "1".
  std::optional<Value> Amount(const Value& value, const PathNode& path) {
    if (!value.is_string() && !value.is_number()) return Mismatch("quantity", value, path);
    Result<Quantity> quantity = Quantity::Of(value);
    if (!quantity.ok()) {
      report_.type_errors.push_back(path.ToString() + ": " + quantity.status().message());
      return std::nullopt;
    }
    std::string text = quantity->ToString();
    return text == value.AsString() ? value : Value(text);
  }

  std::optional<Value> Instant(const Field& field, const Value& value, const PathNode& path) {
    const bool is_micro = field.type == FieldType::kMicroTime;
    const std::optional<ApiTime> time = ApiTime::Parse(value.AsString());
    if (!time) return Mismatch("RFC 3339 time", value, path);
    if (is_micro && !HasMicroseconds(value.AsString())) return Mismatch("time with microseconds", value, path);
    if (time->IsZero()) return std::nullopt;
    if (!time->HasText()) return value;  // in UTC
    // The zone is Z, the hour has two digits, and the fraction of a second those that it must have.
    const std::string_view given = value.AsString();
    const bool canonical =
        given.back() == 'Z' && (is_micro ? given.size() == 27 && given[19] == '.' : given.size() == 20);
    if (canonical) return value;
    std::string text = is_micro ? time->MicroText() : time->Text();
    return text == value.AsString() ? value : Value(text);
  }

  // In the words of Go's decoder.
  std::optional<Value> WrongType(const std::string& type, const Value& got, const PathNode& path) {
    std::string what(TypeName(got));
    if (got.is_number() && type.starts_with("int")) what += " " + ToJson(got);
    report_.type_errors.push_back("json: cannot unmarshal " + what + " into Go struct field " + GoField(root_, path) +
                                  " of type " + type);
    return std::nullopt;
  }

  // The text may be a password, so the error only has a position, as in Go's encoding/base64.
  std::optional<Value> IllegalBase64(std::string_view text, const PathNode& path) {
    const size_t illegal =
        text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\r\n");
    const size_t at = illegal == std::string_view::npos ? text.size() - text.size() % 4 : illegal;
    report_.type_errors.push_back(path.ToString() + ": illegal base64 data at input byte " + std::to_string(at));
    return std::nullopt;
  }

  // For types that decode themselves.
  std::optional<Value> Mismatch(std::string_view expected, const Value& got, const PathNode& path) {
    std::string text = path.ToString();
    text.append(": expected ").append(expected).append(", got ").append(TypeName(got));
    if (got.is_string()) text.append(" ").append(Quote(got.AsString()));
    report_.type_errors.push_back(std::move(text));
    return std::nullopt;
  }

  const Message& root_;
  DecodeReport& report_;
  RecentResults<>* const recent_;
};

}  // namespace

std::vector<std::string> DecodeReport::StrictErrors(const std::vector<std::string>& duplicates) const {
  std::vector<std::pair<std::string, std::string_view>> all;
  for (const std::string& path : unknown_fields) all.emplace_back(path, "unknown");
  for (const std::string& path : duplicates) all.emplace_back(path, "duplicate");
  std::sort(all.begin(), all.end());
  std::vector<std::string> texts;
  for (const auto& [path, what] : all) texts.push_back(std::string(what) + " field " + Quote(path));
  return texts;
}

bool SaysNothing(const Field& field, const Value& value) {
  if (field.pointer || field.keep_zero) return false;
  // Kubernetes refuses these when they are empty, and accepts them when they are absent.
  if ((field.shape == FieldShape::kList && field.name == "policies") ||
      (field.shape == FieldShape::kMap && (field.name == "overhead" || field.name == "dependencies")))
    return false;
  switch (value.type()) {
    case Value::Type::kBool: return !value.AsBool();
    case Value::Type::kInt: return value.AsInt() == 0;
    default: return value.empty();
  }
}

bool CanonicalizeSingle(const Field& field, Value& value) {
  static const Message nowhere;
  DecodeReport report;
  std::optional<Value> canonical = Canonicalizer(nowhere, report).Single(field, value, PathNode{});
  value = canonical ? *std::move(canonical) : Value();
  return report.unknown_fields.empty() && report.type_errors.empty();
}

Value Canonicalize(const Kind& kind, const Value& object, DecodeReport& report) {
  if (const CustomSchema* custom = CustomSchemaOf(kind)) return custom->Pruned(object, report);
  return Canonicalizer(*kind.message, report, kind.message->built_in ? &Recent() : nullptr)
      .Fields(*kind.message, object, PathNode{});
}

Value CanonicalizeChanged(const Kind& kind, const Value& object, const Value& old, DecodeReport& report) {
  if (CustomSchemaOf(kind) != nullptr) return Canonicalize(kind, object, report);
  std::vector<Member> shared;
  std::vector<Member> others;
  for (const Member& member : object.members()) {
    (member.value.SameNode(old[member.key.text()]) ? shared : others).push_back(member);
  }
  if (shared.empty()) return Canonicalize(kind, object, report);
  const Value changed = Canonicalize(kind, Value::Object(std::move(others)), report);
  shared.insert(shared.end(), changed.members().begin(), changed.members().end());
  return Value::Object(std::move(shared));
}

Value CanonicalizeMessage(const Message& message, const Value& value, std::string_view path, DecodeReport& report) {
  PathNode root;
  root.name = path;
  return Canonicalizer(message, report).Fields(message, value, root);
}

}  // namespace kp::api
