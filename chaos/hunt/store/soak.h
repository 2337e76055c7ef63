// The engine of `kubeproof hunt store --soak`. It kills and pauses members of the bundled store and cuts their power,
// while clients write and watch. After each fault, every acknowledged write must be there, and every watcher must have
// seen each write once and in order. Only the history of one cycle is kept, so a run can go on for days.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/hunt/search/campaign.h"
#include "fixtures/injection/faults/fault.h"

namespace kp::chaos {

struct SoakOptions {
  int cycles = 20;
  int members = 3;
  int writers = 8;
  int watchers = 3;
  uint64_t seed = 1;
  // Each cycle injects one of these.
  std::vector<fixtures::FaultKind> faults = {fixtures::FaultKind::kKill, fixtures::FaultKind::kPause,
                                             fixtures::FaultKind::kPowerCut};
  std::string mutant = {};
  std::string replay_command = {};  // for a finding
};

struct SoakObserver {
  std::function<void(const std::string& line)> on_fault;
  // Receives the summary of a run that has found nothing.
  std::function<void(const std::string& line)> on_result;
};

// Adds its coverage, its evidence and its first finding to `campaign`. The data and the logs of the members are kept
// after a finding or an error, which names their directory. Returns kUnavailable if the store cannot be started.
Status RunSoak(const SoakOptions& options, const SoakObserver& observer, search::Campaign& campaign);

}  // namespace kp::chaos
