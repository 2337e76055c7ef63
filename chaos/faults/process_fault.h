// The faults of Scope::kProcess: those of the processes that kubeproof has started, with their links and disks.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/faults/active_fault.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/faults/resolved_fault.h"
#include "chaos/faults/store_admin.h"
#include "reference/base/random.h"

namespace kp::chaos {

// The state that the process faults of one run share.
struct ProcessFaultContext {
  ProcessFaultContext(fixtures::Cluster& its_cluster, uint64_t seed)
      : cluster(its_cluster), admin(its_cluster), random(Random(seed).Fork("injector")) {}

  // `done` receives a name such as "store-1", or an empty string if no member of the store knows a leader.
  void FindLeader(Completion<std::string> done);

  fixtures::Cluster& cluster;
  StoreAdmin admin;
  Random random;  // It chooses the targets.
};

class ProcessFault final : public ActiveFault {
 public:
  // Draws its targets when it begins. `spec` must have passed CheckFaults.
  ProcessFault(std::shared_ptr<ProcessFaultContext> context, FaultSpec spec);
  // Hits exactly these targets, as a replay has to.
  ProcessFault(std::shared_ptr<ProcessFaultContext> context, ResolvedFault fault);

  void Begin(Duration duration, Completion<Result<std::string>> done) override;
  void End(std::function<void()> done) override;
  FaultEffect Effect() const override { return effect_; }
  FaultProgress Progress() const override { return {.steps = steps_}; }

  // Returns the targets and parameters. They are complete once the fault has begun.
  const ResolvedFault& resolved() const { return fault_; }

 private:
  const FaultInfo& info() const { return InfoOf(fault_.kind, Scope::kProcess); }
  std::vector<std::string> Candidates() const;
  void Inject(Completion<Status> done);
  Status InjectParts();
  bool StallDisks(Duration time);
  void CutPower(Completion<Status> done);
  void CutAfterWrite(uint64_t stalled_before, Time deadline, const Completion<Status>& done);
  void RestartInTurn(size_t left, const Completion<Status>& done);
  FaultEffect Measure() const;

  const std::shared_ptr<ProcessFaultContext> context_;
  fixtures::FaultPort* const port_;  // It is null if only the store's API can be reached.
  std::optional<FaultSpec> spec_;
  ResolvedFault fault_;
  size_t steps_ = 1;
  uint64_t effects_before_ = 0;
  FaultEffect effect_;
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace kp::chaos
