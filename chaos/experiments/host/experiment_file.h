// Experiments as people name them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/interop/translation.h"
#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct ExperimentFile {
  Experiment experiment;  // it need not have faults
  // Of a file of Chaos Mesh or Litmus. The experiment's `about` has its differences, too.
  std::optional<interop::Translation> translation;
};

// Keeps the credentials of this experiment out of all later reports. The readers below call it.
void HideSecretsOfExperiment(const api::Value& document);

// A file, or the name of one in the library. The error says what is wrong, and where.
Result<ExperimentFile> ReadExperimentFile(const std::string& name, const interop::GivenTargets& given = {});
// The same for one that must have faults.
Result<Experiment> ReadExperiment(const std::string& name, const interop::GivenTargets& given = {});

// Keeps only the faults that have one of these names or kinds. Each name must match a fault.
Result<Experiment> WithOnlyFaults(const std::vector<std::string>& names, const Experiment& experiment);
// Returns a message for each object of a built-in kind that has an unknown field or a value of the wrong type. A plan
// needs this check, because it sends no object to an API server.
std::vector<std::string> CheckObjectFields(const Experiment& experiment);

}  // namespace kp::chaos
