// Experiments that run now, or that ran on clusters that others use as well: `kubeproof chaos list`, `clean`, `stop`
// and `history`. The results are exit codes.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/host/run_cleanup.h"

namespace kp::cli {

// Those that have not ended there, perhaps because their process is gone.
int ListOpenRuns(const chaos::Ground& ground);
// Undoes the runs whose Leases expire, and one without a Lease if `options.run_id` names it.
int CleanOpenRuns(const chaos::Ground& ground, chaos::CleanupOptions options);
// Those of these names, or all; without a cluster, those on this machine.
int StopRuns(const chaos::Ground& ground, const std::vector<std::string>& names);
int ShowHistory(const chaos::Ground& ground);

}  // namespace kp::cli
