// Behaviours while an experiment breaks the cluster.
#include "chaos/experiments/host/experiment_file.h"
#include "chaos/experiments/runner/experiment_rounds.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "conformance/engine/backend_host.h"

namespace kp::conformance {

using reports::Outcome;

Status ReadExperimentOf(const ClusterShape& shape, std::optional<chaos::Experiment>& experiment) {
  if (shape.experiment.empty()) return Status::Ok();
  auto read = chaos::ReadExperiment(shape.experiment);
  if (!read.ok()) return read.status();
  experiment = *std::move(read);
  return Status::Ok();
}

reports::TestResult RunUnderExperiment(const chaos::Experiment& experiment, fixtures::Cluster& cluster,
                                       chaos::BrokenApi* api, const Job& job) {
  if (const Status able = chaos::CheckExperiment(experiment, cluster); !able.ok()) {
    reports::TestResult result = ResultOf(job);
    result.outcome = Outcome::kNotApplicable;
    result.message = able.message();
    return result;
  }
  chaos::ExperimentRounds rounds(cluster, experiment, api, StableHash(job.behaviour.name(), job.seed) ^ job.salt);
  Disturbance disturbance;
  disturbance.gate.settle = [&] { return rounds.Settle(); };
  disturbance.gate.spare = [](std::string_view) {};
  disturbance.gate.overlapped = [&](Time since) { return rounds.Overlapped(since); };
  disturbance.gate.resume = [&] { rounds.Start(); };
  disturbance.begins_after_setup = true;
  disturbance.begin = [&] { rounds.Start(); };
  disturbance.end = [&] { return rounds.Settle(); };
  disturbance.log = [&] { return rounds.log(); };
  reports::TestResult result = RunJob(job, cluster, disturbance);
  if (result.outcome == Outcome::kPass && rounds.effects() == 0) {
    result.outcome = Outcome::kInconclusive;
    result.message = "no fault had an effect during the test";
  }
  return result;
}

}  // namespace kp::conformance
