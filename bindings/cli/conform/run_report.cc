#include "bindings/cli/conform/run_report.h"

#include <set>
#include <string_view>

#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

std::filesystem::path LatestLink() { return std::filesystem::path("runs") / kLatest; }

}  // namespace

Status RunReport::Open(const std::string& out, WallTime started) {
  std::error_code ignored;
  is_latest_ = out.empty();
  is_new_ = is_latest_ || !std::filesystem::exists(out, ignored);
  has_replaced_ = !is_new_ && std::filesystem::exists(out + "/results.json", ignored);
  previous_latest_ = std::filesystem::read_symlink(LatestLink(), ignored);
  Result<std::string> made = MakeRunFolder(out, started);
  if (made.ok()) directory_ = std::move(*made);
  return made.status();
}

// Errors are ignored: whatever stays behind says that the run did not finish.
void RunReport::Discard() const {
  for (const char* name : {"results.json", "junit.xml", "summary.md", "report.html"}) {
    (void)RemoveReportFile(directory_ + "/" + name);
  }
  std::error_code ignored;
  if (is_new_) std::filesystem::remove(directory_, ignored);
  // Another run may have started meanwhile.
  if (!is_latest_ ||
      std::filesystem::read_symlink(LatestLink(), ignored) != std::filesystem::path(directory_).filename()) {
    return;
  }
  std::filesystem::remove(LatestLink(), ignored);
  if (previous_latest_.empty()) {
    std::filesystem::remove(LatestLink().parent_path(), ignored);  // only if it is empty
  } else {
    std::filesystem::create_directory_symlink(previous_latest_, LatestLink(), ignored);
  }
}

reports::RunRecord Abridged(const reports::RunRecord& run) {
  reports::RunRecord copy = run;
  std::set<std::string_view> failed;
  for (reports::TestResult& result : copy.results) {
    if (result.outcome == reports::Outcome::kFail || result.outcome == reports::Outcome::kInconclusive) {
      failed.insert(result.id);
    } else if (result.outcome == reports::Outcome::kPass) {
      result.steps.clear();
      result.timeline.clear();
    }
  }
  std::erase_if(copy.behaviours, [&](const reports::BehaviourNote& note) { return !failed.contains(note.id); });
  return copy;
}

}  // namespace kp::cli
