// The check that the nodes of a fault have live agents which can inject it.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/faults/victims.h"

namespace kp::chaos {

// Returns notes for the plan, or kUnimplemented. Without candidates the nodes are not known yet, and one suitable agent
// is enough. If a Lease looks expired, this waits up to 12 seconds for its renewal.
Result<std::vector<std::string>> CheckAgents(const NodeBreakPlan& plan, const std::vector<Candidate>& candidates,
                                             fixtures::Cluster& cluster);

}  // namespace kp::chaos
