#include "chaos/experiments/host/run_cleanup.h"

#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "fixtures/backends/cluster/run_lease.h"

namespace kp::chaos {
namespace {

void CleanUpRun(fixtures::Cluster& cluster, const OpenRun& run, fixtures::RunState state,
                const CleanupOptions& options) {
  if (state == fixtures::RunState::kInProgress) return options.on_run(run, RunCleanup::kInProgress);
  if (state == fixtures::RunState::kUnknown) {
    const auto open = OpenRuns(cluster, run.ns, run.number);
    if (!open.ok()) return options.on_run(run, open.status());
    if (open->empty()) return;  // it has ended by itself during the wait
    if (options.run_id.empty()) return options.on_run(run, RunCleanup::kWithoutLease);
  }
  if (const Status undone = Undo(cluster, run); !undone.ok())
    return options.on_run(run, Status(undone.code(), run.experiment.name + ": " + undone.message()));
  const Status recorded = RecordOutcome(cluster, run.number, "interrupted", run.ns);
  if (!recorded.ok()) options.on_warning("the history cannot be updated: " + recorded.message());
  options.on_run(run, RunCleanup::kUndone);
}

}  // namespace

Result<std::vector<OpenRun>> FindOpenRuns(fixtures::Cluster& cluster, const Ground& ground, const std::string& id) {
  auto runs = OpenRuns(cluster, ground.ns, id);
  if (runs.status().code() == Code::kPermissionDenied) return OpenRuns(cluster, NamespaceOf(ground), id);
  if (runs.ok() && !ground.ns.empty() && id.empty())
    std::erase_if(*runs, [&](const OpenRun& run) { return run.ns != ground.ns && run.experiment.ns != ground.ns; });
  return runs;
}

bool IsTrusted(const OpenRun& run, const Ground& ground) {
  return run.ns == "default" || run.ns == NamespaceOf(ground);
}

Status CleanUpRuns(fixtures::Cluster& cluster, const Ground& ground, const CleanupOptions& options) {
  const auto runs = FindOpenRuns(cluster, ground, options.run_id);
  if (!runs.ok()) return runs.status();
  std::vector<OpenRun> trusted;
  std::vector<client::ObjectRef> leases;
  for (const OpenRun& run : *runs) {
    if (!IsTrusted(run, ground)) {
      options.on_run(run, RunCleanup::kNotTrusted);
      continue;
    }
    trusted.push_back(run);
    leases.push_back(LeaseOf(run.number, run.ns));
  }
  const auto states = options.has_ended ? std::vector(leases.size(), fixtures::RunState::kEnded)
                                        : fixtures::AwaitRunStates(cluster, leases, [] { return false; });
  if (!states.ok()) return states.status();
  for (size_t i = 0; i < trusted.size(); ++i) CleanUpRun(cluster, trusted[i], (*states)[i], options);
  return Status::Ok();
}

Result<bool> StopRun(fixtures::Cluster& cluster, const OpenRun& run) {
  if (Status asked = AskToStop(cluster, run, UserAndMachine()); !asked.ok()) return asked;
  return PollCluster(cluster, 1min, [&] {
    const auto runs = OpenRuns(cluster, run.ns, run.number);
    return runs.ok() && runs->empty();
  });
}

}  // namespace kp::chaos
