#include "chaos/experiments/host/experiment_file.h"

#include <filesystem>

#include "chaos/experiments/runner/plan/experiment_library.h"
#include "fixtures/options/suggestion.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/secrets/sources.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::cli {

using chaos::Experiment;
using chaos::interop::GivenTargets;

namespace {

// The settings of the experiment's own objects stay readable, because they are mostly names that findings mention.
void HideSecretsOf(std::string_view text) {
  const auto documents = api::ParseYamlDocuments(text);
  for (const api::Value& document : documents.ok() ? *documents : std::vector<api::Value>()) {
    HideSecretsIn(document);
    HideSettingsIn(document["spec"].is_object() ? document["spec"].Without("objects") : api::Value());
  }
}

Result<ExperimentFile> ParseExperimentFile(std::string_view text, const GivenTargets& given) {
  const auto translation = chaos::interop::Translate(text, given);
  if (!translation.ok()) return translation.status();
  if (!*translation && !given.empty()) {
    return Status(Code::kInvalidArgument,
                  "--pods and --nodes are for Litmus files; to point a library experiment at your workload, use "
                  "--target KIND/NAME");
  }
  Result<Experiment> experiment =
      *translation ? Experiment::FromValue((*translation)->experiment) : Experiment::Parse(text);
  if (!experiment.ok()) return experiment.status();
  if (*translation) {
    for (const std::string& line : (*translation)->differences) experiment->about += "\n  differs: " + line;
  }
  return ExperimentFile{*std::move(experiment), *translation};
}

}  // namespace

Result<ExperimentFile> ReadExperimentFile(const std::string& name, const GivenTargets& given) {
  std::error_code error;
  if (!std::filesystem::exists(name, error) || std::filesystem::is_directory(name, error)) {
    const std::string_view text = chaos::LibraryText(name);
    if (!text.empty()) return ParseExperimentFile(text, given);
    std::vector<std::string> names;
    for (const auto& experiment : chaos::Library()) names.emplace_back(experiment.first);
    const std::string suggestion = DidYouMean(name, names);
    return Status(Code::kNotFound, "no file " + Quote(name) + ", and no library experiment has this name" +
                                       (suggestion.empty() ? "; see `kubeproof chaos library`" : suggestion));
  }
  const Result<std::string> text = ReadText(name);
  if (!text.ok()) return text.status();
  HideSecretsOf(*text);
  Result<ExperimentFile> file = ParseExperimentFile(*text, given);
  if (!file.ok()) return Status(file.status().code(), name + ": " + file.status().message());
  return file;
}

Result<Experiment> ReadExperiment(const std::string& name, const GivenTargets& given) {
  Result<ExperimentFile> file = ReadExperimentFile(name, given);
  if (!file.ok()) return file.status();
  if (file->experiment.faults.empty()) return Status(Code::kInvalidArgument, name + ": spec.faults: Required value");
  return std::move(file->experiment);
}

}  // namespace kp::cli
