#include <algorithm>
#include <optional>

#include "reference/api/custom_schema.h"
#include "reference/api/object_rules.h"
#include "reference/api/recent_results.h"
#include "reference/api/same_value.h"

namespace kp::api {
namespace {

bool DefaultHolds(const Message& message, const Field& field, const Value& parent) {
  if (field.default_when.empty()) return true;
  const Value& sibling = parent[field.default_when];
  const Value& held = sibling.is_null() ? message.FindField(field.default_when)->default_value.value_or("") : sibling;
  const auto& values = field.default_when_values;
  return std::find(values.begin(), values.end(), held.AsString()) != values.end();
}

RecentResults<>& RecentlyFilled() {
  static auto& recent = *new RecentResults<>();
  return recent;
}

class Defaulter {
 public:
  // `recent` is for types that are never freed; null: nothing is cached.
  explicit Defaulter(RecentResults<>* recent) : recent_(recent) {}

  Value Fields(const Message& message, const Value& value) const {
    std::vector<Member> added;
    for (const uint32_t place : message.defaulted_places()) {
      const Field* field = message.json_fields()[place];
      const Key& key = message.json_keys()[place];
      const Value& before = value.Get(key);
      if (before.is_null() && !field->default_value && (field->pointer || field->shape != FieldShape::kSingle))
        continue;
      Value after = FieldValue(message, *field, value, before);
      if (!SameValue(after, before)) added.push_back({key, std::move(after)});
    }
    if (added.empty()) return value;
    std::vector<Member> members;
    members.reserve(value.size() + added.size());
    members.assign(value.members().begin(), value.members().end());
    for (Member& member : added) members.push_back(std::move(member));  // the last of equal keys stays
    return Value::Object(std::move(members));
  }

 private:
  // Fields() of a part of an object, which many objects may share.
  Value Part(const Message& message, const Value& value) const {
    if (recent_ == nullptr || !RecentResults<>::IsWorthKeeping(value)) return Fields(message, value);
    if (const Value* known = recent_->Find(&message, value)) return *known;
    Value made = Fields(message, value);
    recent_->Keep(&message, value, made);
    return made;
  }

  Value Items(const Field& field, const Value& list) const {
    std::vector<Value> items;
    items.reserve(list.size());
    bool changed = false;
    for (const Value& item : list.items()) {
      items.push_back(Part(*field.message, item));
      changed = changed || !SameValue(items.back(), item);
    }
    return changed ? Value::Array(std::move(items)) : list;
  }

  Value Entries(const Field& field, const Value& map) const {
    std::vector<Member> members;
    bool changed = false;
    for (const Member& member : map.members()) {
      members.push_back({member.key, Part(*field.message, member.value)});
      changed = changed || !SameValue(members.back().value, member.value);
    }
    return changed ? Value::Object(std::move(members)) : map;
  }

  // The field's value with defaults; null where there is none.
  Value FieldValue(const Message& message, const Field& field, const Value& parent, const Value& value) const {
    // Go cannot tell the zero value of a field that is no pointer from an absent one.
    const bool is_zero = field.keep_zero && !field.pointer && (value == Value("") || value == Value(0));
    const bool absent = value.is_null() || is_zero;
    if (absent && field.default_value && DefaultHolds(message, field, parent)) {
      bool is_struct = field.type == FieldType::kMessage && field.shape == FieldShape::kSingle;
      return is_struct ? Part(*field.message, *field.default_value) : *field.default_value;
    }
    if (field.type != FieldType::kMessage) return value;
    switch (field.shape) {
      case FieldShape::kList: return Items(field, value);
      case FieldShape::kMap: return Entries(field, value);
      case FieldShape::kSingle: break;
    }
    if (!absent) return Part(*field.message, value);
    // A struct that is no pointer is always there in Go, so its fields get their defaults.
    if (field.pointer) return value;
    Value made = Part(*field.message, Value::EmptyObject());
    return made.empty() ? Value() : made;
  }

  RecentResults<>* const recent_;
};

}  // namespace

Value ApplyDefaults(const Kind& kind, const Value& object) {
  if (const CustomSchema* custom = CustomSchemaOf(kind)) return custom->WithDefaults(object);
  return Defaulter(kind.message->built_in ? &RecentlyFilled() : nullptr).Fields(*kind.message, object);
}

Value ApplyMessageDefaults(const Message& message, const Value& value) {
  return Defaulter(nullptr).Fields(message, value);
}

}  // namespace kp::api
