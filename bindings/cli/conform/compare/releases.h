// The clusters that `conform compare --kubernetes` starts.
#pragma once

#include <memory>
#include <vector>

#include "bindings/cli/conform/compare/options.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::cli {

// Starts the release of --kubernetes, and that of --with unless it names a file. Their kubeconfigs are entered in
// `options.started`. Without --kubernetes, and in a dry run, it starts nothing.
Result<std::vector<std::unique_ptr<fixtures::Cluster>>> StartReleases(CompareOptions& options);

}  // namespace kp::cli
