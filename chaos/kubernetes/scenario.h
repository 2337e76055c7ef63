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

std::string ResourceOfKind(std::string_view kind);
api::Value SpecPatch(std::string_view field, const api::Value& value);
// Scaling to `number`, suspending and rolling out, which deserve more weight than the other fields of an object.
std::vector<Edit> LifecycleEdits(const api::Value& manifest, int64_t number);

}  // namespace kp::hunt
