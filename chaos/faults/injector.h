// The process faults of one run, by name, with a count of those that had an effect.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "chaos/faults/process_fault.h"
#include "chaos/faults/timed_fault.h"

namespace kp::chaos {

// The number of faults of one name that have begun, and of those that were shown to have had an effect.
struct Tally {
  int begun = 0;
  int bit = 0;
};

class Injector {
 public:
  // `seed` decides the targets that are drawn. The destructor calls HealAll.
  Injector(fixtures::Cluster& cluster, uint64_t seed, const FaultWitnesses& witnesses = {});
  ~Injector();
  Injector(const Injector&) = delete;
  Injector& operator=(const Injector&) = delete;

  // See ProcessFaultContext::FindLeader.
  void FindLeader(Completion<std::string> done) { context_->FindLeader(std::move(done)); }

  // Draws the targets of a fault that has passed CheckFaults, and holds the fault until End or HealAll. An earlier
  // fault of its kind ends. `done` receives the targets, or an error if there are none or the cluster has refused.
  void Begin(const FaultSpec& fault, Completion<Result<ResolvedFault>> done);
  // Does the same with these exact targets.
  void Begin(const ResolvedFault& fault, Completion<Result<ResolvedFault>> done);
  // Ends the fault of this kind that Begin has injected. Returns whether it was shown to have had an effect.
  bool End(FaultKind kind);

  // Injects a fault for `duration`, beside any others of its kind, and counts it under `name`. `on_ended` is called
  // when a fault that has begun is undone.
  void Inject(const std::string& name, const ResolvedFault& fault, Duration duration,
              Completion<Result<ResolvedFault>> done, std::function<void()> on_ended);

  // Ends all faults of the cluster's processes, also those of others, and starts the processes that are down. A fault
  // that is still beginning is dropped with its completion.
  void HealAll();

  // A fault's effect is counted when it ends.
  const std::map<std::string, Tally>& tallies() const { return tallies_; }

 private:
  bool HasShownEffect(const TimedFault& fault) const;
  void Run(const std::string& name, std::unique_ptr<ProcessFault> fault, FaultTiming timing,
           Completion<Result<ResolvedFault>> done, std::function<void()> on_ended = nullptr);

  const std::shared_ptr<ProcessFaultContext> context_;
  const FaultWitnesses witnesses_;
  std::multimap<std::string, std::unique_ptr<TimedFault>> faults_;
  std::map<std::string, Tally> tallies_;
};

}  // namespace kp::chaos
