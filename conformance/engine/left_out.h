// The behaviours that a run on a user's cluster does not check, counted by reason, with the ways to include them.
#pragma once

#include <string>
#include <vector>

#include "conformance/selection.h"
#include "reports/results.h"

namespace kp::conformance {

struct LeftOutOptions {
  Capabilities offers = {};     // of the cluster, with the run's flags
  std::string more_nodes = {};  // the way to more nodes that take test pods
};

// Lines that begin with "left out: ", the most frequent reason first.
std::string LeftOut(const std::vector<reports::TestResult>& settled, const LeftOutOptions& options = {});

}  // namespace kp::conformance
