#include "bindings/cli/experiments/combined_report.h"

#include <algorithm>
#include <filesystem>

#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

void AddRun(const reports::RunRecord& run, reports::RunRecord& all) {
  if (all.results.empty()) {
    all = run;
    return;
  }
  all.duration += run.duration;
  all.results.insert(all.results.end(), run.results.begin(), run.results.end());
  for (const reports::BehaviourNote& note : run.behaviours) {
    if (std::ranges::count(all.behaviours, note.id, &reports::BehaviourNote::id) == 0) all.behaviours.push_back(note);
  }
}

}  // namespace

std::string CombinedReport::Begin() {
  if (!Combines()) return directory_;
  ++begun_;
  std::error_code ignored;
  std::filesystem::remove(Subdirectory() + "/results.json", ignored);  // an earlier run's must not count
  return Subdirectory();
}

Status CombinedReport::End(const std::string& name) {
  if (!Combines()) return {};
  const Result<reports::RunRecord> run = ReadRun(Subdirectory());
  if (run.ok()) AddRun(*run, all_);
  if (aborted_.empty()) aborted_ = run.ok() ? run->aborted : "the experiment " + name + " ended without a result";
  all_.aborted =
      aborted_.empty() && begun_ < experiments_ ? "the experiments after " + name + " have not run" : aborted_;
  const Result<std::string> made = MakeRunFolder(directory_, all_.started);
  return made.ok() ? WriteRun(*made, all_) : made.status();
}

}  // namespace kp::cli
