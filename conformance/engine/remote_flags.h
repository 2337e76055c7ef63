// The flags by which a printed command reaches a user's cluster in the same way as the run.
#pragma once

#include <string>

#include "conformance/engine/backend_host.h"

namespace kp::cli {

// Returns the flags that select the kubeconfig and its context.
std::string KubeconfigFlags(const ClusterShape& shape);

// Returns those, and all others that change how a test runs there.
std::string RemoteReplayFlags(const ClusterShape& shape);

}  // namespace kp::cli
