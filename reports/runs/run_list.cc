#include "reports/runs/run_list.h"

#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <map>

#include "fixtures/host/files/whole_file.h"
#include "reports/run_files.h"

namespace kp::reports {

namespace {

namespace fs = std::filesystem;

constexpr int kDeepest = 4;                   // folders of runs may lie in folders
constexpr size_t kMostRuns = 2'000;           // newest first; a page of more helps nobody
constexpr size_t kMostFiles = 1'000;          // of a run
constexpr size_t kMostRunsInHistories = 300;  // each can have thousands of tests
constexpr std::string_view kResultsFile = "results.json";
constexpr std::string_view kRunFiles[] = {kResultsFile, kVerdictsFile, kHistoryFile, kLongHistoryFile};

bool IsHidden(const fs::path& path) { return path.filename().string().starts_with("."); }

bool IsRun(const fs::path& folder) {
  std::error_code ignored;
  for (std::string_view name : kRunFiles) {
    if (fs::is_regular_file(folder / name, ignored)) return true;
  }
  return false;
}

void Collect(const fs::path& folder, int depth, std::vector<fs::path>& runs) {
  if (IsRun(folder)) {
    runs.push_back(folder);
    return;
  }
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    // Links are other names of runs that are listed anyhow: "latest".
    if (entry.is_directory(error) && !entry.is_symlink(error) && !IsHidden(entry.path()) && depth < kDeepest) {
      Collect(entry.path(), depth + 1, runs);
    }
  }
}

WallTime WrittenAt(const fs::path& run) {
  struct stat status {};
  for (std::string_view name : kRunFiles) {
    if (stat((run / name).c_str(), &status) == 0) break;
  }
  return WallTime(std::chrono::seconds(status.st_mtim.tv_sec) + std::chrono::nanoseconds(status.st_mtim.tv_nsec));
}

std::string Beginning(const fs::path& path) {
  std::string text(history::kHeadBytes, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<size_t>(file.gcount()));
  return text;
}

std::string Whole(const fs::path& path) {
  Result<std::string> text = fixtures::ReadFile(path.string());
  return text.ok() ? *std::move(text) : "";
}

}  // namespace

Result<RunList> RunList::Open(const std::string& folder) {
  std::error_code error;
  fs::path root = fs::canonical(folder, error);
  if (error || !fs::is_directory(root, error)) return Status(Code::kNotFound, "directory not found: " + folder);
  return RunList(root);
}

std::vector<RunEntry> RunList::Runs() const {
  std::vector<fs::path> runs;
  Collect(root_, 0, runs);
  std::vector<std::pair<WallTime, fs::path>> written;
  written.reserve(runs.size());
  for (const fs::path& run : runs) written.emplace_back(WrittenAt(run), run);
  std::ranges::sort(written, std::greater<>());
  if (written.size() > kMostRuns) written.resize(kMostRuns);
  std::multimap<WallTime, RunEntry, std::greater<>> by_start;
  for (const auto& [time, run] : written) {
    RunEntry entry = DescribeRun(Whole(run / kResultsFile), Whole(run / kVerdictsFile),
                                 Beginning(run / kHistoryFile) + Beginning(run / kLongHistoryFile));
    entry.path = fs::relative(run, root_).string();
    for (const fs::path& file : FilesOf(run)) {
      std::error_code ignored;
      entry.files.push_back({.path = file.string(), .size = fs::file_size(run / file, ignored)});
    }
    if (by_start.size() >= kMostRunsInHistories) entry.tests.clear();
    const Result<WallTime> started = ParseRfc3339(entry.started);
    if (!started.ok()) entry.started = FormatRfc3339(time);
    // Recordings have only whole seconds. Within a second, the order of writing remains.
    by_start.emplace(std::chrono::floor<std::chrono::seconds>(started.ok() ? *started : time), std::move(entry));
  }
  std::vector<RunEntry> entries;
  entries.reserve(by_start.size());
  for (auto& [started, entry] : by_start) entries.push_back(std::move(entry));
  return entries;
}

fs::path RunList::Resolve(std::string_view path) const {
  std::error_code error;
  fs::path wanted = root_;
  for (const fs::path& part : fs::path(path).relative_path()) {
    if (part == ".." || IsHidden(part) || part.string().find('\0') != std::string::npos) return {};
    wanted /= part;
  }
  fs::path found = fs::canonical(wanted, error);
  if (error) return {};
  // Part by part: "/runs-old" begins with "/runs" as text.
  auto [root, rest] = std::ranges::mismatch(root_, found);
  return root == root_.end() ? found : fs::path();
}

std::vector<fs::path> RunList::FilesOf(const fs::path& run) const {
  std::vector<fs::path> files;
  std::error_code error;
  for (auto at = fs::recursive_directory_iterator(run, error); at != fs::recursive_directory_iterator();
       at.increment(error)) {
    if (error || files.size() == kMostFiles) break;
    if (IsHidden(at->path())) {
      at.disable_recursion_pending();
    } else if (at->is_regular_file(error) && !at->is_symlink(error)) {
      files.push_back(fs::relative(at->path(), run));
    }
  }
  std::ranges::sort(files);
  return files;
}

}  // namespace kp::reports
