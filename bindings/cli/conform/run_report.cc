#include "bindings/cli/conform/run_report.h"

#include <set>
#include <string_view>

#include "fixtures/user/files/whole_file.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

constexpr const char* kReportFiles[] = {"results.json", "junit.xml", "summary.md", "report.html"};

std::filesystem::path LatestLink() { return std::filesystem::path("runs") / kLatest; }

}  // namespace

Status RunReport::Open(const std::string& out, WallTime started) {
  std::error_code ignored;
  is_latest_ = out.empty();
  is_new_ = is_latest_ || !std::filesystem::exists(out, ignored);
  previous_latest_ = std::filesystem::read_symlink(LatestLink(), ignored);
  Result<std::string> made = MakeRunFolder(out, started);
  if (!made.ok()) return made.status();
  directory_ = std::move(*made);
  for (const char* name : kReportFiles) {
    const std::string path = directory_ + "/" + name;
    if (Status kept = SetAsideUsersFile(path); !kept.ok()) return kept;
    if (!std::filesystem::is_regular_file(path, ignored)) continue;
    if (Result<std::string> text = ReadFile(path); text.ok()) {
      earlier_[path] = {std::move(*text), std::filesystem::last_write_time(path, ignored)};
    }
  }
  return Status::Ok();
}

// Errors of removals are ignored: whatever stays behind says that the run did not finish.
Status RunReport::Discard() const {
  std::error_code ignored;
  for (const char* name : kReportFiles) {
    const std::string path = directory_ + "/" + name;
    if (!earlier_.contains(path)) (void)RemoveReportFile(path);
  }
  for (const auto& [path, file] : earlier_) {
    if (Status restored = WriteFile(path, file.text); !restored.ok()) return restored;
    std::filesystem::last_write_time(path, file.modified, ignored);
  }
  if (is_new_) std::filesystem::remove(directory_, ignored);
  // Another run may have started meanwhile.
  if (!is_latest_ ||
      std::filesystem::read_symlink(LatestLink(), ignored) != std::filesystem::path(directory_).filename()) {
    return Status::Ok();
  }
  std::filesystem::remove(LatestLink(), ignored);
  if (previous_latest_.empty()) {
    std::filesystem::remove(LatestLink().parent_path(), ignored);  // only if it is empty
  } else {
    std::filesystem::create_directory_symlink(previous_latest_, LatestLink(), ignored);
  }
  return Status::Ok();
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
      result.statements.clear();
    }
  }
  std::erase_if(copy.behaviours, [&](const reports::BehaviourNote& note) { return !failed.contains(note.id); });
  return copy;
}

}  // namespace kp::cli
