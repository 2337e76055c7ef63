#include "reports/runs/own_directory.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <map>

#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

constexpr int kMostAlternatives = 1000;

struct Ownership {
  std::string directory;
  std::string reused;
  containers::Fd lock;
  bool is_new = false;
  fs::path link;  // empty if none points here
  fs::path earlier_target;
  RunRecord run;
  std::map<std::string, std::string> unfinished;  // the files of the report without a verdict, by their paths
};

Ownership& Owned() {
  static auto* owned = new Ownership;
  return *owned;
}

// Returns false if another run has the lock. Forked workers share it, and the kernel ends it with the last of them.
bool TryLock(const std::string& directory) {
  std::error_code error;
  const bool is_new = fs::create_directories(directory, error);
  containers::Fd lock(open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (lock && flock(lock.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) return false;
  Ownership& owned = Owned();
  owned.directory = directory;
  owned.lock = std::move(lock);
  owned.is_new = is_new;
  return true;
}

Status LockReused(const std::string& reused) {
  for (int number = 1; number <= kMostAlternatives; ++number) {
    if (!TryLock(number == 1 ? reused : reused + "-" + std::to_string(number))) continue;
    Owned().reused = reused;
    return Status::Ok();
  }
  return {Code::kUnavailable, "other runs are using " + reused + " and all its alternatives; name one with --out"};
}

void LockNew(std::string_view latest, WallTime started) {
  std::error_code ignored;
  const fs::path link = latest.empty() ? fs::path() : fs::path("runs") / latest;
  const fs::path earlier_target = fs::read_symlink(link, ignored);
  const Result<std::string> made = MakeRunFolder("", started, latest);
  if (!made.ok() && !earlier_target.empty()) fs::remove(link, ignored);
  if (!made.ok() || !TryLock(*made)) return;
  Ownership& owned = Owned();
  owned.is_new = true;
  owned.link = link;
  owned.earlier_target = earlier_target;
}

void WriteUnfinished(const std::string& reason) {
  Ownership& owned = Owned();
  owned.run.aborted = reason;
  // A full disk has no room for a new file beside the old one.
  if (!WriteRun(owned.directory, owned.run).ok()) {
    RemoveVerdicts(owned.directory);
    (void)WriteRun(owned.directory, owned.run);
  }
  for (const char* name : kReportFiles) {
    const std::string path = owned.directory + "/" + name;
    if (!IsOwnReportFile(path)) continue;
    if (Result<std::string> text = fixtures::ReadFile(path); text.ok()) owned.unfinished[path] = std::move(*text);
  }
}

bool IsUnfinished(const std::string& path) {
  const auto written = Owned().unfinished.find(path);
  std::error_code error;
  if (written == Owned().unfinished.end() || fs::file_size(path, error) != written->second.size()) return false;
  const Result<std::string> text = fixtures::ReadFile(path);
  return text.ok() && *text == written->second;
}

fs::file_time_type LastCheckpointIn(const fs::path& directory) {
  std::error_code absent;  // the time is then the earliest one
  return std::max(fs::last_write_time(directory / "search.json", absent),
                  fs::last_write_time(directory / "checkpoint.json", absent));
}

}  // namespace

Status TakeDirectory(const DirectoryChoice& choice, RunRecord run) {
  Ownership& owned = Owned() = {};
  if (!choice.named.empty()) {
    if (!TryLock(choice.named))
      return {Code::kUnavailable, "another run is writing to " + choice.named + "; give each run its own directory"};
  } else if (!choice.reused.empty()) {
    if (Status locked = LockReused(choice.reused); !locked.ok()) return locked;
  } else if (!choice.is_input) {
    LockNew(choice.latest, run.started);
  }
  if (!owned.lock || choice.is_input || !MakeWayForRun(owned.directory).ok()) return Status::Ok();
  owned.run = std::move(run);
  // The other words may have secrets, which are not known before the input has been read.
  owned.run.command = "kubeproof " + OwnKind();
  owned.run.claim = Claim("the run ends with a result");
  WriteUnfinished(kStillRunning);
  return Status::Ok();
}

std::string OwnDirectory(std::string_view otherwise) {
  return Owned().directory.empty() ? std::string(otherwise) : Owned().directory;
}

bool HasEarlierRun() { return !Owned().is_new || !Owned().earlier_target.empty(); }

void LeaveDirectory(const std::string& reason) {
  if (IsUnfinished(Owned().directory + "/results.json")) {
    KeepReplacedFailure(Owned().directory);
    WriteUnfinished(reason);
  }
  Owned() = {};
}

// Errors are ignored, because whatever stays behind has no verdict.
void AbandonDirectory() {
  const Ownership& owned = Owned();
  std::error_code ignored;
  if (IsUnfinished(owned.directory + "/results.json")) {
    for (const auto& [path, text] : owned.unfinished) {
      if (IsUnfinished(path)) fs::remove(path, ignored);
    }
    const fs::path directory = owned.directory;
    // Another run may have started meanwhile.
    if (!owned.link.empty() && fs::read_symlink(owned.link, ignored) == directory.filename()) {
      fs::remove(owned.link, ignored);
      if (!owned.earlier_target.empty()) fs::create_directory_symlink(owned.earlier_target, owned.link, ignored);
    }
    // Directories are removed only if they are empty.
    if (owned.is_new && fs::remove(directory, ignored) && directory.parent_path() == "runs" &&
        !fs::is_symlink("runs", ignored)) {
      fs::remove("runs", ignored);
    }
  }
  Owned() = {};
}

std::vector<std::string> RunsToResume(const std::string& directory) {
  const std::string& reused = Owned().reused;
  if (reused.empty() || directory != Owned().directory) return RunsIn(directory);
  std::vector<std::string> runs;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(fs::path(reused).parent_path(), error)) {
    if (IsAlternativeOf(reused, entry.path().string())) runs.append_range(RunsIn(entry.path().string()));
  }
  // The times are read once, because other hunts are changing them.
  std::multimap<fs::file_time_type, std::string, std::greater<>> by_time;
  for (const std::string& run : runs) by_time.emplace(LastCheckpointIn(run), run);
  runs.clear();
  for (const auto& [time, run] : by_time) runs.push_back(run);
  return runs;
}

bool IsAlternativeOf(const std::string& reused, const std::string& directory) {
  std::string_view rest = directory;
  return ConsumePrefix(rest, reused) && (rest.empty() || (ConsumePrefix(rest, "-") && ParseInt(rest).has_value()));
}

}  // namespace kp::reports
