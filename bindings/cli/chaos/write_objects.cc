#include "bindings/cli/chaos/write_objects.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/host/experiment_file.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

void PrintComment(const std::string& text) {
  for (const std::string_view line : Split(text, '\n')) std::printf("# %s\n", std::string(line).c_str());
}

Result<client::Resource> AskForResource(const api::Value& object, const chaos::Ground& ground) {
  if (!ground.foreign()) {
    return Status(Code::kNotFound, "the kind " + object["kind"].str() + " of " + object["apiVersion"].str() +
                                       " is not known: add --kubeconfig with a cluster that has it");
  }
  const Result<chaos::GroundCluster> reached = chaos::ReachCluster(ground);
  if (!reached.ok()) return reached.status();
  const Result<client::ObjectRef> ref = fixtures::Applier(*reached->cluster).RefTo(object);
  return ref.ok() ? Result<client::Resource>(ref->resource) : ref.status();
}

// What the manifest cannot provide.
std::vector<std::string> NeedsOf(const chaos::Experiment& experiment, const chaos::CronJobOptions& options) {
  std::vector<std::string> needs;
  if (chaos::HasCommands(experiment)) {
    needs.emplace_back(
        "The image must contain the programs and commands, and you must grant the permissions that they need.");
  }
  if (std::ranges::any_of(experiment.faults, [](const chaos::PlannedBreak& fault) { return fault.node.has_value(); })) {
    needs.emplace_back("Install the agents first. Anyone who may send them requests can disrupt every node.");
  }
  if (!experiment.contexts.empty())
    needs.push_back("Apply this only with `kubectl --context " + options.context + "`.");
  return needs;
}

}  // namespace

int PrintConverted(const std::string& name, const chaos::interop::GivenTargets& given) {
  const Result<chaos::ExperimentFile> file = chaos::ReadExperimentFile(name, given);
  if (!file.ok()) return Complain("chaos", file.status().message(), kUsage);
  if (!file->translation) return Complain("chaos", name + " contains no Chaos Mesh or Litmus object", kUsage);
  for (const std::string& difference : file->translation->differences) PrintComment(difference);
  std::fputs(api::ToYaml(file->translation->experiment).c_str(), stdout);
  return kNothingToJudge;
}

int PrintSchedule(const std::string& name, const chaos::interop::GivenTargets& given, chaos::CronJobOptions options,
                  const chaos::Ground& ground) {
  Result<chaos::ExperimentFile> file = chaos::ReadExperimentFile(name, given);
  if (!file.ok()) return Complain("chaos", file.status().message(), kUsage);
  chaos::Experiment& experiment = file->experiment;
  if (experiment.faults.empty()) return Complain("chaos", name + ": spec.faults: Required value", kUsage);
  const Status exact = chaos::CheckIdleFields(experiment.idle_fields, fixtures::Backend::kRemote);
  if (!exact.ok()) return Complain("chaos", exact.message(), kUsage);
  if (experiment.ns == chaos::kNamespaceOfContext) {
    const auto placed = experiment.InNamespace(chaos::NamespaceOf(ground));
    if (!placed.ok()) return Complain("chaos", placed.status().message(), kUsage);
    experiment = *placed;
  }
  experiment.UseAgents();
  if (options.cron.empty() && file->translation) options.cron = file->translation->schedule;
  options.context = ground.context;
  const auto objects = chaos::ScheduleObjects(experiment, options,
                                              [&](const api::Value& object) { return AskForResource(object, ground); });
  if (!objects.ok()) return Complain("chaos", objects.status().message(), kUsage);
  PrintComment(experiment.name + ": " + experiment.about);
  const api::Value& job = objects->back()["metadata"];
  PrintComment(
      "A run needs its permissions to undo its faults, so end it before you delete these objects:\n  kubectl delete "
      "cronjob " +
      job["name"].str() + " -n " + job["namespace"].str() + " --cascade=foreground");
  for (const std::string& need : NeedsOf(experiment, options)) {
    PrintComment(need);
    (void)Complain("chaos", need, kNothingToJudge);  // the manifest may go straight to kubectl
  }
  for (const api::Value& object : *objects) std::printf("---\n%s", api::ToYaml(object).c_str());
  return kNothingToJudge;
}

}  // namespace kp::cli
