#include "bindings/cli/chaos/open_runs.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/experiment_history.h"

namespace kp::cli {
namespace {

int NoCluster(const Status& status) { return Complain("chaos", status.message(), kEnvironment); }

void PrintRun(const chaos::OpenRun& run, const chaos::Ground& ground, const std::string& remark) {
  std::printf("%s, begun %s%s%s\n", run.experiment.name.c_str(), run.started.c_str(),
              chaos::IsTrusted(run, ground) ? "" : (" in " + run.ns).c_str(),
              remark.empty() ? "" : (": " + remark).c_str());
}

std::string RemarkOn(const chaos::OpenRun& run, chaos::RunCleanup cleanup) {
  using enum chaos::RunCleanup;
  if (cleanup == kUndone) return "undone";
  if (cleanup == kNotTrusted) return "not undone without -n " + run.ns;
  if (cleanup == kInProgress) return "not undone, because it is in progress; `kubeproof chaos stop` ends it";
  return "not undone, because it has no Lease that you can read and patch; if it has ended, add --run-id=" + run.number;
}

int StopOnMachine(const std::vector<std::string>& names) {
  const auto stopped = chaos::StopLocalRuns(names);
  if (!stopped.ok()) return Complain("chaos", stopped.status().message(), kEnvironment);
  if (stopped->empty()) return Complain("chaos", "no such experiment is running on this machine", kFailures);
  for (const std::string& name : *stopped) std::printf("stopping %s\n", name.c_str());
  return kPass;
}

}  // namespace

int ListOpenRuns(const chaos::Ground& ground) {
  const auto made = chaos::ReachCluster(ground);
  const auto runs = made.ok() ? chaos::FindOpenRuns(*made->cluster, ground) : made.status();
  if (!runs.ok()) return NoCluster(runs.status());
  for (const chaos::OpenRun& run : *runs) PrintRun(run, ground, "");
  return kPass;
}

int CleanOpenRuns(const chaos::Ground& ground, chaos::CleanupOptions options) {
  const auto made = chaos::ReachCluster(ground);
  if (!made.ok()) return NoCluster(made.status());
  int code = kPass;
  options.on_run = [&](const chaos::OpenRun& run, const Result<chaos::RunCleanup>& cleanup) {
    if (!cleanup.ok()) return void(code = NoCluster(cleanup.status()));
    PrintRun(run, ground, RemarkOn(run, *cleanup));
    if (*cleanup == chaos::RunCleanup::kWithoutLease ||
        (*cleanup == chaos::RunCleanup::kInProgress && !options.run_id.empty()))
      code = kEnvironment;
  };
  options.on_warning = [](const std::string& warning) { std::fprintf(stderr, "%s\n", warning.c_str()); };
  const Status read = chaos::CleanUpRuns(*made->cluster, ground, options);
  return read.ok() ? code : NoCluster(read);
}

int StopRuns(const chaos::Ground& ground, const std::vector<std::string>& names) {
  if (!ground.foreign()) return StopOnMachine(names);
  const auto made = chaos::ReachCluster(ground);
  if (!made.ok()) return NoCluster(made.status());
  const auto runs = chaos::FindOpenRuns(*made->cluster, ground);
  if (!runs.ok()) return NoCluster(runs.status());
  int stopped = 0;
  for (const chaos::OpenRun& run : *runs) {
    const std::string& name = run.experiment.name;
    if (!names.empty() && std::ranges::find(names, name) == names.end()) continue;
    const Result<bool> has_stopped = chaos::StopRun(*made->cluster, run);
    if (!has_stopped.ok()) return NoCluster(has_stopped.status());
    if (!*has_stopped) {
      return Complain("chaos",
                      name + " did not stop; its process may be gone. Revert its faults with `kubeproof chaos clean`",
                      kEnvironment);
    }
    std::printf("%s has ended\n", name.c_str());
    ++stopped;
  }
  return stopped > 0 ? kPass : Complain("chaos", "no such experiment is running on this cluster", kFailures);
}

int ShowHistory(const chaos::Ground& ground) {
  const auto made = chaos::ReachCluster(ground);
  if (!made.ok()) return NoCluster(made.status());
  const std::string ns = chaos::NamespaceOf(ground);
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
