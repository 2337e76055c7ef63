// The runs that are open on a user's cluster, and how to end them from another process.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"

namespace kp::chaos {

// Returns the open runs of `ground.ns`, or all that the user can see if that is empty. An `id` selects one run.
Result<std::vector<OpenRun>> FindOpenRuns(fixtures::Cluster& cluster, const Ground& ground, const std::string& id = "");

// Whoever can write a journal decides what its undoing deletes, so the user must have chosen its namespace.
bool IsTrusted(const OpenRun& run, const Ground& ground);

enum class RunCleanup : unsigned char { kUndone, kInProgress, kWithoutLease, kNotTrusted };

struct CleanupOptions {
  std::string run_id = {};  // selects one run, which is undone even if it has no Lease
  bool has_ended = false;   // the caller has seen the end of that run's process, so its Lease need not expire
  std::function<void(const OpenRun&, const Result<RunCleanup>&)> on_run = nullptr;
  std::function<void(const std::string&)> on_warning = nullptr;
};

// Undoes the open runs whose Leases expire, and records them as interrupted. Both callbacks must be set. The result is
// an error if the runs or their Leases cannot be read.
Status CleanUpRuns(fixtures::Cluster& cluster, const Ground& ground, const CleanupOptions& options);

// Asks the run's process to stop, and waits a minute for it to undo everything. Returns false if it has not.
Result<bool> StopRun(fixtures::Cluster& cluster, const OpenRun& run);

}  // namespace kp::chaos
