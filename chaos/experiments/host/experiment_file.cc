#include "chaos/experiments/host/experiment_file.h"

#include <algorithm>
#include <filesystem>

#include "chaos/experiments/runner/plan/experiment_library.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"

namespace kp::chaos {

using chaos::Experiment;
using interop::GivenTargets;

namespace {

Result<ExperimentFile> ParseExperimentFile(std::string_view text, const GivenTargets& given) {
  const auto translation = interop::Translate(text, given);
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

// The settings of the experiment's own objects stay readable, because they are mostly names that findings mention.
void HideSecretsOfExperiment(const api::Value& document) {
  fixtures::HideSecretsIn(document);
  fixtures::HideSettingsIn(document["spec"].is_object() ? document["spec"].Without("objects") : api::Value());
}

Result<ExperimentFile> ReadExperimentFile(const std::string& name, const GivenTargets& given) {
  std::error_code error;
  if (!std::filesystem::exists(name, error) || std::filesystem::is_directory(name, error)) {
    const std::string_view text = LibraryText(name);
    if (!text.empty()) return ParseExperimentFile(text, given);
    std::vector<std::string> names;
    for (const auto& experiment : Library()) names.emplace_back(experiment.first);
    const std::string suggestion = fixtures::DidYouMean(name, names);
    return Status(Code::kNotFound, "no file " + Quote(name) + ", and no library experiment has this name" +
                                       (suggestion.empty() ? "; see `kubeproof chaos library`" : suggestion));
  }
  const Result<std::string> text = fixtures::ReadText(name);
  if (!text.ok()) return text.status();
  if (const auto documents = api::ParseYamlDocuments(*text); documents.ok())
    std::ranges::for_each(*documents, HideSecretsOfExperiment);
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

Result<Experiment> WithOnlyFaults(const std::vector<std::string>& names, const Experiment& experiment) {
  std::vector<std::string> known;
  std::vector<PlannedBreak> kept;
  for (const PlannedBreak& fault : experiment.faults) {
    known.push_back(fault.name);
    if (std::ranges::count(names, fault.name) + std::ranges::count(names, fault.fault()) > 0) kept.push_back(fault);
  }
  for (const std::string& name : names) {
    if (std::ranges::any_of(kept, [&](const auto& fault) { return fault.name == name || fault.fault() == name; }))
      continue;
    return Status(Code::kInvalidArgument,
                  "--only: " + experiment.name + " has no fault " + Quote(name) + "; it has " + Join(known, ", "));
  }
  return Experiment::FromValue(experiment.With(kept, experiment.seed));
}

std::vector<std::string> CheckObjectFields(const Experiment& experiment) {
  std::vector<std::string> messages;
  for (size_t i = 0; i < experiment.objects.size(); ++i) {
    const api::Value& object = experiment.objects[i];
    const api::Kind* kind = api::BuiltinRegistry().FindKind(api::GroupVersionKind::Of(object));
    if (kind == nullptr) continue;
    api::DecodeReport report;
    (void)api::Canonicalize(*kind, object, report);
    std::vector<std::string> errors = report.StrictErrors();
    errors.insert(errors.end(), report.type_errors.begin(), report.type_errors.end());
    if (errors.empty()) continue;
    messages.push_back(reports::Printable("spec.objects[" + std::to_string(i) + "] (" + kind->gvk.kind + " " +
                                          object["metadata"]["name"].str() + "): " + Join(errors, "; ")));
  }
  return messages;
}

}  // namespace kp::chaos
