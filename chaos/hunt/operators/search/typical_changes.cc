#include "chaos/hunt/operators/search/typical_changes.h"

#include <algorithm>

#include "chaos/hunt/operators/search/typical_values.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;
using requests::FieldChange;
using Path = std::vector<FieldChange::Step>;

constexpr size_t kLongestPath = 10;

Value At(Value value, const Path& path) {
  for (const FieldChange::Step& step : path)
    value = Value(step.index() == 0 ? value[std::get<std::string>(step)] : value[std::get<size_t>(step)]);
  return value;
}

Path Below(Path path, FieldChange::Step step) {
  path.push_back(std::move(step));
  return path;
}

Value Set(const Value& object, const Path& path, const Value& value) {
  return FieldChange{path, FieldChange::Action::kSet, value}.ApplyTo(object);
}

struct Switch {
  std::string subject;  // in lower case: "tls" for tlsEnabled, and "" for a switch of all fields beside it
  bool on = true;
};

std::optional<Switch> SwitchOf(std::string_view name, const Value& schema) {
  if (schema["type"] != Value("boolean")) return std::nullopt;
  const std::string lower = Lower(name);
  for (const std::string_view word : {"enabled", "enable", "disabled", "disable", "create", "deploy"}) {
    const bool on = !word.starts_with("dis");
    if (lower.starts_with(word)) return Switch{lower.substr(word.size()), on};
    if (lower.ends_with(word)) return Switch{lower.substr(0, lower.size() - word.size()), on};
  }
  return std::nullopt;
}

// Sets the switches among these fields that govern the field `name`.
Value SwitchedOn(Value fields, const Value& schema, std::string_view name) {
  for (const auto& [key, member] : schema["properties"].members()) {
    const std::optional<Switch> found = SwitchOf(key.text(), member);
    if (!found || key.text() == name || !Lower(name).starts_with(found->subject)) continue;
    if (fields.Get(key).AsBool(member["default"].AsBool()) != found->on) fields = fields.With(key.text(), found->on);
  }
  return fields;
}

// A mount is valid only beside its volume. Returns null if the fields have no place for that.
Value WithVolume(const Value& fields, const Value& schema) {
  for (const auto& [key, member] : schema["properties"].members()) {
    const ExampleValue example = ExampleFor({"", std::string(key.text()), member});
    if (example.name == "volumes") return fields.With(key.text(), fields.Get(key).Append(example.value[0]));
  }
  return {};
}

// Lists and maps keep the entries that the sample needs.
Value Extended(Value current, const Value& value, const Value& schema) {
  if (current.empty() || current.type() != value.type() || schema.Has("properties")) return value;
  for (const Value& item : value.items()) {
    if (std::ranges::count(current.items(), item) == 0) current = current.Append(item);
  }
  for (const auto& [key, member] : value.members()) current = current.With(key.text(), member);
  return value.is_array() || value.is_object() ? current : value;
}

// A further entry like the first, such as another group of workers. Null if the entries have no names.
Value WithAnotherEntry(const Value& list) {
  for (const auto& [key, member] : list[0].members()) {
    if (member.is_string() && (key.text() == "name" || key.text().ends_with("roupName")))
      return list.Append(list[0].With(key.text(), member.str() + "-b"));
  }
  return {};
}

// Whether its fields are set one by one, unlike those of a toleration or a probe.
bool IsComposite(const Value& schema) {
  const Value& fields = schema["properties"];
  return !IsKubernetesType(schema) || fields.Has("containers") || fields.Has("image") || fields.Has("clusterIP") ||
         fields.Has("template");
}

class TypicalCollector {
 public:
  TypicalCollector(const Value& object, const std::vector<Value>& others) : object_(object), others_(others) {}

  std::vector<BoundaryChange> Run(const Value& schema) {
    if (object_["spec"].is_object()) VisitFields({object_, {"spec"}, {"", "spec", schema["properties"]["spec"]}});
    for (const char* name : {"labels", "annotations"}) {
      const Value entries = ExampleFor({"", name, Value::EmptyObject()}).value;
      BoundaryChange* added = Add({object_, {"metadata", name}}, Extended(object_["metadata"][name], entries, {}));
      if (added != nullptr) added->is_like_kubernetes = true;
    }
    return std::move(changes_);
  }

 private:
  struct Place {
    Value base;  // the object with the context of the field
    Path path;
    CustomField field = {};
    bool is_embedded = false;
  };

  BoundaryChange* Add(const Place& place, const Value& value) {
    const Value current = At(place.base, place.path);
    if (value.is_null() || value == current) return nullptr;
    const FieldChange edit{place.path, FieldChange::Action::kSet, value};
    const bool has_context = place.base != object_;
    // The boundary values have the same texts.
    const bool is_plain = !has_context && !value.is_array() && (!value.is_object() || value.empty());
    return &changes_.emplace_back(
        BoundaryChange{.field = edit.Field(),
                       .text = edit.Field() + ": " + (is_plain ? api::ToJson(value) : "a typical value"),
                       .edit = edit,
                       .was_unset = current.is_null(),
                       .is_embedded = place.is_embedded,
                       .is_promising = true,
                       .is_typical = true,
                       .context = has_context ? place.base["spec"] : Value()});
  }

  void VisitFields(const Place& parent) {
    const Value& schema = parent.field.schema;
    const Value fields = At(parent.base, parent.path);
    if (parent.path.size() >= kLongestPath) return;
    for (const auto& [key, member] : schema["properties"].members()) {
      if (key.text() == "status" && schema["properties"].Has("spec")) continue;  // of an embedded object
      const CustomField field{parent.field.name, std::string(key.text()), member};
      const ExampleValue example = ExampleFor(field);
      Value context = SwitchedOn(fields, schema, key.text());
      if (example.value.is_array() && example.value[0].Has("mountPath")) context = WithVolume(context, schema);
      if (context.is_null()) continue;
      const bool is_embedded = parent.is_embedded || IsKubernetesType(schema);
      const Place place{Set(parent.base, parent.path, context), Below(parent.path, field.name), field, is_embedded};
      example.value.is_null() ? Visit(place) : VisitLikeExample(place, example);
    }
  }

  void VisitLikeExample(const Place& place, const ExampleValue& example) {
    const Value current = At(place.base, place.path);
    // The scenarios of a sample expand its claims, and no other part of a claim can change.
    if (api::ToJson(current).contains("\"storage\"")) return;
    BoundaryChange* added = Add(place, Extended(current, example.value, place.field.schema));
    if (added != nullptr) added->is_like_kubernetes = true;
    if (added != nullptr && example.is_pod_setting && !place.is_embedded) {
      const size_t prefix = place.field.name.size() - std::min(place.field.name.size(), example.name.size());
      added->pod_group = added->field.substr(0, added->field.size() - place.field.name.size() + prefix);
    }
    if (current[0].Has("name") && place.field.schema["items"]["properties"].Has("image")) VisitFirstEntry(place);
  }

  void VisitFirstEntry(const Place& list) {
    const CustomField field{list.field.parent, list.field.name, list.field.schema["items"]};
    VisitFields({list.base, Below(list.path, size_t{0}), field, list.is_embedded});
  }

  void Visit(Place place) {
    const Value& schema = place.field.schema;
    const Value current = At(place.base, place.path);
    const bool has_fields = schema.Has("properties") || schema["items"].Has("properties");
    if (current.empty() && NeedsMoreThanAValue(place.field)) return;
    if (place.is_embedded && (!has_fields || current.empty()) && place.field.name != "metadata") return;
    if (const Value scalar = TypicalScalar(place.field, current); !scalar.is_null()) return void(Add(place, scalar));
    if (!has_fields && !current.is_object())
      return void(Add(place, Extended(current, TypicalValue(place.field), schema)));
    if (!has_fields) return VisitEntryOfMap(place);
    if (current.empty()) {
      const Value present = PresentValue(place);
      Add(place, SwitchedOn(present, schema, ""));
      place.base = Set(place.base, place.path, present);
    } else if (current.is_array()) {
      Add(place, WithAnotherEntry(current));
    }
    if (!IsComposite(schema.Has("items") ? schema["items"] : schema)) return;
    schema.Has("items") ? VisitFirstEntry(place) : VisitFields(place);
  }

  void VisitEntryOfMap(const Place& map) {
    const Value current = At(map.base, map.path);
    const Value& schema = map.field.schema["additionalProperties"];
    if (current.empty() || !schema.Has("properties"))
      return void(Add(map, Extended(current, TypicalValue(map.field), map.field.schema)));
    const std::string key(current.members()[0].key.text());
    VisitFields({map.base, Below(map.path, key), {map.field.name, key, schema}, map.is_embedded});
  }

  Value PresentValue(const Place& place) const {
    for (const Value& other : others_) {
      if (Value value = At(other, place.path); !value.empty()) return value;
    }
    return TypicalValue({place.field.parent, place.field.name, place.field.schema.Without("default")});
  }

  const Value& object_;
  const std::vector<Value>& others_;
  std::vector<BoundaryChange> changes_;
};

}  // namespace

std::vector<BoundaryChange> TypicalChangesOf(const Value& object, const Value& schema,
                                             const std::vector<Value>& others) {
  return TypicalCollector(object, others).Run(schema);
}

}  // namespace kp::chaos::operators
