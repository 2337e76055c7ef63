// The engine of `kubeproof hunt operator`.
#pragma once

#include <optional>

#include "chaos/hunt/operators/search/hunt_changes.h"
#include "chaos/hunt/operators/search/hunt_operator.h"

namespace kp::chaos::operators {

// Resolves the hosts that the operator may reach, and starts the relay to them, which has to outlive the hunt. Returns
// null if no host is allowed.
Result<std::unique_ptr<HostRelay>> StartRelay(HuntedOperator& hunted);

// Searches with the upgrade if the operator has an earlier release, else with `changes` if there are any, and else with
// `faults`. Records its trials, findings and limits in `campaign`. Returns kInvalidArgument if the API server rejects
// the installation or all objects, or if the selection matches no change.
Status RunHunt(OperatorHunt hunt, const FaultSelection& faults, const std::optional<ChangeSelection>& changes,
               search::Campaign& campaign, const HuntListener& listener);

}  // namespace kp::chaos::operators
