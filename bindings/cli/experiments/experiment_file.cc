#include "bindings/cli/experiments/experiment_file.h"

#include <filesystem>

#include "bindings/cli/run_folder.h"
#include "chaos/experiments/runner/experiment_library.h"
#include "reference/base/strings.h"

namespace kp::cli {

using chaos::Experiment;

Result<Experiment> ReadExperiment(const std::string& name) {
  Result<Experiment> experiment = ReadSteadyState(name);
  if (!experiment.ok() || !experiment->faults.empty()) return experiment;
  return Status(Code::kInvalidArgument, name + ": spec.faults: Required value");
}

Result<Experiment> ReadSteadyState(const std::string& name) {
  std::error_code error;
  if (!std::filesystem::exists(name, error)) {
    const std::string_view text = chaos::LibraryText(name);
    if (!text.empty()) return Experiment::Parse(text);
    return Status(Code::kNotFound,
                  "no file " + Quote(name) + ", and no experiment of the library: see `chaos library`");
  }
  const Result<std::string> text = ReadText(name);
  if (!text.ok()) return text.status();
  auto experiment = Experiment::Parse(*text);
  if (!experiment.ok()) return Status(experiment.status().code(), name + ": " + experiment.status().message());
  return experiment;
}

}  // namespace kp::cli
