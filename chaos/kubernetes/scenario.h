// The plain objects from which trials start, and their everyday changes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "chaos/kubernetes/edits.h"
#include "chaos/kubernetes/trial.h"

namespace kp::hunt {

// The scenario that has one object of each kind. It is not in scenarios.yaml.
inline constexpr std::string_view kSamples = "samples";

// The names that --focus takes.
std::vector<std::string> ScenarioNames();
// Returns a trial with the objects of a scenario in scenarios.yaml, and without steps.
Trial TrialOfScenario(const std::string& name);
// Returns the names of those that also serve the sweep and the rounds with faults.
std::vector<std::string> PlainScenarios(std::vector<std::string> names);
// The steps that make sense only in this scenario.
std::vector<Step> StepsOfScenario(const std::string& name);
// The objects of the scenario kSamples.
const std::vector<api::Value>& Samples();

// The optional features in features.yaml of the object's kind, and those of its pods.
std::vector<Edit> FeaturesOf(const api::Value& manifest);
std::vector<Edit> PodFeaturesOf(const api::Value& manifest);

std::string ResourceOfKind(std::string_view kind);
api::Value SpecPatch(std::string_view field, const api::Value& value);
// Scaling to `number`, suspending and rolling out, which deserve more weight than the other fields of an object.
std::vector<Edit> LifecycleEdits(const api::Value& manifest, int64_t number);

}  // namespace kp::hunt
