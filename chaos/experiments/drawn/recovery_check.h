// The check that a user's cluster is healthy, before a drawn fault and after it.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/drawn/fault_menu.h"

namespace kp::chaos {

// A status that was written before the fault may still be shown afterwards, so these must have changed.
struct Aftermath {
  std::string node = {};           // of the victim
  std::string killed_pod = {};     // "" if the fault has killed none
  api::Value old_containers = {};  // its containerStatuses before the fault
};

// Returns the first thing that is wrong right now, or "". The pods of the control plane must be ready, and so must the
// node of `aftermath` unless it has been deleted.
std::string FindTrouble(fixtures::Cluster& cluster, const FaultMenu& menu, const Aftermath& aftermath = {});

// Waits until nothing has been wrong for some seconds, and until the leaders and the node's kubelet have renewed their
// Leases. Returns "", or what is still wrong after `budget`.
std::string AwaitRecovery(fixtures::Cluster& cluster, const FaultMenu& menu, const Aftermath& aftermath,
                          Duration budget);

}  // namespace kp::chaos
