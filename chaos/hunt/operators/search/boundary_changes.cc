#include "chaos/hunt/operators/search/boundary_changes.h"

#include <algorithm>
#include <limits>
#include <set>

#include "chaos/hunt/operators/search/typical_values.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;
using requests::FieldChange;

constexpr int64_t kLabelLength = 63;
constexpr int64_t kSubdomainLength = 253;
constexpr int64_t kLongestString = 65536;
constexpr int64_t kLongestList = 100;
constexpr char kMapKey[] = "key";

bool IsEmptyValue(const Value& value) {
  return value == Value("") || value == Value::EmptyArray() || value == Value::EmptyObject();
}

// A value for a place in the schema. It differs from the plainest value only in the field `below` that place.
struct Boundary {
  Value value;
  std::string label = api::ToJson(value);
  std::string below = {};               // ".tls.secretName", "[0]" or ""
  bool is_empty = IsEmptyValue(value);  // in that field
  bool is_switch = value.is_bool();
};

const Value& SchemaOfMember(const Value& schema, std::string_view name) {
  return schema["properties"].Has(name) ? schema["properties"][name] : schema["additionalProperties"];
}

std::string Repeated(std::string_view character, int64_t times) {
  std::string text;
  for (int64_t i = 0; i < times; ++i) text += character;
  return text;
}

// Returns null if the schema has no such limit. `inward` is the step from an exclusive limit to a valid value.
Value LimitOf(const Value& schema, std::string_view limit, std::string_view exclusive, int inward) {
  const Value& number = schema[limit];
  if (!number.is_number() || !schema[exclusive].AsBool()) return number;
  return number.is_int() && schema["type"] == Value("integer") ? Value(number.AsInt() + inward)
                                                               : Value(number.AsDouble() + inward / 1024.0);
}

Value MinimumOf(const Value& schema) { return LimitOf(schema, "minimum", "exclusiveMinimum", 1); }
Value MaximumOf(const Value& schema) { return LimitOf(schema, "maximum", "exclusiveMaximum", -1); }

Value PlainValueOf(const Value& schema) {
  if (schema.Has("default")) return schema["default"];
  if (!schema["enum"].empty()) return schema["enum"][0];
  const std::string_view type = schema["type"].AsString();
  if (type == "boolean") return true;
  if (type == "integer" || type == "number" || schema["x-kubernetes-int-or-string"].AsBool()) {
    if (MinimumOf(schema).AsDouble(1) > 1) return MinimumOf(schema);
    return MaximumOf(schema).AsDouble(1) < 1 ? MaximumOf(schema) : Value(1);
  }
  if (type == "string") {
    if (schema["format"] == Value("date-time")) return "2025-01-02T00:00:00Z";
    const bool fits = schema["minLength"].AsInt() <= 4 && schema["maxLength"].AsInt(4) >= 4;
    return fits ? "text" : Repeated("a", std::clamp<int64_t>(schema["minLength"].AsInt(), 1, kLongestString));
  }
  if (type == "array") {
    const auto count = static_cast<size_t>(std::clamp<int64_t>(schema["minItems"].AsInt(), 0, kLongestList));
    return Value::Array(std::vector<Value>(count, PlainValueOf(schema["items"])));
  }
  Value object = Value::EmptyObject();
  for (const Value& name : schema["required"].items()) {
    object = object.With(name.AsString(), PlainValueOf(SchemaOfMember(schema, name.AsString())));
  }
  return object;
}

std::vector<Boundary> NumberBoundaries(const Value& schema) {
  std::vector<Boundary> boundaries = {{0}, {-1}, {1}};
  if (schema["type"] == Value("number")) boundaries.push_back({0.5});
  for (const Value& limit : {MinimumOf(schema), MaximumOf(schema)}) {
    if (!limit.is_null()) boundaries.push_back({limit});
  }
  return boundaries;
}

std::vector<Boundary> StringBoundaries(const Value& schema) {
  std::vector<Boundary> boundaries = {{""}, {PlainValueOf(schema)}, {"é日🙂"}};
  // A pattern is not evaluated, but it is often that of a duration, a size or a URL.
  if (schema.Has("pattern")) boundaries.insert(boundaries.end(), {{"30s"}, {"2GB"}, {"https://example.invalid"}});
  const auto add = [&](std::string_view character, int64_t length, const std::string& noun) {
    if (length > 1 && length <= kLongestString)
      boundaries.push_back({Repeated(character, length), std::to_string(length) + noun});
  };
  add("a", schema["minLength"].AsInt(), " characters");
  if (schema["minLength"].AsInt() == 1) boundaries.push_back({"a"});
  add("a", kLabelLength, " characters");
  add("a", schema["maxLength"].AsInt(kSubdomainLength), " characters");
  // The schema counts characters, but most programs count bytes.
  add("é", schema["maxLength"].AsInt(), " non-ASCII characters");
  return boundaries;
}

// The values of the place itself, without variations of the fields in it.
std::vector<Boundary> OwnBoundaries(const Value& schema) {
  std::vector<Boundary> boundaries;
  for (const Value& each : schema["enum"].items()) boundaries.push_back({each});
  if (!boundaries.empty()) return boundaries;
  // The pattern of a quantity has its suffixes.
  if (schema["pattern"].AsString().find("KMGTPE") != std::string_view::npos) return {{0}, {-1}, {"3Gi"}, {"30Gi"}};
  if (schema["x-kubernetes-int-or-string"].AsBool()) return {{0}, {-1}, {1}, {"0%"}, {"100%"}, {"text"}};
  const std::string_view type = schema["type"].AsString();
  if (type == "boolean") return {{true}, {false}};
  if (type == "integer" || type == "number") return NumberBoundaries(schema);
  if (type == "string") return StringBoundaries(schema);
  if (type == "object") {
    boundaries = {{Value::EmptyObject()}, {PlainValueOf(schema)}};
    // Many features are turned on by the presence of their settings.
    for (Boundary& each : boundaries) each.is_switch = schema.Has("properties");
    return boundaries;
  }
  if (type != "array") return {};
  boundaries.push_back({Value::EmptyArray()});
  if (const int64_t most = schema["maxItems"].AsInt(); most > 1 && most <= kLongestList) {
    const std::vector<Value> items(static_cast<size_t>(most), PlainValueOf(schema["items"]));
    boundaries.push_back({Value::Array(items), std::to_string(most) + " entries"});
  }
  return boundaries;
}

std::vector<Boundary> AllBoundaries(const Value& schema) {
  if (!schema.is_object()) return {};
  std::vector<Boundary> boundaries = OwnBoundaries(schema);
  for (const Boundary& item : AllBoundaries(schema["items"])) {
    const Value plain = PlainValueOf(schema);
    boundaries.push_back({plain.empty() ? api::Arr({item.value}) : plain.WithItem(0, item.value), item.label,
                          "[0]" + item.below, item.is_empty, item.is_switch});
  }
  const auto vary = [&](std::string_view name) {
    const Value plain = PlainValueOf(schema);
    for (const Boundary& member : AllBoundaries(SchemaOfMember(schema, name))) {
      boundaries.push_back({plain.With(name, member.value), member.label, "." + std::string(name) + member.below,
                            member.is_empty, member.is_switch});
    }
  };
  for (const api::Member& property : schema["properties"].members()) vary(property.key.text());
  if (schema["additionalProperties"].is_object()) vary(kMapKey);
  return boundaries;
}

bool IsInKubernetesType(std::string_view field, const Value& root) {
  Value schema = root;
  for (const std::string_view part : Split(field, '.')) {
    if (IsKubernetesType(schema)) return true;
    schema = Value(SchemaOfMember(schema, part.substr(0, part.find('['))));
    while (schema.Has("items")) schema = Value(schema["items"]);
  }
  return false;
}

class BoundaryCollector {
 public:
  void Visit(const Value& value, const Value& schema) {
    if (!path_.empty()) {
      for (const Boundary& each : value.empty() ? AllBoundaries(schema) : OwnBoundaries(schema)) Set(each, value);
    }
    if (value.empty()) return;
    for (size_t i = 0; i < value.items().size(); ++i) Descend(i, value[i], schema["items"]);
    if (!value.is_object()) return;
    std::set<std::string> names;
    for (const Value* object : {&value, &schema["properties"]}) {
      for (const api::Member& member : object->members()) names.emplace(member.key.text());
    }
    if (schema["additionalProperties"].is_object()) names.emplace(kMapKey);
    for (const std::string& name : names) Descend(name, value[name], SchemaOfMember(schema, name));
  }

  void Add(BoundaryChange change) {
    const std::string& top = std::get<std::string>(change.edit.path.front());
    if (top == "apiVersion" || top == "kind" || top == "metadata" || top == "status") return;
    if (texts_.insert(change.text).second) changes_.push_back(std::move(change));
  }

  std::vector<BoundaryChange> Take() { return std::move(changes_); }

 private:
  void Descend(FieldChange::Step step, const Value& value, const Value& schema) {
    path_.push_back(std::move(step));
    Visit(value, schema);
    path_.pop_back();
  }

  void Set(const Boundary& boundary, const Value& old) {
    if (boundary.value == old) return;
    const FieldChange edit{path_, FieldChange::Action::kSet, boundary.value};
    const std::string field = edit.Field() + boundary.below;
    const bool was_unset = old.is_null() || !boundary.below.empty();
    Add({.field = field,
         .text = field + ": " + boundary.label,
         .edit = edit,
         .was_unset = was_unset,
         .is_empty = boundary.is_empty,
         .is_like_default = was_unset && boundary.is_empty && !boundary.is_switch && !field.ends_with(']'),
         .is_promising = boundary.is_switch && (was_unset ? boundary.label != "false" : boundary.value.is_bool())});
  }

  std::vector<FieldChange::Step> path_;
  std::set<std::string> texts_;
  std::vector<BoundaryChange> changes_;
};

// `label` is that of a Boundary: JSON, or a size such as "63 characters".
Value Allowing(const Value& schema, std::string_view label) {
  if (const Result<Value> value = api::ParseJson(label); value.ok()) return schema.With("enum", api::Arr({*value}));
  const int64_t size = ParseInt(label.substr(0, label.find(' '))).value_or(0);
  return schema.Without("enum").Without("pattern").With(label.ends_with("entries") ? "maxItems" : "maxLength", size);
}

Value AllowingAt(const Value& schema, std::string_view field, std::string_view label) {
  if (!schema.is_object()) return schema;
  if (field.empty()) return Allowing(schema, label);
  if (field.starts_with('[') && schema.Has("items"))
    return schema.With("items", AllowingAt(schema["items"], field.substr(field.find(']') + 1), label));
  ConsumePrefix(field, ".");
  const size_t end = field.starts_with('[') ? field.find(']') + 1 : std::min(field.find_first_of(".["), field.size());
  const std::string_view name = field.substr(0, end);
  if (end == 0 || !SchemaOfMember(schema, name).is_object()) return schema;
  const Value member = AllowingAt(SchemaOfMember(schema, name), field.substr(end), label);
  return schema["properties"].Has(name) ? schema.With({"properties", name}, member)
                                        : schema.With("additionalProperties", member);
}

// An operator may store the sample's 2000m as 2. Without a unit, it may be a version.
bool IsSameAmount(const Value& stored, const Value& sample) {
  const auto a = api::Quantity::Of(stored);
  const auto b = api::Quantity::Of(sample);
  return a.ok() && b.ok() && *a == *b && (sample.AsString().ends_with('m') || sample.AsString().ends_with('i'));
}

void AddChangesToward(const Value& own, const Value& other, FieldChange edit, const std::string& name,
                      std::vector<BoundaryChange>& changes) {
  if (own == other || IsSameAmount(own, other)) return;
  if (!own.is_object() || !other.is_object()) {
    edit.value = other;
    const std::string label = other.is_array() || other.is_object() ? "as in " + name : api::ToJson(other);
    return changes.push_back({.field = edit.Field(),
                              .text = edit.Field() + ": " + label,
                              .edit = edit,
                              .was_unset = own.is_null(),
                              .is_promising = true});
  }
  edit.path.emplace_back();
  for (const auto& [key, member] : other.members()) {
    edit.path.back() = std::string(key.text());
    AddChangesToward(own.Get(key), member, edit, name, changes);
  }
}

}  // namespace

std::vector<BoundaryChange> ChangesToward(const Value& object, const Value& other, const std::string& name) {
  std::vector<BoundaryChange> changes;
  if (other["spec"].is_object())
    AddChangesToward(object["spec"], other["spec"], {{"spec"}, FieldChange::Action::kSet}, name, changes);
  return changes;
}

Value SchemaAllowing(const Value& schema, std::string_view text) {
  const size_t colon = text.find(": ");
  return colon == std::string_view::npos ? schema : AllowingAt(schema, text.substr(0, colon), text.substr(colon + 2));
}

std::vector<BoundaryChange> BoundaryChangesOf(const Value& object, const Value& schema) {
  BoundaryCollector collector;
  collector.Visit(object, schema);
  // These need no schema, so they also reach the fields below x-kubernetes-preserve-unknown-fields.
  for (const FieldChange& edit : requests::FieldChangesOf(object, {})) {
    if (edit.value != Value(std::numeric_limits<int32_t>::max()))
      collector.Add({edit.Field(), edit.Describe(), edit, false, IsEmptyValue(edit.value)});
  }
  std::vector<BoundaryChange> changes = collector.Take();
  for (BoundaryChange& change : changes) change.is_embedded = IsInKubernetesType(change.field, schema);
  return changes;
}

bool IsAtOrBelow(std::string_view field, std::string_view ancestor) {
  if (!field.starts_with(ancestor)) return false;
  return field.size() == ancestor.size() || field[ancestor.size()] == '.' || field[ancestor.size()] == '[';
}

}  // namespace kp::chaos::operators
