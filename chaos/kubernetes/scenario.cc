#include "chaos/kubernetes/scenario.h"

#include "properties/requests/fields/samples.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/check.h"
#include "reference/base/strings.h"

namespace kp::hunt {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntScenarios();
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntFeatures();

namespace {

using api::Value;

Value Scenarios() {
  static thread_local const Value kScenarios = (*api::ParseYaml(EmbeddedHuntScenarios()[0].second))["scenarios"];
  return kScenarios;
}

const Value& Features(std::string_view kind) {
  static thread_local const Value kFeatures = (*api::ParseYaml(EmbeddedHuntFeatures()[0].second))["features"];
  return kFeatures[kind];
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
  std::erase_if(names, [](const std::string& name) { return Scenarios()[name]["onlyFeatures"].AsBool(); });
  return names;
}

std::vector<Step> StepsOfScenario(const std::string& name) {
  const Value scenario = Scenarios()[name];
  std::vector<Step> steps;
  for (const Value& entry : scenario["steps"].items()) {
    const Result<Step> step = ParseStep(entry, name, scenario["objects"].size());
    CHECK(step.ok()) << step.status().message();
    steps.push_back(*step);
  }
  return steps;
}

const std::vector<Value>& Samples() {
  static thread_local const std::vector<Value> kAll = [] {
    std::vector<Value> all = requests::BuiltinSamples();
    for (Value& sample : all) sample = Replaced(sample, requests::kNamespacePlaceholder, kOwnNamespace);
    return all;
  }();
  return kAll;
}

std::vector<Edit> FeaturesOf(const Value& manifest) {
  std::vector<Edit> edits;
  for (const Value& patch : Features(manifest["kind"].AsString()).items()) {
    edits.push_back({patch, InverseOf(patch, manifest)});
  }
  return edits;
}

std::vector<Edit> PodFeaturesOf(const Value& manifest) {
  const bool is_pod = manifest["kind"].AsString() == "Pod";
  std::vector<Edit> edits;
  if (!is_pod && !manifest["spec"].Has("template")) return edits;
  for (const Value& feature : Features("Pod").items()) {
    const Value patch = is_pod ? feature : SpecPatch("template", feature);
    edits.push_back({patch, InverseOf(patch, manifest)});
  }
  return edits;
}

std::string ResourceOfKind(std::string_view kind) { return Lower(kind) + (kind.ends_with('s') ? "" : "s"); }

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
