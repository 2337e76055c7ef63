// The permissions of the kubeconfig's user, as the API server reports them. This works with every authorizer.
#pragma once

#include <string>

#include "conformance/engine/permission.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

// Those of `wanted` that the server denies. `ns` stands in for the namespaces of tests. A review without an answer
// denies nothing.
Permissions DeniedPermissions(fixtures::Cluster& cluster, const Permissions& wanted, const std::string& ns);

// Whether the user has every verb on every resource and path.
bool IsAdministrator(fixtures::Cluster& cluster);

}  // namespace kp::conformance
