#include "chaos/hunt/kubernetes/scenario.h"

#include "properties/requests/fields/samples.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/check.h"
#include "reference/base/strings.h"

namespace kp::hunt {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntScenarios();
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntFeatures();

namespace {

using api::Value;

Value ParseEmbedded(const std::pair<std::string_view, std::string_view>& file) {
  const Result<Value> parsed = api::ParseYaml(file.second);
  CHECK(parsed.ok()) << file.first << ": " << parsed.status().message();
  return *parsed;
}

const Value& Scenarios() {
  static thread_local const Value kScenarios = [] {
    Value all;
    for (const auto& file : EmbeddedHuntScenarios()) {
      const Value parsed = ParseEmbedded(file);
      for (const api::Member& each : parsed["scenarios"].members()) all = all.With(each.key.text(), each.value);
    }
    return all;
  }();
  return kScenarios;
}

const Value& Features() {
  static thread_local const Value kFeatures = ParseEmbedded(EmbeddedHuntFeatures()[0]);
  return kFeatures;
}

// Returns the merge patch that takes `patch` back.
Value InverseOf(const Value& patch, const Value& object) {
  Value inverse = Value::EmptyObject();
  for (const api::Member& member : patch.members()) {
    const std::string_view name = member.key.text();
    // Other fields may have been added to these since.
    const bool is_shared = name == "metadata" || name == "spec" || name == "labels" || name == "annotations";
    const bool descends = member.value.is_object() && (is_shared || object[name].is_object());
    inverse = inverse.With(name, descends ? InverseOf(member.value, object[name]) : object[name]);
  }
  return inverse;
}

}  // namespace

std::vector<std::string> ScenarioNames() {
  std::vector<std::string> names;
  for (const api::Member& scenario : Scenarios().members()) names.emplace_back(scenario.key.text());
  names.emplace_back(kSamples);
  names.emplace_back(kDerived);
  return names;
}

Trial TrialOfScenario(const std::string& name) {
  const Value scenario = Scenarios()[name];
  Trial trial;
  trial.node_capacity = scenario["nodeCapacity"].AsInt(trial.node_capacity);
  trial.nodes = scenario["nodes"].AsInt(trial.nodes);
  for (const Value& manifest : scenario["objects"].items()) trial.objects.push_back({manifest});
  return trial;
}

std::vector<std::string> PlainScenarios(std::vector<std::string> names) {
  std::erase_if(names,
                [](const std::string& name) { return name == kDerived || Scenarios()[name]["onlyFeatures"].AsBool(); });
  return names;
}

std::vector<std::string> WeightedScenarios(const std::vector<std::string>& names) {
  std::vector<std::string> weighted;
  for (const std::string& name : names) {
    const int64_t weight = Scenarios()[name]["weight"].AsInt(1);
    if (name != kSamples && name != kDerived) weighted.insert(weighted.end(), static_cast<size_t>(weight), name);
  }
  return weighted;
}

Scenario ScenarioOf(const std::string& name) {
  const Value scenario = Scenarios()[name];
  std::vector<std::vector<Step>> stories;
  for (const Value& entry : scenario["steps"].items()) {
    stories.emplace_back();
    const Value story = entry.is_array() ? entry : api::Arr({entry});
    for (const Value& each : story.items()) {
      const Result<Step> step = ParseStep(each, name, scenario["objects"].size() + scenario["probed"].size());
      CHECK(step.ok()) << step.status().message();
      stories.back().push_back(*step);
    }
  }
  return {.name = name,
          .stories = stories,
          .features = scenario["features"],
          .probed = scenario["probed"],
          .probes = scenario["probes"].AsInt(),
          .first_probed = static_cast<size_t>(scenario["firstProbed"].AsInt()),
          .spoiled_probes = scenario["spoiledProbes"].AsDouble(),
          .other_objects = scenario["otherObjects"].AsDouble(1),
          .is_ordered = scenario["ordered"].AsBool()};
}

const std::vector<Value>& Samples() {
  static thread_local const std::vector<Value> kAll = [] {
    std::vector<Value> all = requests::BuiltinSamples();
    for (Value& sample : all) sample = Replaced(sample, requests::kNamespacePlaceholder, kOwnNamespace);
    return all;
  }();
  return kAll;
}

const Value& FeaturesOf(std::string_view kind) { return Features()["features"][kind]; }

const Value& ProbesOf(std::string_view kind) { return Features()["probes"][kind]; }

Edit EditOf(const Value& patch, const Value& manifest) { return {patch, InverseOf(patch, manifest)}; }

std::string ResourceOfKind(std::string_view kind) {
  if (kind.ends_with("Policy")) return Lower(kind.substr(0, kind.size() - 1)) + "ies";
  return Lower(kind) + (kind.ends_with("ss") ? "es" : kind.ends_with('s') ? "" : "s");
}

Value SpecPatch(std::string_view field, const Value& value) { return Value().With({"spec", field}, value); }

std::vector<Edit> LifecycleEdits(const Value& manifest, int64_t number) {
  const Value& spec = manifest["spec"];
  const std::string_view kind = manifest["kind"].AsString();
  std::vector<Edit> edits;
  for (const char* field : {"replicas", "parallelism"}) {
    if (spec.Has(field)) edits.push_back({SpecPatch(field, number), SpecPatch(field, spec[field])});
  }
  if (kind.ends_with("Job")) edits.push_back({SpecPatch("suspend", true), SpecPatch("suspend", false)});
  if (kind == "Deployment") edits.push_back({SpecPatch("paused", true), SpecPatch("paused", false)});
  if (spec.Has("template") && kind != "Job") {
    const auto with_version = [](const Value& version) {
      return Value().With({"spec", "template", "metadata", "annotations", "example.test/version"}, version);
    };
    edits.push_back({with_version(std::to_string(number)), with_version(nullptr)});
  }
  return edits;
}

}  // namespace kp::hunt
