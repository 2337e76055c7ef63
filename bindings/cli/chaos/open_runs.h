// Experiments that run now, or that ran on clusters that others use as well: `kubeproof chaos list`, `clean`, `stop`
// and `history`. The results are exit codes.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::cli {

// Those that have not ended there, perhaps because their process is gone.
int ListOpenRuns(const Ground& ground);
struct CleanOptions {
  std::string run_id;      // "": all
  bool has_ended = false;  // the caller has seen the end of that run's process, so its Lease need not expire
};
// Undoes the runs whose Leases expire, and one without a Lease if `run_id` names it.
int CleanOpenRuns(const Ground& ground, const CleanOptions& options);
// Those of these names, or all; without a cluster, those on this machine.
int StopRuns(const Ground& ground, const std::vector<std::string>& names);
int ShowHistory(const Ground& ground);

}  // namespace kp::cli
