#include "chaos/kubernetes/scenario.h"

#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::hunt {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntScenarios();

namespace {

using api::Value;

Value Scenarios() {
  static thread_local const Value kScenarios = (*api::ParseYaml(EmbeddedHuntScenarios()[0].second))["scenarios"];
  return kScenarios;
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
  for (const Value& manifest : scenario["objects"].items()) trial.objects.push_back({manifest});
  return trial;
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
