// Begins and ends faults by their names, on drawn or chosen targets, and counts those that had an effect.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "chaos/faults/active_fault.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/faults/resolved_fault.h"
#include "chaos/faults/store_admin.h"
#include "reference/base/completion.h"

namespace kp::chaos {

class Injector {
 public:
  // The faults were checked with CheckFaults.
  Injector(fixtures::Cluster& cluster, uint64_t seed);
  ~Injector();  // heals
  Injector(const Injector&) = delete;
  Injector& operator=(const Injector&) = delete;

  // "store-1", as the members say; "" when none leads.
  void FindLeader(Completion<std::string> done);
  // Draws the targets, and does it. An error when it came to nothing: no leader to kill, a store that refused.
  void Begin(const FaultSpec& fault, Completion<Result<ResolvedFault>> done);
  // The same without a draw.
  void Begin(const ResolvedFault& fault, Completion<Result<ResolvedFault>> done);
  // Ends the last one of this kind. False when it had no effect.
  bool End(FaultKind kind);
  // Ends all there is.
  void HealAll();

  // By name.
  const std::map<std::string, Tally>& tallies() const { return tallies_; }

 private:
  std::vector<std::string> ProcessesFor(FaultKind kind);
  bool StallDisks(const ResolvedFault& fault, Duration time);
  void CutAfterWrite(const ResolvedFault& fault, uint64_t stalled_before, Time deadline,
                     const Completion<Result<ResolvedFault>>& done);
  void BeginNow(const ResolvedFault& fault, const Completion<Result<ResolvedFault>>& done);
  void Administer(const ResolvedFault& fault, Completion<Status> done);
  void RestartNext(std::vector<std::string> left, Completion<Status> done);

  fixtures::Cluster& cluster_;
  fixtures::FaultPort* port_;  // null where only the store's own API is there
  StoreAdmin admin_;
  Random random_;
  // By name, and so are ended: the order is a part of what a seed gives.
  std::map<std::string, ActiveFault> active_;
  std::map<std::string, Tally> tallies_;
  runtime::Timer step_;
  Alive alive_;
};

}  // namespace kp::chaos
