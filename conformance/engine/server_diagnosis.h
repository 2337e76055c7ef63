// Tells a broken API server from a wrong kubeconfig, after a run has failed to start.
#pragma once

#include <string>

#include "reference/client/kube.h"

namespace kp::conformance {

// Returns a sentence if the server's own answers show that it is broken, and otherwise "". A server that cannot be
// reached, or that refuses the user, may be sound.
std::string DiagnoseApiServer(const client::KubeClientOptions& options);

}  // namespace kp::conformance
