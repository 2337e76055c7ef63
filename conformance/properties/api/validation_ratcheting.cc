// Updates of custom resources that are already invalid. The version v1 accepts any spec and status, and v2 has the
// schema.
#include <algorithm>
#include <optional>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kRatchetingPage =
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting";
constexpr Rule kRatchet{"An update is accepted exactly if it leaves each invalid part of its result unchanged.",
                        kRatchetingPage, "fa53d0c063"};
constexpr Rule kNoRatchet{
    "Violations of required, allOf, anyOf, oneOf, not and the list type are errors even in unchanged parts.",
    kRatchetingPage};

constexpr int kRatchetedProperties = 120;

// Changes some parts, but no key of an item.
Value DrawEdit(Draw& draw, const Value& schema, const Value& old) {
  const int64_t way = draw.Between("way", 0, 5);
  if (way == 0 || schema.is_null()) return old;
  const auto fresh = [&](std::string_view name, const Value& of) {
    return draw.One(name, [&](Draw& inner) { return schemas::DrawValue(inner, of); });
  };
  if ((old.items().empty() && old.members().empty()) || !schema.Has("type"))
    return way < 3 ? old : fresh("new", schema);
  const auto edit = [&](const std::string& name, const Value& of, const Value& part) {
    return draw.One(name, [&](Draw& inner) { return DrawEdit(inner, of, part); });
  };
  Value value = old;
  for (size_t i = 0; i < old.items().size(); ++i)
    value = value.WithItem(i, edit(std::to_string(i), schema["items"], old[i]));
  if (old.is_array() && way == 4) return value.Append(fresh("item", schema["items"]));
  if (old.is_array() && way == 3) {
    std::vector<Value> items(value.items().begin(), value.items().end());
    std::ranges::reverse(items);
    return Value::Array(std::move(items)).Append(fresh("item", schema["items"]));
  }
  if (old.is_array() && way == 5) return Value::Array(std::vector(old.items().begin() + 1, old.items().end()));
  for (const char* key : {"a", "b"}) {
    const Value& member = schema.Has("properties") ? schema["properties"][key] : schema["additionalProperties"];
    if (old.is_object() && !member.is_null()) value = value.With(key, edit(key, member, old[key]));
  }
  if (old.is_object() && way == 5) return value.Without(draw.Between("removed", 0, 1) == 0 ? "a" : "b");
  return value;
}

Value DrawUpdates(Draw& draw, const Value& properties) {
  const Value fields = draw.List("fields", 1, 140, [&](Draw& inner) {
    const std::string name = "p" + std::to_string(inner.Between("property", 0, kRatchetedProperties - 1));
    const Value& schema = properties[name];
    const Value old = schemas::Normalized(schema, schemas::DrawValue(inner, schema));
    const Value edited = inner.One("edit", [&](Draw& edit) { return DrawEdit(edit, schema, old); });
    return Obj({{"name", name}, {"old", old}, {"new", schemas::Normalized(schema, edited)}});
  });
  return Obj({{"stanza", draw.Pick("stanza", {"spec", "spec", "status"})}, {"fields", fields}});
}

bool IsNeverRatcheted(const schemas::Flaw& flaw) {
  return flaw.keyword == "required" || flaw.keyword == "not" || flaw.keyword.ends_with("Of") ||
         flaw.keyword == "x-kubernetes-list-type";
}

// The text does not say which items correspond if their keys are missing or ambiguous, or how the implicit fields of
// embedded objects are treated.
bool IsUnclear(const schemas::Flaw& flaw) {
  return flaw.path.find("null") != std::string::npos || flaw.keyword == "x-kubernetes-embedded-resource" ||
         flaw.path.ends_with(".k") || flaw.path.ends_with(".l") ||
         (flaw.keyword == "type" && (flaw.value.is_null() || flaw.path.ends_with("]")));
}

// Whether the flawed part has a field without a schema.
bool HasUnknownField(const schemas::Flaw& flaw) {
  const std::string json = api::ToJson(flaw.list.is_null() ? flaw.value : flaw.list);
  return std::ranges::any_of(std::vector{"\"z\":", "\"kind\":", "\"metadata\":", "\"apiVersion\":"},
                             [&](const char* key) { return json.find(key) != std::string::npos; });
}

struct StoredSpec {
  Value spec = Value::EmptyObject();
  std::vector<Value> editable;       // fields of the input
  std::vector<schemas::Flaw> stuck;  // those of a field that may forbid all updates, and is left unchanged
};

// Only the first field may be stuck, so that most objects can be updated.
StoredSpec SpecToStore(const Value& properties, const Value& input) {
  StoredSpec stored;
  for (const Value& field : input.items()) {
    const std::string name = field["name"].str();
    const std::vector<schemas::Flaw> flaws = schemas::FlawsOf(properties[name], field["old"]);
    const bool sticks = std::ranges::any_of(flaws, IsNeverRatcheted) || std::ranges::any_of(flaws, HasUnknownField);
    const auto is_unusable = [&](const Value& value) {
      return value.is_null() || !schemas::LostFractionIn(properties[name], value).empty();
    };
    if (stored.spec.Has(name) || is_unusable(field["old"]) || is_unusable(field["new"])) continue;
    if (std::ranges::any_of(flaws, IsUnclear) || (sticks && !stored.spec.empty())) continue;
    stored.spec = stored.spec.With(name, field["old"]);
    if (sticks) stored.stuck = flaws;
    if (!sticks) stored.editable.push_back(field);
  }
  return stored;
}

bool HasDuplicates(const std::vector<schemas::Flaw>& flaws) {
  return std::ranges::count(flaws, "x-kubernetes-list-type", &schemas::Flaw::keyword) > 0;
}

// The flaws of the new value that the old one lacks. Nothing if the text leaves the verdict open.
std::optional<std::vector<schemas::Flaw>> AddedFlaws(const Value& schema, const Value& field) {
  const std::vector<schemas::Flaw> old = schemas::FlawsOf(schema, field["old"]);
  std::vector<schemas::Flaw> added;
  bool is_unclear = false;
  for (const schemas::Flaw& flaw : schemas::FlawsOf(schema, field["new"])) {
    if (std::ranges::count(old, flaw) > 0) continue;
    // An item without a key may count as changed when its list changes.
    const bool has_moved = std::ranges::any_of(old, [&](const schemas::Flaw& earlier) {
      return earlier.path == flaw.path && earlier.keyword == flaw.keyword && earlier.value == flaw.value;
    });
    is_unclear |= has_moved;
    if (!has_moved) added.push_back(flaw);
  }
  return added.empty() && is_unclear ? std::nullopt : std::optional(added);
}

void CheckUpdates(Trial& t, const things::OwnKind& kind, const Value& properties, const Value& input) {
  const StoredSpec stored = SpecToStore(properties, input["fields"]);
  const std::string stanza = input["stanza"].str();
  t.MustCreate(kind.resource, kind.Object(t.Name("a"), "{}").With(stanza, stored.spec));
  const auto send = [&](const Value& changes) {
    Value value = stored.spec;
    for (const api::Member& change : changes.members()) value = value.With(change.key.text(), change.value);
    return schemas::TryStanza(t, {kind.resource.group, "v2", kind.resource.plural}, t.Name("a"), stanza, value);
  };
  Postponed postponed;
  const std::string unrelated = VerdictOn(send(Yaml("{other: 1}")));
  const bool is_forbidden = std::ranges::any_of(stored.stuck, IsNeverRatcheted);
  const bool is_known = !stored.stuck.empty() && (unrelated == "accepted" || unrelated == "invalid");
  postponed.Check([&] {
    t.Equal(is_forbidden ? kNoRatchet : kRatchet, "the addition of a valid field to " + api::ToJson(stored.spec),
            unrelated, is_forbidden ? "invalid" : "accepted",
            !is_known      ? ""
            : is_forbidden ? "ratcheting-has-no-exceptions"
                           : "unknown-fields-prevent-ratcheting");
  });
  if (unrelated != "accepted") return postponed.Finish();
  Batch batch{kRatchet, send, [&](const Batch::Case& each) {
                return "with the schema " + api::ToJson(properties[each.name]) + ", the change in the " + stanza +
                       " from " + api::ToJson(stored.spec[each.name]) + " to " + api::ToJson(each.value);
              }};
  for (const Value& field : stored.editable) {
    const std::string name = field["name"].str();
    const std::optional<std::vector<schemas::Flaw>> added = AddedFlaws(properties[name], field);
    if (field["old"] == field["new"] || !added) continue;
    // The model of schemas has the contradiction about embedded resources in a status.
    if (stanza == "status" && std::ranges::count(*added, "x-kubernetes-embedded-resource", &schemas::Flaw::keyword) > 0)
      continue;
    const bool is_excused = HasDuplicates(stored.stuck) && HasDuplicates(*added);
    batch.Add({name, field["new"], added->empty(), is_excused ? "one-duplicate-allows-all-others" : ""});
    if (added->empty() && !schemas::FlawsOf(properties[name], field["new"]).empty()) t.Saw("ratcheted");
  }
  batch.Judge(t, postponed);
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/validation-ratcheting") {
  const Value properties = schemas::DrawProperties(t, kRatchetedProperties).With("other", Yaml("{type: integer}"));
  const things::OwnKind kind = things::Define(
      t, Arr({schemas::LaxVersion(), schemas::VersionWithStatus("v2", properties).With("storage", false)}));
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawUpdates(draw, properties); },
                 .check = [&](Trial& trial, const Value& input) { CheckUpdates(trial, kind, properties, input); },
                 .outcomes = {"invalid", "accepted", "ratcheted"},
                 .trials = 60});
}

}  // namespace kp::conformance
