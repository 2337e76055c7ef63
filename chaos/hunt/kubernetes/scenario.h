// The plain objects from which trials start, and their everyday changes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "chaos/hunt/kubernetes/edits.h"
#include "chaos/hunt/kubernetes/trial.h"

namespace kp::hunt {

// The scenario that has one object of each kind. It is not in scenarios.yaml.
inline constexpr std::string_view kSamples = "samples";

// The trials that follow no scenario. See derived/derived_trials.h.
inline constexpr std::string_view kDerived = "derived";

// The names that --only takes.
std::vector<std::string> ScenarioNames();
// Returns a trial with the objects of a scenario in scenarios.yaml, and without steps.
Trial TrialOfScenario(const std::string& name);
// Returns the names of those that also serve the rounds with random steps and faults.
std::vector<std::string> PlainScenarios(std::vector<std::string> names);
// Returns each name as often as its scenario is to be drawn for trials of features.
std::vector<std::string> WeightedScenarios(const std::vector<std::string>& names);

// The settings for the trials of features, which scenarios.yaml explains.
struct Scenario {
  std::string name;
  std::vector<std::vector<Step>> stories;
  api::Value features;
  api::Value probed;
  int64_t probes = 0;
  size_t first_probed = 0;
  double spoiled_probes = 0;
  double other_objects = 1;
  bool is_ordered = false;
};
Scenario ScenarioOf(const std::string& name);

// The objects of the scenario kSamples.
const std::vector<api::Value>& Samples();

// These return the lists of features.yaml for a kind.
const api::Value& FeaturesOf(std::string_view kind);
const api::Value& ProbesOf(std::string_view kind);
Edit EditOf(const api::Value& patch, const api::Value& manifest);

std::string ResourceOfKind(std::string_view kind);
api::Value SpecPatch(std::string_view field, const api::Value& value);
// Scaling to `number`, suspending and rolling out, which deserve more weight than the other fields of an object.
std::vector<Edit> LifecycleEdits(const api::Value& manifest, int64_t number);

}  // namespace kp::hunt
