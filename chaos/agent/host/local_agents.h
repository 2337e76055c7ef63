// Agents for the nodes of a bundled cluster with real containers.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "fixtures/backends/processes/process_child.h"

namespace kp::fixtures {
class ProcessCluster;
}  // namespace kp::fixtures

namespace kp::chaos {

using LocalAgents = std::vector<std::unique_ptr<fixtures::ChildProcess>>;

// An error says what this machine lacks.
Status CanRunAgents();
// One for each node. They have all reported when this returns.
Result<LocalAgents> StartAgents(fixtures::ProcessCluster& cluster, const std::function<bool()>& is_stopped = nullptr);

}  // namespace kp::chaos
