#include "chaos/experiments/runner/held_fault.h"

#include <utility>

#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/plan/fault_support.h"

namespace kp::chaos {

Result<Experiment> ParseHeldFault(const api::Value& source, fixtures::Backend backend) {
  Result<Experiment> experiment = Experiment::FromValue(source);
  if (!experiment.ok()) return experiment;
  if (experiment->faults.size() != 1) return Status(Code::kInvalidArgument, "expected one fault");
  if (backend == fixtures::Backend::kProcess) experiment->UseAgentsForKubeletLinks();
  return experiment;
}

Status CheckHeldFault(const Experiment& experiment, fixtures::Cluster& cluster) {
  const PlannedBreak& plan = experiment.faults.front();
  if (plan.trigger) return {Code::kInvalidArgument, "`when` is for experiments; a test waits for the event itself"};
  if (plan.process && IsComponentBreak(*plan.process, cluster.backend())) {
    return {Code::kUnimplemented, plan.ToString() + " needs the simulator, or `kubeproof chaos run --backend process`"};
  }
  const Status all_used = CheckIdleFields(experiment.idle_fields, fixtures::Backend::kRemote);  // no field is ignored
  return all_used.ok() ? CheckExperiment(experiment, cluster) : all_used;
}

HeldFault::HeldFault(fixtures::Cluster& cluster, BrokenApi& api, PlannedBreak plan, const Safety& safety, uint64_t seed)
    : plan_(std::move(plan)),
      radius_(safety.On(cluster.backend())),
      course_({cluster, radius_, "", &api}, plan_, Random(seed), [](const std::string&, bool) {}) {}

void HeldFault::End() {
  has_expired_ = plan_.has_duration() && course_.over();
  if (plan_.has_duration() || !course_.span()) course_.Stop();
}

bool HeldFault::had_effect() const {
  const bool stops = plan_.process && plan_.info().Has(fixtures::kEnds);
  return course_.span() && (stops || course_.had_effect().value_or(true));
}

std::string HeldFault::problem() const {
  return has_expired_ ? "it reached its time limit while it was held" : course_.problem();
}

}  // namespace kp::chaos
