// The choice between a backend's own mechanisms and agents, for each fault of an experiment.
#include <algorithm>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

bool ContainsAny(const std::string& text, std::initializer_list<const char*> words) {
  return std::ranges::any_of(words, [&](const char* word) { return text.find(word) != std::string::npos; });
}

}  // namespace

bool Experiment::DisruptsApiServer() const {
  return std::ranges::any_of(faults, [](const PlannedBreak& fault) {
    // Targets such as `leader` and `halves` mean the store.
    if (fault.process)
      return !ContainsAny(fault.process->target, {"kubelet", "scheduler", "controller-manager", "dns"});
    return fault.node && fault.node->ns == "kube-system" &&
           ContainsAny(fault.node->selector + Join(fault.node->names, ","),
                       {"kube-apiserver", "etcd", "tier=control-plane"});
  });
}

bool Experiment::NeedsAgents(fixtures::Backend backend) const {
  return std::ranges::any_of(
      faults, [backend](const PlannedBreak& fault) { return fault.node && !WithoutAgents(*fault.node, backend); });
}

void Experiment::UseAgents() {
  for (PlannedBreak& fault : faults) {
    if (!fault.process) continue;
    fault.node = OnRealNodes(*fault.process);
    if (!fault.node) continue;
    if (fault.replicas) fault.node->share = *fault.replicas;
    // A reset of a process is over at once, but every order has a duration.
    const bool is_static = fault.node->of_control_plane && fault.process->target != "dns";
    if (fault.process->kind == FaultKind::kReset && is_static) fault.lasts = {1s, 1s};
    fault.process.reset();
  }
  // While the API is unavailable, the orders of the other faults cannot be renewed either.
  for (PlannedBreak& fault : faults) {
    if (fault.node) fault.node->fault.unattended = DisruptsApiServer();
  }
}

void Experiment::UseAgentsForKubeletLinks() {
  using enum FaultKind;
  for (PlannedBreak& fault : faults) {
    if (!fault.process || !fault.process->target.starts_with("kubelet-")) continue;
    const FaultKind kind = fault.process->kind;
    if (kind != kPartition && kind != kLoss && kind != kDelay && kind != kJitter) continue;
    fault.node = OnRealNodes(*fault.process);
    if (fault.node) fault.process.reset();
  }
}

}  // namespace kp::chaos
