// Turns a symptom into a finding: repeats its trial apart from the others, and shrinks it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/kubernetes/finding.h"
#include "chaos/kubernetes/rounds.h"

namespace kp::hunt {

// Plays copies of the trial, by default with long patience. Returns nothing if none of them shows the signature, and
// kFailedPrecondition if that is because its fault had no effect, a component crashed, or the clusters cannot play it.
Result<std::optional<Finding>> Reproduce(Rounds& rounds, const Trial& trial, const std::string& signature,
                                         std::optional<Duration> patience = std::nullopt);

// Bisects trials that have crashed a component together, and returns the suspect.
Result<Trial> FindCrashingTrial(Rounds& rounds, std::vector<Trial> trials, const std::string& signature);

// Leaves out the steps, edits, objects and the fault that the symptom does not need.
Result<Finding> Shrink(Rounds& rounds, const Finding& finding);

}  // namespace kp::hunt
