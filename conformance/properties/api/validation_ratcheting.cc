// Updates of custom resources that are already invalid. The version v1 accepts any spec, and v2 has the schema.
#include <algorithm>
#include <map>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kRatchetingPage =
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting";
constexpr Rule kRatchet{"An update is accepted exactly if it leaves each invalid part of its result unchanged.",
                        kRatchetingPage};
constexpr Rule kNoRatchet{
    "Violations of required, allOf, anyOf, oneOf, not and the list type are errors even in unchanged parts.",
    kRatchetingPage};

constexpr int kRatchetedProperties = 120;
constexpr int kMostOfOneOutcome = 4;  // in a trial, which leaves requests for the rare outcome "ratcheted"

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
  if (old.is_array() && way == 5) return Value::Array(std::vector(old.items().begin() + 1, old.items().end()));
  for (const char* key : {"a", "b"}) {
    const Value& member = schema.Has("properties") ? schema["properties"][key] : schema["additionalProperties"];
    if (old.is_object() && !member.is_null()) value = value.With(key, edit(key, member, old[key]));
  }
  return value;
}

Value DrawUpdates(Draw& draw, const Value& properties) {
  return draw.List("fields", 1, 140, [&](Draw& inner) {
    const std::string name = "p" + std::to_string(inner.Between("property", 0, kRatchetedProperties - 1));
    const Value& schema = properties[name];
    const Value old = schemas::Normalized(schema, schemas::DrawValue(inner, schema));
    const Value edited = inner.One("edit", [&](Draw& edit) { return DrawEdit(edit, schema, old); });
    return Obj({{"name", name}, {"old", old}, {"new", schemas::Normalized(schema, edited)}});
  });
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
  const std::string json = api::ToJson(flaw.value);
  return json.find("\"z\":") != std::string::npos || json.find("\"kind\":") != std::string::npos;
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

void CheckUpdates(Trial& t, const things::OwnKind& kind, const Value& properties, const Value& input) {
  const StoredSpec stored = SpecToStore(properties, input);
  t.MustCreate(kind.resource, kind.Object(t.Name("a"), "{}").With("spec", stored.spec));
  const auto verdict = [&](const Value& patch) {
    const client::Resource strict{kind.resource.group, "v2", kind.resource.plural};
    const Context::ApiResult result =
        t.Patch(strict, t.Name("a"), client::PatchType::kJson, patch, "", {.dry_run = true});
    return result.ok() ? "accepted" : result.error().code() == 422 ? "invalid" : result.error().ToString();
  };
  Postponed postponed;
  const std::string unrelated = verdict(Yaml("[{op: add, path: /spec/other, value: 1}]"));
  const bool is_forbidden = std::ranges::any_of(stored.stuck, IsNeverRatcheted);
  const bool is_known = !stored.stuck.empty() && (unrelated == "accepted" || unrelated == "invalid");
  postponed.Check([&] {
    t.Equal(is_forbidden ? kNoRatchet : kRatchet, "the addition of a valid field to " + api::ToJson(stored.spec),
            unrelated, is_forbidden ? "invalid" : "accepted",
            !is_known      ? ""
            : is_forbidden ? "ratcheting-has-no-exceptions"
                           : "unknown-fields-prevent-ratcheting");
  });
  std::map<std::string, int> counts;
  for (const Value& field : stored.editable) {
    const std::string name = field["name"].str();
    const std::vector<schemas::Flaw> old = schemas::FlawsOf(properties[name], field["old"]);
    std::vector<schemas::Flaw> added = schemas::FlawsOf(properties[name], field["new"]);
    const bool is_valid = added.empty();
    // An item without a key may count as changed when its list changes.
    const bool is_unclear =
        std::ranges::any_of(added, [](const schemas::Flaw& flaw) { return flaw.path.find("[]") != std::string::npos; });
    std::erase_if(added, [&](const schemas::Flaw& flaw) { return std::ranges::count(old, flaw) > 0; });
    if (field["old"] == field["new"] || (added.empty() && (!stored.stuck.empty() || is_unclear))) continue;
    const std::string outcome = !added.empty() ? "rejected" : is_valid ? "valid" : "ratcheted";
    if (++counts[outcome] > kMostOfOneOutcome) continue;
    const std::string actual =
        verdict(Arr({Obj({{"op", "replace"}, {"path", "/spec/" + name}, {"value", field["new"]}})}));
    const bool is_excused = HasDuplicates(stored.stuck) && HasDuplicates(added) && actual == "accepted";
    postponed.Check([&] {
      t.Equal(kRatchet,
              "with the schema " + api::ToJson(properties[name]) + ", the change from " + api::ToJson(field["old"]) +
                  " to " + api::ToJson(field["new"]),
              actual, added.empty() ? "accepted" : "invalid", is_excused ? "one-duplicate-allows-all-others" : "");
    });
    t.Saw(outcome);
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/validation-ratcheting") {
  const Value properties = schemas::DrawProperties(t, kRatchetedProperties).With("other", Yaml("{type: integer}"));
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith("{type: object, x-kubernetes-preserve-unknown-fields: true}"),
                             schemas::VersionFor("v2", properties).With("storage", false)}));
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawUpdates(draw, properties); },
                 .check = [&](Trial& trial, const Value& input) { CheckUpdates(trial, kind, properties, input); },
                 .outcomes = {"rejected", "valid", "ratcheted"},
                 .trials = 80});
}

}  // namespace kp::conformance
