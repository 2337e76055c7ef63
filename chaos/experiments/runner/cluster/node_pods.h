// The pods of some nodes, as the API server selects them.
#pragma once

#include <string>
#include <vector>

#include "reference/client/kube.h"

namespace kp::chaos {

// Completes with an array that is sorted by namespace and name. `nodes` must not be empty.
void ListPodsOnNodes(client::KubeClient& client, const std::vector<std::string>& nodes, client::ObjectDone done);

}  // namespace kp::chaos
