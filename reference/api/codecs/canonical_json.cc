#include "reference/api/codecs/canonical_json.h"

#include "reference/api/canonical_field.h"
#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/json_parser.h"

namespace kp::api {
namespace {

RecentParts& RecentCanonical() {
  static auto& recent = *new RecentParts();
  return recent;
}

bool IsStruct(const Field& field) { return field.type == FieldType::kMessage && field.shape == FieldShape::kSingle; }

class CanonicalParser : private JsonParser {
 public:
  explicit CanonicalParser(std::string_view text)
      : JsonParser(text, JsonOptions().max_depth, nullptr), recent_(RecentCanonical()) {}

  std::optional<Value> Object(const Message& message, const Value* previous = nullptr) {
    Value value;
    if (!Fields(message, value, 0, previous) || !AtEnd()) return std::nullopt;
    return value;
  }

 private:
  // All return false when the text takes a closer look.

  // With `previous`, the text is a delta.
  bool Fields(const Message& message, Value& out, size_t depth, const Value* previous = nullptr) {
    if (depth >= max_depth_ || !Skip('{')) return false;
    const std::vector<const Field*>& fields = message.json_fields();
    const std::vector<Key>& keys = message.json_keys();
    const size_t from = members_.size();
    size_t next = 0;
    bool more = !Skip('}');
    while (more) {
      std::string_view name;
      if (Peek() != '"' || !ParseString(name) || !Skip(':')) return false;
      Key key(name);
      size_t place = next;
      while (place < keys.size() && keys[place] != key) ++place;
      if (previous != nullptr && Skip('=')) {
        const Value& value = previous->Get(key);
        if (!value.is_null()) members_.push_back({std::move(key), value});
      } else if (place < fields.size()) {
        next = place + 1;
        Value value;
        const bool is_delta = previous != nullptr && message.is_kind && Peek() == '{' && IsStruct(*fields[place]);
        if (is_delta) {
          if (!Fields(*fields[place]->message, value, depth + 1, &previous->Get(key))) return false;
          if (SaysNothing(*fields[place], value)) value = Value();
        } else if (!FieldValue(*fields[place], value, depth + 1)) {
          return false;
        }
        if (!value.is_null()) members_.push_back({std::move(key), std::move(value)});
      } else if (message.is_kind && (name == "apiVersion" || name == "kind")) {
        Value value;
        if (!ParseValue(value, depth + 1, key.text())) return false;
        members_.push_back({std::move(key), std::move(value)});
      } else {
        return false;
      }
      more = Skip(',');
      if (!more && !Skip('}')) return false;
    }
    out = Value::TakeObject(members_, from);
    return true;
  }

  // `out` is null when the field is as good as absent.
  bool FieldValue(const Field& field, Value& out, size_t depth) {
    if (Peek() == 'n') return ParseValue(out, depth, field.name);
    bool good = false;
    switch (field.shape) {
      case FieldShape::kSingle: good = Single(field, out, depth); break;
      case FieldShape::kList:
        good = Part(&field, field.name, out, depth, [&] { return List(field, out, depth); });
        break;
      case FieldShape::kMap: good = Part(&field, field.name, out, depth, [&] { return Map(field, out, depth); }); break;
    }
    if (good && SaysNothing(field, out)) out = Value();
    return good;
  }

  // Reads by `read`, unless the same text was read by the same rule before.
  template <typename Read>
  bool Part(const void* rule, std::string_view name, Value& out, size_t depth, const Read& read) {
    if (!MayShare(depth)) return read();
    if (const RecentParts::Part* part = recent_.Find(name, text_.substr(at_), rule)) {
      at_ += part->text.size();
      out = part->value;
      return true;
    }
    const size_t start = at_;
    if (!read()) return false;
    recent_.Keep(name, text_.substr(start, at_ - start), out, rule);
    return true;
  }

  bool List(const Field& field, Value& out, size_t depth) {
    if (depth >= max_depth_ || !Skip('[')) return false;
    const size_t from = items_.size();
    bool more = !Skip(']');
    while (more) {
      Value item;
      if (!Single(field, item, depth + 1) || item.is_null()) return false;
      items_.push_back(std::move(item));
      more = Skip(',');
      if (!more && !Skip(']')) return false;
    }
    out = Value::TakeArray(items_, from);
    return true;
  }

  bool Map(const Field& field, Value& out, size_t depth) {
    if (depth >= max_depth_ || !Skip('{')) return false;
    const size_t from = members_.size();
    bool more = !Skip('}');
    while (more) {
      std::string_view name;
      if (Peek() != '"' || !ParseString(name) || !Skip(':')) return false;
      Key key(name);
      Value value;
      if (!Single(field, value, depth + 1) || value.is_null()) return false;
      members_.push_back({std::move(key), std::move(value)});
      more = Skip(',');
      if (!more && !Skip('}')) return false;
    }
    out = Value::TakeObject(members_, from);
    return true;
  }

  bool Single(const Field& field, Value& out, size_t depth) {
    if (field.type == FieldType::kMessage) {
      const Message& message = *field.message;
      if (message.list_wrapper) return List(message.fields[0], out, depth);
      return Part(&message, field.name, out, depth, [&] { return Fields(message, out, depth); });
    }
    if (!ParseValue(out, depth, field.name)) return false;
    // Nearly all values are strings.
    return field.type == FieldType::kString ? out.is_string() : CanonicalizeSingle(field, out);
  }

  RecentParts& recent_;
};

}  // namespace

std::optional<Value> ParseCanonicalJson(const Kind& kind, std::string_view text) {
  return kind.message->built_in ? CanonicalParser(text).Object(*kind.message) : std::nullopt;
}

std::optional<Value> ParseJsonDelta(const Kind& kind, std::string_view text, const Value& previous) {
  return CanonicalParser(text).Object(*kind.message, &previous);
}

}  // namespace kp::api
