// kubeproof upgrade: an experiment whose faults are the steps of an upgrade.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/conform/conform_options.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "bindings/cli/upgrade/upgrade_flags.h"
#include "chaos/experiments/host/experiment_file.h"
#include "chaos/experiments/upgrade/watched_upgrade.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/injection/disks/guarded_folder.h"
#include "fixtures/injection/faults/fault_port.h"
#include "fixtures/install/manifests.h"
#include "reference/base/strings.h"

namespace kp::cli {

// bundled.yaml and watched.yaml
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedUpgrades();

namespace {

using api::Value;
using chaos::Experiment;

constexpr char kUpgradeName[] = "upgrade";

// Namespaces and definitions come before the objects that need them.
Result<Value> WithManifests(Value objects, const std::vector<std::string>& paths) {
  std::vector<Value> added;
  for (const std::string& path : paths) {
    const auto found = fixtures::ObjectsBelow(path);
    if (!found.ok()) return found.status();
    if (found->empty()) return Status(Code::kNotFound, "--manifests: no objects in " + Quote(path));
    added.insert(added.end(), found->begin(), found->end());
  }
  std::stable_partition(added.begin(), added.end(), fixtures::IsPrerequisite);
  for (const Value& object : added) objects = objects.Append(object);
  return objects;
}

Result<Experiment> NamedOrDefault(const UpgradeFlags& flags) {
  if (flags.experiment.empty())
    return Experiment::Parse(EmbeddedUpgrades().at(flags.trial.ground.foreign() ? 1 : 0).second);
  const Result<chaos::ExperimentFile> file = chaos::ReadExperimentFile(flags.experiment);
  return file.ok() ? Result<Experiment>(file->experiment) : file.status();
}

Result<Experiment> ExperimentFor(const UpgradeFlags& flags) {
  const Result<Experiment> read = NamedOrDefault(flags);
  if (!read.ok()) return read.status();
  if (read->store_only) return Status(Code::kInvalidArgument, read->name + " has only a store, which is not upgraded");
  if (!read->faults.empty()) std::printf("the upgrade replaces the faults of %s\n", read->name.c_str());
  Value source = read->source.Without({"spec", "faults"});
  if (flags.nodes > 0) source = source.With({"spec", "cluster", "nodes"}, flags.nodes);
  if (!flags.manifests.empty()) {
    const Result<Value> objects = WithManifests(source["spec"]["objects"], flags.manifests);
    if (!objects.ok()) return objects.status();
    source = source.With({"spec", "objects"}, *objects);
  }
  return Experiment::FromValue(source);
}

// The simulator, unless something of the user's has to reach the cluster.
Status ChooseBackend(const Experiment& experiment, UpgradeFlags& flags) {
  chaos::Ground& ground = flags.trial.ground;
  const auto leaves_cluster = [](const chaos::Probe& probe) { return !probe.command.empty() || !probe.url.empty(); };
  const bool needs_processes = ground.for_commands || !experiment.programs.empty() ||
                               std::ranges::any_of(experiment.steady_state, leaves_cluster) ||
                               std::ranges::any_of(experiment.abort_if, leaves_cluster);
  if (ground.backend.empty()) ground.backend = needs_processes ? "process" : "sim";
  if (ground.backend == "sim" && ground.for_commands) {
    return {Code::kInvalidArgument, "a test command cannot reach the simulator: use --backend process"};
  }
  if (ground.backend != "sim" && experiment.nodes > 100) {
    return {Code::kInvalidArgument, "more than 100 nodes share one process, and cannot be upgraded one by one"};
  }
  return Status::Ok();
}

int ShowSteps(const Experiment& experiment, const UpgradeFlags& flags) {
  const auto made = chaos::MakeCluster(experiment, flags.trial.ground, experiment.seed);
  if (!made.ok()) return Complain(kUpgradeName, made.status().message(), kEnvironment);
  std::vector<std::string> lines;
  for (const chaos::UpgradeStep& step :
       chaos::UpgradeSteps(made->cluster->faults()->Processes(), flags.upgrade.from, flags.upgrade.to)) {
    const bool drains = step.kind == chaos::ComponentKind::kKubelet && flags.upgrade.step.drain;
    lines.push_back("step " + std::to_string(lines.size() + 1) + ": " + step.ToString() +
                    (drains ? ", on a drained node" : ""));
  }
  if (flags.upgrade.rollback) lines.emplace_back("then roll back, in reverse order");
  if (IsJsonWanted()) return PrintDryRun("upgrade a local cluster", lines);
  for (const std::string& line : lines) std::puts(line.c_str());
  return kNothingToJudge;
}

int ShowWatch(const Experiment& experiment, const UpgradeFlags& flags) {
  std::vector<std::string> checks = {"the version skew policy"};
  for (const chaos::Probe& probe : experiment.steady_state) checks.push_back(probe.name);
  for (const std::string& path : flags.manifests) checks.push_back("the objects in " + path + " stay valid");
  if (!flags.upgrade.test.words.empty())
    checks.push_back(Join(fixtures::CommandWithoutValues(flags.upgrade.test.words), " "));
  return PrintDryRun("watch your cluster's upgrade for at most " + FormatDuration(flags.timeout) + ", and check",
                     checks);
}

int RunConformDuring(const UpgradeFlags& flags) {
  const TrialOptions& trial = flags.trial;
  const bool on_processes = trial.ground.backend == "process";
  ConformCommand conform;
  conform.backends = {on_processes ? fixtures::Backend::kProcess : fixtures::Backend::kSim};
  conform.selection.areas = flags.conform;
  conform.shape.release = flags.upgrade.from;
  conform.shape.upgrade_to = flags.upgrade.to;
  if (flags.nodes != 0) conform.shape.nodes = flags.nodes;
  if (trial.seed != 0) conform.seed = trial.seed;
  conform.seeds = trial.seeds;
  conform.out = trial.output;
  conform.dry_run = flags.plan;
  // One job is many tests, on clusters of their own.
  if (on_processes) conform.chosen_job_timeout = 15min;
  return RunConformCommand(CompleteConformCommand(conform, trial.arguments));
}

void AddUpgrade(UpgradeFlags& flags) {
  const chaos::BundledUpgradeOptions& upgrade = flags.upgrade;
  if (flags.trial.ground.foreign()) {
    const chaos::WatchedUpgradeOptions options{upgrade.to, upgrade.rollback, upgrade.pause, flags.timeout,
                                               upgrade.test};
    flags.trial.disruption = [options](fixtures::Cluster& cluster) { return MakeWatchedUpgrade(cluster, options); };
    flags.trial.disruption_name = "the cluster is upgraded externally";
    return;
  }
  flags.trial.disruption = [upgrade](fixtures::Cluster& cluster) { return MakeBundledUpgrade(cluster, upgrade); };
  flags.trial.disruption_name =
      "the cluster is upgraded from " + chaos::ReleaseName(upgrade.from) + " to " + chaos::ReleaseName(upgrade.to);
}

}  // namespace

int RunUpgrade(int argc, char** argv) {
  Result<UpgradeFlags> flags = ParseUpgradeFlags(argc, argv);
  if (!flags.ok()) return Complain(kUpgradeName, flags.status().message(), kUsage);
  if (!flags->conform.empty()) return RunConformDuring(*flags);
  if (Status found = FindStockReleases(*flags); !found.ok()) {
    return Complain(kUpgradeName, found.message(), found.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  }
  const Result<Experiment> experiment = ExperimentFor(*flags);
  if (!experiment.ok()) return Complain(kUpgradeName, experiment.status().message(), kUsage);
  const chaos::Ground& ground = flags->trial.ground;
  const Status able = ground.foreign() ? chaos::CheckContext(*experiment, ground) : ChooseBackend(*experiment, *flags);
  if (!able.ok()) return Complain(kUpgradeName, able.message(), kUsage);
  if (flags->plan) return ground.foreign() ? ShowWatch(*experiment, *flags) : ShowSteps(*experiment, *flags);
  std::unique_ptr<fixtures::GuardedFolder> logs;
  if (ground.for_commands) {
    auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
    if (!folder.ok()) return Complain(kUpgradeName, folder.status().message(), kEnvironment);
    logs = std::move(*folder);
    flags->upgrade.test.log = logs->path() + "/test.log";
  }
  if (flags->trial.seed == 0) flags->trial.seed = experiment->seed;
  AddUpgrade(*flags);
  return TryExperiment(*experiment, flags->trial).code;
}

}  // namespace kp::cli
