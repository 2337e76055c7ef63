// Whole experiments, on the cluster of a test.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/experiments/host/engine.h"
#include "chaos/experiments/host/experiment_file.h"
#include "chaos/experiments/runner/plan/experiment_library.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/base/mutant.h"
#include "reports/render.h"

namespace kp::python {
namespace {

chaos::Experiment ExperimentFor(const api::Value& source, const Held& held) {
  chaos::Experiment experiment = Must(chaos::Experiment::FromValue(source));
  if (held.cluster().backend() == fixtures::Backend::kProcess) experiment.UseAgentsForKubeletLinks();
  return experiment;
}

// Its YAML; "" if the library has none of this name.
api::Value LibraryExperiment(Session&, const std::string& name) { return chaos::LibraryText(name); }

api::Value ValidateExperiment(Session&, const api::Value& source) {
  Must(chaos::Experiment::FromValue(source));
  return nullptr;
}

// [whether it needs agents, the targets of its API faults]
api::Value ExperimentNeeds(Session&, const HeldCluster& held, const api::Value& source) {
  const chaos::Experiment experiment = ExperimentFor(source, *held);
  const fixtures::Backend backend = held->cluster().backend();
  std::vector<api::Value> clients;
  for (const chaos::PlannedBreak& fault : experiment.faults) {
    if (fault.api) clients.emplace_back(fault.api->process);
  }
  return api::Arr(
      {backend != fixtures::Backend::kSim && experiment.NeedsAgents(backend), api::Value::Array(std::move(clients))});
}

// Returns the text of results.json.
api::Value ResultsOf(const chaos::Experiment& experiment, const chaos::EngineOptions& options) {
  chaos::HideSecretsOfExperiment(experiment.written);
  const Result<chaos::EngineResult> result = chaos::RunExperiment(experiment, options);
  if (!result.ok()) Raise({result.status().code(), fixtures::Redacted(result.status().message())});
  return fixtures::Redacted(reports::RenderJson(result->record));
}

// Runs it on a simulated or local cluster. The kubeconfigs are for the commands of probes, and for programs.
api::Value RunOnHeldCluster(Session& session, const HeldCluster& held, const api::Value& source, uint64_t seed,
                            const std::string& kubeconfig, const std::string& program_kubeconfig) {
  const auto stopped = [&] {
    TurnRealClusters(session, *held);
    return std::string(session.IsStopped() ? "by Ctrl-C" : "");
  };
  const chaos::EngineOptions options{
      .cluster = chaos::BorrowedCluster{&held->cluster(), &held->api(), kubeconfig, program_kubeconfig},
      .run = {.seed = seed, .stopped = stopped},
      .header = {.mutant = ActiveMutant()}};
  return ResultsOf(ExperimentFor(source, *held), options);
}

// The session must be a process of its own, because the engine starts this binary again.
api::Value RunOnUserCluster(Session& session, const api::Value& source, uint64_t seed, const std::string& kubeconfig,
                            const std::string& context) {
  const chaos::Ground user{.kubeconfig = kubeconfig, .context = context};
  chaos::Experiment experiment = Must(chaos::Experiment::FromValue(source));
  experiment.UseAgents();
  Must(chaos::CheckContext(experiment, user));
  const auto stopped = [&] { return std::string(session.IsStopped() ? "by Ctrl-C" : ""); };
  return ResultsOf(experiment, {.ground = user, .run = {.seed = seed, .stopped = stopped}});
}

}  // namespace

void AddExperiments(Methods& methods) {
  methods["library_experiment"] = MethodOf(LibraryExperiment);
  methods["validate_experiment"] = MethodOf(ValidateExperiment);
  methods["cluster.experiment_needs"] = MethodOf(ExperimentNeeds);
  methods["cluster.play_experiment"] = MethodOf(RunOnHeldCluster);
  methods["run_experiment"] = MethodOf(RunOnUserCluster);
}

}  // namespace kp::python
