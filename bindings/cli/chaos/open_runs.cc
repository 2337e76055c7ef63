#include "bindings/cli/chaos/open_runs.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "fixtures/backends/cluster/run_lease.h"

namespace kp::cli {
namespace {

constexpr Duration kToStop = 60s;
constexpr Duration kBetweenLooks = 200ms;

int NoCluster(const Status& status) { return Complain("chaos", status.message(), kEnvironment); }

// The runs of --namespace. Without that flag, all that the user can see.
Result<std::vector<chaos::OpenRun>> SelectRuns(fixtures::Cluster& cluster, const Ground& ground,
                                               const std::string& id) {
  auto runs = chaos::OpenRuns(cluster, ground.ns, id);
  if (runs.status().code() == Code::kPermissionDenied) return chaos::OpenRuns(cluster, NamespaceOf(ground), id);
  if (runs.ok() && !ground.ns.empty() && id.empty()) {
    std::erase_if(*runs,
                  [&](const chaos::OpenRun& run) { return run.ns != ground.ns && run.experiment.ns != ground.ns; });
  }
  return runs;
}

// Whoever can write a journal decides what its undoing deletes, so the user must have chosen its namespace.
bool IsTrusted(const chaos::OpenRun& run, const Ground& ground) {
  return run.ns == "default" || run.ns == NamespaceOf(ground);
}

void PrintRun(const chaos::OpenRun& run, const Ground& ground, const std::string& remark) {
  std::printf("%s, begun %s%s%s\n", run.experiment.name.c_str(), run.started.c_str(),
              IsTrusted(run, ground) ? "" : (" in " + run.ns).c_str(), remark.empty() ? "" : (": " + remark).c_str());
}

Status UndoAndRecord(fixtures::Cluster& cluster, const chaos::OpenRun& run) {
  const Status undone = chaos::Undo(cluster, run);
  if (!undone.ok()) return {undone.code(), run.experiment.name + ": " + undone.message()};
  const Status recorded = chaos::RecordOutcome(cluster, run.number, "interrupted", run.ns);
  if (!recorded.ok()) std::fprintf(stderr, "the history cannot be updated: %s\n", recorded.message().c_str());
  return Status::Ok();
}

// Returns the exit code.
int CleanRun(fixtures::Cluster& cluster, const chaos::OpenRun& run, fixtures::RunState state, const Ground& ground,
             bool is_named) {
  if (state == fixtures::RunState::kInProgress) {
    PrintRun(run, ground, "not undone, because it is in progress; `kubeproof chaos stop` ends it");
    return is_named ? kEnvironment : kPass;
  }
  if (state == fixtures::RunState::kUnknown) {
    // It may have ended by itself during the wait.
    const auto open = chaos::OpenRuns(cluster, run.ns, run.number);
    if (!open.ok() || open->empty()) return open.ok() ? kPass : NoCluster(open.status());
    if (!is_named) {
      PrintRun(run, ground,
               "not undone, because it has no Lease that you can read and patch; if it has ended, add --run-id=" +
                   run.number);
      return kEnvironment;
    }
  }
  if (Status undone = UndoAndRecord(cluster, run); !undone.ok()) return NoCluster(undone);
  PrintRun(run, ground, "undone");
  return kPass;
}

// Until the run's process has undone everything; false if it does not.
bool AwaitStop(fixtures::Cluster& cluster, const chaos::OpenRun& run) {
  const Time deadline = cluster.env().Now() + kToStop;
  while (cluster.env().Now() < deadline) {
    const auto runs = chaos::OpenRuns(cluster, run.ns, run.number);
    if (runs.ok() && runs->empty()) return true;
    cluster.Pump([] { return false; }, kBetweenLooks);
  }
  return false;
}

int StopOnMachine(const std::vector<std::string>& names) {
  const auto stopped = StopLocalRuns(names);
  if (!stopped.ok()) return Complain("chaos", stopped.status().message(), kEnvironment);
  if (stopped->empty()) return Complain("chaos", "no such experiment is running on this machine", kFailures);
  for (const std::string& name : *stopped) std::printf("stopping %s\n", name.c_str());
  return kPass;
}

}  // namespace

int ListOpenRuns(const Ground& ground) {
  const auto made = ReachCluster(ground);
  const auto runs = made.ok() ? SelectRuns(*made->cluster, ground, "") : made.status();
  if (!runs.ok()) return NoCluster(runs.status());
  for (const chaos::OpenRun& run : *runs) PrintRun(run, ground, "");
  return kPass;
}

int CleanOpenRuns(const Ground& ground, const CleanOptions& options) {
  const auto made = ReachCluster(ground);
  auto runs = made.ok() ? SelectRuns(*made->cluster, ground, options.run_id) : made.status();
  if (!runs.ok()) return NoCluster(runs.status());
  std::vector<chaos::OpenRun> trusted;
  std::vector<client::ObjectRef> leases;
  for (const chaos::OpenRun& run : *runs) {
    if (!IsTrusted(run, ground)) {
      PrintRun(run, ground, "not undone without -n " + run.ns);
      continue;
    }
    trusted.push_back(run);
    leases.push_back(chaos::LeaseOf(run.number, run.ns));
  }
  const auto states = options.has_ended ? std::vector(leases.size(), fixtures::RunState::kEnded)
                                        : fixtures::AwaitRunStates(*made->cluster, leases, [] { return false; });
  if (!states.ok()) return NoCluster(states.status());
  int code = kPass;
  for (size_t i = 0; i < trusted.size(); ++i)
    code = std::max(code, CleanRun(*made->cluster, trusted[i], (*states)[i], ground, !options.run_id.empty()));
  return code;
}

int StopRuns(const Ground& ground, const std::vector<std::string>& names) {
  if (!ground.foreign()) return StopOnMachine(names);
  const auto made = ReachCluster(ground);
  if (!made.ok()) return NoCluster(made.status());
  const auto runs = SelectRuns(*made->cluster, ground, "");
  if (!runs.ok()) return NoCluster(runs.status());
  int stopped = 0;
  for (const chaos::OpenRun& run : *runs) {
    const std::string& name = run.experiment.name;
    if (!names.empty() && std::ranges::find(names, name) == names.end()) continue;
    if (Status asked = chaos::AskToStop(*made->cluster, run, UserAndMachine()); !asked.ok()) {
      return NoCluster(asked);
    }
    if (!AwaitStop(*made->cluster, run)) {
      return Complain("chaos",
                      name + " did not stop; its process may be gone. Revert its faults with `kubeproof chaos clean`",
                      kEnvironment);
    }
    std::printf("%s has ended\n", name.c_str());
    ++stopped;
  }
  return stopped > 0 ? kPass : Complain("chaos", "no such experiment is running on this cluster", kFailures);
}

int ShowHistory(const Ground& ground) {
  const auto made = ReachCluster(ground);
  if (!made.ok()) return NoCluster(made.status());
  const std::string ns = NamespaceOf(ground);
  const auto own = chaos::ReadHistory(*made->cluster, ns);
  const auto shared = ns == "default" ? own : chaos::ReadHistory(*made->cluster, "default");
  if (!own.ok() && !shared.ok()) return NoCluster(own.status());
  std::vector<chaos::HistoryEntry> entries;
  if (own.ok()) entries = *own;
  if (shared.ok() && ns != "default") entries.insert(entries.end(), shared->begin(), shared->end());
  std::ranges::stable_sort(entries, {}, &chaos::HistoryEntry::started);
  for (const chaos::HistoryEntry& entry : entries) {
    std::printf("%s  %s  %s  %s\n", entry.started.c_str(), entry.experiment.c_str(),
                entry.outcome.empty() ? "not ended" : entry.outcome.c_str(), entry.by.c_str());
  }
  return kPass;
}

}  // namespace kp::cli
