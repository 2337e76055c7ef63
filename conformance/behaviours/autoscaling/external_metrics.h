// The API external.metrics.k8s.io, served by a test for a user's cluster that has no adapter of its own.
#pragma once

#include <string>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// Serves metrics such as "jobs=30" for the test's namespace until the test ends. A cluster has only one such API, so
// tests take turns, and are not applicable where the cluster has its own.
void ServeExternalMetrics(Context& t, const std::vector<std::string>& metrics);

}  // namespace kp::conformance
