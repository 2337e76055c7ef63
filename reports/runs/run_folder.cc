#include "reports/runs/run_folder.h"

#include <algorithm>
#include <filesystem>

#include "fixtures/host/files/whole_file.h"
#include "reports/render.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/own_directory.h"
#include "reports/runs/report_file.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

const fs::path kRuns = "runs";

Status CannotWrite(const fs::path& path, const std::error_code& error) {
  return Status(Code::kPermissionDenied, "cannot write " + fs::absolute(path).string() + ": " + error.message());
}

// "20250101T120000": sorts by time, and no shell minds it.
std::string FolderName(WallTime started) {
  std::string name = FormatRfc3339(started);
  std::erase_if(name, [](char c) { return c == '-' || c == ':' || c == 'Z'; });
  return name;
}

void PointTo(const fs::path& folder, std::string_view latest) {
  std::error_code ignored;  // a convenience: without symlinks there is still the folder
  if (fs::is_symlink(kRuns / latest, ignored)) fs::remove(kRuns / latest, ignored);
  fs::create_directory_symlink(folder.filename(), kRuns / latest, ignored);
}

}  // namespace

Result<std::string> MakeRunFolder(const std::string& wanted, WallTime started, std::string_view latest) {
  std::error_code error;
  if (!wanted.empty()) {
    fs::create_directories(wanted, error);
    if (error) return CannotWrite(wanted, error);
    if (Status kept = SetAsideOtherRun(wanted); !kept.ok()) return kept;
    return wanted;
  }
  if (std::string own = OwnDirectory(); !own.empty()) return own;
  fs::create_directories(kRuns, error);
  if (error) return CannotWrite(kRuns, error);
  const fs::path base = kRuns / FolderName(started);
  fs::path folder = base;
  // Two runs may start in one second.
  for (int i = 2; !fs::create_directory(folder, error); ++i) {
    if (error) return CannotWrite(folder, error);
    folder = base.string() + "-" + std::to_string(i);
  }
  if (!latest.empty()) PointTo(folder, latest);
  return folder.string();
}

Status WriteRun(const std::string& folder, const RunRecord& run, const OwnFiles& own) {
  std::vector<std::pair<const char*, std::string>> files = {
      {"results.json", RenderJson(run, own.fields)},
      {"junit.xml", RenderJunit(run)},
      {"summary.md", own.summary.empty() ? RenderSummary(run) : own.summary}};
  if (!own.has_page) files.emplace_back("report.html", RenderHtml(run, own.fields));
  for (const auto& [name, text] : files) {
    if (Status status = WriteReportFile(folder + "/" + name, text); !status.ok()) return status;
  }
  for (const TestResult& result : run.results) {
    if (result.exploration.counterexample.empty()) continue;
    const std::string text = std::string(kReportComment) + "# replay: " + result.recipe + "\n";
    const std::string path = folder + "/" + CounterexampleName(result);
    if (Status status = WriteReportFile(path, text + result.exploration.counterexample); !status.ok()) return status;
  }
  return Status::Ok();
}

std::string CounterexampleName(const TestResult& result) {
  std::string name = "counterexample-" + result.id + "-" + result.backend + "-" + std::to_string(result.seed);
  std::ranges::replace(name, '/', '-');
  return name + ".yaml";
}

Status WriteRecordedRun(const std::string& folder, const history::Recording& recording,
                        const std::vector<Judgement>& judgements) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) return CannotWrite(folder, error);
  if (Status kept = SetAsideOtherRun(folder); !kept.ok()) return kept;
  for (const auto& [name, text] : RunFiles(recording, judgements)) {
    if (Status status = WriteReportFile(folder + "/" + name, text); !status.ok()) return status;
  }
  return Status::Ok();
}

Result<RunRecord> ReadRun(const std::string& path) {
  const std::string file = fs::is_directory(path) ? path + "/results.json" : path;
  const Result<std::string> text = fixtures::ReadText(file);
  if (!text.ok()) return text.error();
  Result<RunRecord> run = ParseJson(*text);
  if (!run.ok()) return Status(run.error().code(), file + ": " + run.error().message());
  return run;
}

std::optional<RunRecord> ReadLatestRun(std::string_view latest) {
  Result<RunRecord> run = ReadRun((kRuns / latest).string());
  if (!run.ok()) return std::nullopt;
  return std::move(run).value();
}

}  // namespace kp::reports
