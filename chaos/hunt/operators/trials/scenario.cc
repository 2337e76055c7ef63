// tidy: allow-file file, because the samples are the user's files
#include "chaos/hunt/operators/trials/scenario.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "chaos/hunt/operators/shipped/installation.h"
#include "chaos/hunt/operators/trials/mirror.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/manifests.h"
#include "properties/requests/fields/field_changes.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;
using requests::FieldChange;
using Objects = std::vector<Value>;

bool IsSameObject(const Value& a, const Value& b) {
  return a["kind"] == b["kind"] && a["metadata"]["name"] == b["metadata"]["name"] &&
         a["metadata"]["namespace"] == b["metadata"]["namespace"];
}

// The values of fields such as secretName, clusterRef and name, except for the names that a list gives to its entries.
void CollectReferences(const Value& value, std::string_view key, bool is_entry, std::set<std::string>& names) {
  const std::string lower = Lower(key);
  if (value.is_string() && (lower.ends_with("name") || lower.ends_with("ref") || lower.ends_with("secret")) &&
      !(is_entry && key == "name")) {
    names.insert(value.str());
  }
  for (const Value& item : value.items()) CollectReferences(item, key, !lower.ends_with("refs"), names);
  for (const auto& [name, member] : value.members())
    CollectReferences(member, name.text(), is_entry && member.is_string(), names);
}

// Puts the objects of other files that these refer to, directly or not, before them.
Objects WithReferences(Objects objects, Objects all) {
  // Of several objects with one name, the first is taken.
  std::ranges::stable_sort(all, {}, [&](const Value& other) {
    return other["metadata"]["namespace"].AsString("default") !=
           objects.back()["metadata"]["namespace"].AsString("default");
  });
  std::set<std::string> names;
  std::set<std::string> kinds;
  for (const Value& object : objects) {
    CollectReferences(object["spec"], "", false, names);
    if (IsCustomGroup(ApiGroupOf(object))) kinds.insert(object["kind"].str());
  }
  for (size_t count = 0; std::exchange(count, objects.size()) != objects.size();) {
    for (const Value& other : all) {
      const auto has_name = [&](const Value& own) {
        return own["kind"] == other["kind"] && own["metadata"]["name"] == other["metadata"]["name"];
      };
      if (!names.contains(other["metadata"]["name"].str()) || kinds.contains(other["kind"].str()) ||
          std::ranges::any_of(objects, has_name)) {
        continue;
      }
      CollectReferences(other["spec"], "", false, names);
      objects.insert(objects.begin(), other);
    }
  }
  return objects;
}

Objects CustomResourcesOf(Objects objects) {
  std::erase_if(objects, [](const Value& object) { return !IsCustomGroup(ApiGroupOf(object)); });
  return objects;
}

Result<Objects> NamedObjectsIn(const std::string& file) {
  const Result<std::string> text = fixtures::ReadText(file);
  Result<Objects> objects = text.ok() ? fixtures::ObjectsIn(*text) : text.status();
  if (!objects.ok()) return objects;
  std::erase_if(*objects, [](const Value& object) {
    const Value& meta = object["metadata"];
    return object["kind"].empty() || (meta["name"].empty() && meta["generateName"].empty());
  });
  for (Value& object : *objects) {
    Value meta = fixtures::WithoutServerFields(object)["metadata"];
    if (meta["name"].empty()) meta = meta.With("name", meta["generateName"].str() + "sample");
    object = object.With("metadata", meta.Without("generateName"));
  }
  return objects;
}

// The new value of a field that users commonly change, and the kind of that field; "" for other fields.
std::pair<std::string, Value> CommonChange(const std::string& key, const Value& value) {
  const std::string name = Lower(key);
  const bool is_count = name.ends_with("replicas") || name == "size" || name == "instances" || name == "count" ||
                        name == "members" || name == "nodes";
  if (value.is_int() && is_count && !name.starts_with("min") && !name.starts_with("max"))
    return {"replicas", value.AsInt() + 1};
  const bool is_bytes = value.AsString().ends_with("Gi") || value.AsString().ends_with("Mi");
  if (const auto size = api::Quantity::Of(value);
      is_bytes && size.ok() && (name.starts_with("storage") || name.ends_with("size")))
    return {"storage", (*size + *size).ToString()};
  if (name == "image" && !value.AsString().empty() && value.AsString().find('@') == std::string_view::npos)
    return {"image", value.str() + "-2"};
  if (value.is_bool() && (name == "suspend" || name == "paused")) return {"suspend", !value.AsBool()};
  return {};
}

// The same for fields that serve only if the sample has no other of their kind.
std::pair<std::string, Value> OtherChange(const std::string& key, const Value& value) {
  const std::string name = Lower(key);
  for (const char* end : {"clustersize", "replicacount", "replicascount", "shardscount", "nodecount", "instancecount",
                          "instances", "shards", "workers", "parallelism"}) {
    if (value.is_int() && name.ends_with(end) && !name.starts_with("min") && !name.starts_with("max"))
      return {"replicas", value.AsInt() + 1};
  }
  if ((name.ends_with("image") || name == "tag" || name == "imagetag") && !value.AsString().empty() &&
      value.AsString().find('@') == std::string_view::npos) {
    return {"image", value.str() + "-2"};
  }
  if (name == "limits" && !value["memory"].empty()) {
    if (const auto size = api::Quantity::Of(value["memory"]); size.ok())
      return {"resources", value.With("memory", (*size + *size).ToString())};
  }
  return {};
}

// The field with this name that is nearest to the top, inside the objects that the sample has and has not
// turned off. `value_for` is given its schema and value, and returns null to pass over it.
std::optional<FieldChange> NearestField(const Value& stored, const Value& schema, std::string_view name,
                                        Value (*value_for)(const Value& schema, const Value& value)) {
  struct Place {
    std::vector<FieldChange::Step> path;
    Value value;
    Value schema;
  };
  std::vector<Place> places = {{{"spec"}, stored["spec"], schema["properties"]["spec"]}};
  for (size_t i = 0; i < places.size(); ++i) {
    const Place place = places[i];
    for (const auto& [key, field] : place.schema["properties"].members()) {
      std::vector<FieldChange::Step> path = place.path;
      path.emplace_back(std::string(key.text()));
      const Value& value = place.value.Get(key);
      const Value wanted = key.text() == name ? value_for(field, value) : Value();
      if (!wanted.is_null()) return FieldChange{path, FieldChange::Action::kSet, wanted};
      if (value.is_object() && value["enabled"].AsBool(true)) places.push_back({path, value, field});
    }
  }
  return std::nullopt;
}

Value WithRequestForCpu(const Value& schema, const Value& resources) {
  const bool is_free = schema["properties"].Has("requests") && !resources["requests"].Has("storage") &&
                       !resources["requests"].Has("cpu") && !resources["limits"].Has("cpu");
  return is_free ? resources.With({"requests", "cpu"}, "10m") : Value();
}

Value TwoReplicas(const Value& schema, const Value& replicas) {
  return replicas.is_null() && schema["type"] == Value("integer") ? Value(2) : Value();
}

// Keeps the field nearest to the top for each kind.
void CollectChanges(decltype(CommonChange) change_of, const Value& value, FieldChange place,
                    std::map<std::string, FieldChange>& changes) {
  place.path.emplace_back();
  for (size_t i = 0; i < value.items().size(); ++i) {
    place.path.back() = i;
    CollectChanges(change_of, value[i], place, changes);
  }
  for (const auto& [key, member] : value.members()) {
    place.path.back() = std::string(key.text());
    CollectChanges(change_of, member, place, changes);
    const auto [kind, changed] = change_of(std::string(key.text()), member);
    if (kind.empty() || (changes.contains(kind) && changes[kind].path.size() <= place.path.size())) continue;
    changes[kind] = {place.path, FieldChange::Action::kSet, changed};
  }
}

// Keeps the first of the largest numbers of replicas, if it is above 1.
void CollectLargestGroup(const Value& value, FieldChange place, std::optional<FieldChange>& largest) {
  place.path.emplace_back();
  for (size_t i = 0; i < value.items().size(); ++i) {
    place.path.back() = i;
    CollectLargestGroup(value[i], place, largest);
  }
  for (const auto& [key, member] : value.members()) {
    place.path.back() = std::string(key.text());
    CollectLargestGroup(member, place, largest);
    const auto [kind, changed] = CommonChange(std::string(key.text()), member);
    if (kind == "replicas" && member.AsInt() > 1 && (!largest || changed.AsInt() > largest->value.AsInt()))
      largest = {place.path, FieldChange::Action::kSet, changed};
  }
}

}  // namespace

const Value& Scenario::main() const {
  const Objects& all = steps.back().objects;
  const auto last =
      std::find_if(all.rbegin(), all.rend(), [](const Value& each) { return IsCustomGroup(ApiGroupOf(each)); });
  return last == all.rend() ? all.back() : *last;
}

std::string Scenario::MomentOf(int step) const {
  if (step == 0) return "the start";
  return name.empty() ? "step " + std::to_string(step) : "the " + steps[static_cast<size_t>(step) - 1].noun();
}

std::string Step::noun() const {
  constexpr const char* kNouns[] = {"creation", "change", "restart", "upgrade", "recreation", "deletion"};
  return kNouns[static_cast<size_t>(kind)];
}

Samples ReadSamples(const std::vector<std::string>& paths, const Objects& definitions) {
  const auto is_own = [&](const Value& object) {
    const auto defines = [&](const Value& each) {
      return each["spec"]["group"].str() == ApiGroupOf(object) && each["spec"]["names"]["kind"] == object["kind"];
    };
    return definitions.empty() ? IsCustomGroup(ApiGroupOf(object)) : std::ranges::any_of(definitions, defines);
  };
  Samples read;
  Objects all;
  std::set<std::string> names;
  for (const std::string& path : paths) {
    for (const std::filesystem::path& file : fixtures::ManifestsBelow(path)) {
      const Result<Objects> objects = NamedObjectsIn(file);
      if (!objects.ok()) {
        read.notes.push_back(file.string() + " is left out: " + objects.status().message());
        continue;
      }
      all.insert(all.end(), objects->begin(), objects->end());
      const auto main = std::find_if(objects->rbegin(), objects->rend(), is_own);
      const std::string name = file == path ? file.filename() : file.lexically_relative(path);
      if (main != objects->rend())
        read.samples.push_back({names.insert(name).second ? name : file.string(), *objects, (*main)["kind"].str()});
    }
  }
  std::multimap<size_t, Sample> by_size;
  for (Sample& sample : read.samples) {
    sample.objects = WithReferences(sample.objects, all);
    // A scaffold without a specification shows nothing.
    const bool is_empty = CustomResourcesOf(sample.objects).back()["spec"].empty();
    by_size.emplace(is_empty ? SIZE_MAX : api::ToJson(Value::Array(sample.objects)).size(), std::move(sample));
  }
  std::map<std::string, int> turns;
  std::multimap<int, Sample> by_turn;
  for (auto& [size, sample] : by_size) by_turn.emplace(turns[sample.kind]++, sample);
  read.samples.clear();
  for (auto& [turn, sample] : by_turn) read.samples.push_back(std::move(sample));
  return read;
}

Scenario ScenarioOfObjects(const std::vector<Objects>& lists) {
  Scenario scenario;
  Objects all;
  for (const Objects& objects : lists) {
    scenario.steps.push_back({Step::Kind::kApply, "the objects are applied", objects});
    for (const Value& object : objects) {
      if (std::ranges::none_of(all, std::bind_front(IsSameObject, object))) all.push_back(object);
    }
  }
  scenario.steps.push_back({Step::Kind::kDelete, "the objects are deleted", all});
  return scenario;
}

Scenario ScenarioOfSample(const Sample& sample, const std::vector<Step::Kind>& between) {
  const Objects own = CustomResourcesOf(sample.objects);
  Scenario scenario{sample.name, {{Step::Kind::kApply, "the sample is created", sample.objects}}};
  for (const Step::Kind kind : between) {
    scenario.steps.push_back({kind,
                              kind == Step::Kind::kRestart   ? "the operator is restarted"
                              : kind == Step::Kind::kUpgrade ? "the operator is upgraded"
                                                             : "the sample is deleted and created again",
                              {own.back()}});
  }
  scenario.steps.push_back({Step::Kind::kDelete, "the sample is deleted", own});
  return scenario;
}

std::vector<Scenario> ChangeScenarios(const Sample& sample, const Value& stored, const Value& schema) {
  // Without a default, the reversal needs a value too, because an unset number leaves the replicas as they are.
  Value original = stored;
  const Value& fields = schema["properties"]["spec"]["properties"];
  for (const auto& [name, type, value] : {std::tuple("replicas", "integer", Value(1)), {"suspend", "boolean", false}}) {
    if (!stored["spec"].Has(name) && fields[name]["type"] == Value(type))
      original = original.With({"spec", name}, value);
  }
  std::map<std::string, FieldChange> changes;
  CollectChanges(CommonChange, original["spec"], {{"spec"}}, changes);
  std::map<std::string, FieldChange> others;
  CollectChanges(OtherChange, original["spec"], {{"spec"}}, others);
  if (const auto request = NearestField(stored, schema, "resources", WithRequestForCpu))
    others.emplace("resources", *request);
  changes.merge(others);
  const auto of_component =
      changes.contains("replicas") ? std::nullopt : NearestField(stored, schema, "replicas", TwoReplicas);
  if (of_component) changes.emplace("replicas", *of_component);
  // A single replica may be a coordinator, which cannot be scaled.
  std::optional<FieldChange> largest;
  CollectLargestGroup(original["spec"], {{"spec"}}, largest);
  if (largest && changes.at("replicas").value == Value(2)) changes.emplace("group", *largest);
  std::vector<Scenario> scenarios;
  for (const auto& [kind, purpose] : {std::pair("group", Purpose::kScaling),
                                      {"replicas", Purpose::kScaling},
                                      {"image", Purpose::kUpdate},
                                      {"storage", Purpose::kExpansion},
                                      {"suspend", Purpose::kSuspension},
                                      {"resources", Purpose::kUpdate}}) {
    if (!changes.contains(kind)) continue;
    const FieldChange& change = changes[kind];
    const bool was_set =
        !(purpose == Purpose::kScaling && of_component) && (purpose == Purpose::kUpdate || change.path.size() > 2 ||
                                                            stored["spec"].Has(std::get<std::string>(change.path[1])));
    const Value changed = change.ApplyTo(stored)["spec"];
    const FieldChange back{change.path, FieldChange::Action::kSet,
                           purpose == Purpose::kScaling ? Value(1) : Value(false)};
    const Value undone = was_set ? stored["spec"] : back.ApplyTo(stored)["spec"];
    const std::string text = change.Field() + " is set to " + api::ToJson(change.value);
    Scenario& scenario = scenarios.emplace_back(ScenarioOfSample(sample, {}));
    scenario.name += ":" + change.Field();
    scenario.purpose = purpose;
    const Objects main = {stored};
    std::vector<Step> steps = {{Step::Kind::kChange, text, main, changed}};
    // No volume can shrink.
    if (purpose != Purpose::kExpansion) {
      steps.push_back({Step::Kind::kChange, "that change is undone", main, undone, was_set ? 2 : 0});
      steps.push_back({Step::Kind::kChange, text + " again", main, changed});
    }
    scenario.steps.insert(scenario.steps.begin() + 1, steps.begin(), steps.end());
  }
  return scenarios;
}

Scenario ScenarioOfNewObject(const Scenario& changing) {
  Scenario scenario = changing;
  scenario.steps = {changing.steps.front(), changing.steps.back()};
  for (Value& object : scenario.steps.front().objects) {
    if (IsSameObject(object, changing.main())) object = object.With("spec", changing.steps[1].spec);
  }
  return scenario;
}

}  // namespace kp::chaos::operators
