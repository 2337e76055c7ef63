#include "reports/runs/earlier_run.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"
#include "reports/stored_commands.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

constexpr char kEarlier[] = "earlier";
constexpr char kSoak[] = "hunt store --soak";
constexpr size_t kNumberWidth = 4;
constexpr int kHeadLines = 30;

// The files beside kReportFiles that state a verdict.
constexpr const char* kOtherVerdicts[] = {"audit.json", "audit.sarif", "verdicts.json"};

// The report of an earlier search. It is replaced before this one has settings to compare with those of that one.
struct ReplacedReport {
  std::map<std::string, std::string> files;  // by name
  bool has_failed = false;
};

struct OwnRun {
  std::vector<std::string> words;
  std::string kind;
  std::set<std::string> directories;  // whose files are its own
  std::optional<ReplacedReport> replaced;
};

OwnRun& Own() {
  static auto* own = new OwnRun;
  return *own;
}

std::string KeyOf(const std::string& directory) {
  std::error_code ignored;
  return (fs::absolute(directory, ignored) / "").lexically_normal().string();
}

// "hunt store" for "kubeproof hunt store --seed 1".
std::string KindOf(std::string_view command) {
  ConsumePrefix(command, "kubeproof ");
  const std::vector<std::string_view> words = Split(command, ' ');
  if (command.starts_with(kSoak)) return kSoak;
  constexpr std::string_view kGroups[] = {"chaos", "history", "hunt", "report", "tool"};
  const bool has_target =
      words.size() > 1 && (std::ranges::contains(kGroups, words[0]) || command.starts_with("conform compare"));
  std::string kind = has_target ? std::string(words[0]) + " " + std::string(words[1]) : std::string(words[0]);
  std::erase_if(kind, [](char c) { return c != ' ' && (c < 'a' || c > 'z'); });
  return kind;
}

api::Value ReadJson(const fs::path& path) {
  const Result<std::string> text = fixtures::ReadText(path.string());
  if (!text.ok()) return {};
  const auto value = api::ParseJson(*text);
  return value.ok() ? *value : api::Value();
}

struct EarlierRun {
  std::string kind;  // "" if there is none
  std::string command = {};
  bool has_failed = false;
};

// A results.json can have megabytes, and has the command and the verdict in its first lines.
EarlierRun RunIn(const fs::path& directory) {
  std::ifstream results(IsOwnReportFile((directory / "results.json").string()) ? directory / "results.json" : "");
  EarlierRun run;
  std::string line;
  for (int number = 0; number < kHeadLines && std::getline(results, line); ++number) {
    std::string_view text = line;
    if (ConsumePrefix(text, R"( "command": )")) {
      const auto command = api::ParseJson(text.substr(0, text.rfind('"') + 1));
      run.command = command.ok() ? WithCurrentNames(command->AsString()) : "";
    }
    run.has_failed |= text.starts_with(R"(  "outcome": "fail")");
  }
  // A search that was killed has only its ledger.
  run.kind = KindOf(run.command.empty() ? ReadJson(directory / "search.json")["options"].str() : run.command);
  return run;
}

// The same words name other inputs in another working directory, and with a pipe.
bool IsRepeatedBy(const EarlierRun& run, const fs::path& directory) {
  const auto is_pipe = [](const std::string& word) {
    return word == "-" || word.ends_with("=-") || word.ends_with("/dev/stdin") ||
           word.find("/dev/fd/") != std::string::npos;
  };
  std::error_code ignored;
  const fs::path below = fs::relative(directory, ignored);
  const bool is_below = !below.empty() && *below.begin() != "..";
  return is_below && std::ranges::none_of(Own().words, is_pipe) &&
         run.command == fixtures::Redacted("kubeproof " + ShellLine(fixtures::PublicArguments(Own().words)));
}

// The subdirectories with the reports of the earlier run's experiments or Python tests, unless those have failed.
std::vector<fs::path> PartsWithoutFailure(const fs::path& directory) {
  const std::string kind = RunIn(directory).kind;
  std::vector<fs::path> parts;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory, error)) {
    const fs::path results = entry.path() / "results.json";
    if (kind.empty() || entry.is_symlink(error) || !IsOwnReportFile(results.string())) continue;
    if (!RunIn(entry).has_failed && !IsOwnInput(entry.path().string()) && !IsOwnInput(results.string()))
      parts.push_back(entry.path());
  }
  // Any other subdirectory may be that of an independent run.
  const Result<std::string> results =
      parts.empty() ? std::string() : fixtures::ReadFile((directory / "results.json").string());
  std::erase_if(parts, [&](const fs::path& part) {
    const std::string name = part.filename().string();
    return kind == "chaos run" ? !ParseInt(name) : !results.ok() || !results->contains('"' + name + "/report.html\"");
  });
  return parts;
}

void RemoveOwnFile(const fs::path& path) {
  std::error_code ignored;
  const bool is_writable = (fs::status(path, ignored).permissions() & fs::perms::owner_write) != fs::perms::none;
  if (is_writable && IsOwnReportFile(path.string()) && !IsOwnInput(path.string())) fs::remove(path, ignored);
}

// With `replaced`, the report in the directory is this run's already, and stays there.
Status SetAside(const fs::path& directory, std::string kind, const std::optional<ReplacedReport>& replaced = {}) {
  std::erase(kind, '-');
  std::ranges::replace(kind, ' ', '-');
  std::error_code error;
  fs::create_directories(directory / kEarlier, error);
  fs::path place;
  for (size_t number = RunsIn(directory.string()).size(); !error; ++number) {
    const std::string digits = std::to_string(number);
    place = directory / kEarlier /
            (std::string(kNumberWidth - std::min(kNumberWidth, digits.size()), '0') + digits + "-" + kind);
    if (fs::create_directory(place, error)) break;
  }
  std::vector<fs::path> files = PartsWithoutFailure(directory);
  for (const fs::directory_entry& entry : error ? fs::directory_iterator() : fs::directory_iterator(directory, error)) {
    const fs::path name = entry.path().filename();
    if (replaced && std::ranges::contains(kReportFiles, name.string())) continue;
    const bool is_of_hunt = name == "operator.log" || name == "permissions.txt" || name == "fields-without-effect.txt";
    // The other directories of findings have names that no later run uses.
    std::error_code absent;
    const bool is_of_store =
        fs::exists(entry.path() / "core.json", absent) && fs::exists(entry.path() / "again", absent);
    if (IsOwnReportFile(entry.path().string()) || (is_of_hunt && kind == "hunt-operator") ||
        (is_of_store && (kind == "hunt-store" || kind == "hunt-etcd"))) {
      files.push_back(entry.path());
    }
  }
  for (const fs::path& file : files) {
    if (error) break;
    IsOwnInput(file.string()) ? fs::copy(file, place / file.filename(), fs::copy_options::recursive, error)
                              : fs::rename(file, place / file.filename(), error);
  }
  if (error)
    return {Code::kPermissionDenied, "cannot keep the earlier run in " + directory.string() + ": " + error.message()};
  for (const auto& [name, text] : replaced.value_or(ReplacedReport()).files) {
    if (Status written = fixtures::WriteFile((place / name).string(), text); !written.ok()) return written;
  }
  std::fprintf(stderr, "kubeproof: moved the files of the earlier run to %s\n", Printable(place.string()).c_str());
  return Status::Ok();
}

}  // namespace

void SetOwnCommand(const std::vector<std::string>& words) {
  Own().words = words;
  Own().kind = KindOf(Join(words, " "));
}

std::string OwnKind() { return Own().kind; }

bool IsOwnInput(const std::string& path) {
  std::error_code absent;
  return std::ranges::any_of(Own().words, [&](std::string_view word) {
    if (word.starts_with('-')) word.remove_prefix(word.find('=') + 1);  // npos + 1 is 0
    return fs::equivalent(word, path, absent);
  });
}

Status SetAsideOtherRun(const std::string& directory) {
  if (Own().kind.empty() || Own().directories.contains(KeyOf(directory))) return Status::Ok();
  const EarlierRun run = RunIn(directory);
  // text of: the command line
  const bool may_replace_failure = Own().kind.starts_with("hunt ") && Own().kind != kSoak
                                       ? std::ranges::contains(Own().words, std::string_view("--resume"))
                                       : IsRepeatedBy(run, directory);
  if (!run.kind.empty() && (run.kind != Own().kind || (run.has_failed && !may_replace_failure))) {
    if (Status kept = SetAside(directory, run.kind); !kept.ok()) return kept;
  }
  Own().directories.insert(KeyOf(directory));
  return Status::Ok();
}

Status MakeWayForRun(const std::string& directory) {
  Own().directories.clear();
  Own().replaced.reset();
  const Status kept = SetAsideOtherRun(directory);
  const EarlierRun run = RunIn(directory);
  for (const fs::path& part : PartsWithoutFailure(directory)) RemoveVerdicts(part.string());
  if (!kept.ok() && !run.has_failed) RemoveVerdicts(directory);
  if (!kept.ok()) return kept;
  for (const char* name : kOtherVerdicts) RemoveOwnFile(fs::path(directory) / name);
  ReplacedReport& replaced = Own().replaced.emplace(ReplacedReport{.has_failed = run.has_failed});
  if (!IsOwnReportFile(directory + "/search.json")) return Status::Ok();
  for (const char* name : kReportFiles) {
    const std::string path = directory + "/" + name;
    if (!IsOwnReportFile(path)) continue;
    if (Result<std::string> text = fixtures::ReadFile(path); text.ok()) replaced.files[name] = std::move(*text);
  }
  return Status::Ok();
}

void RemoveVerdicts(const std::string& directory) {
  for (const char* name : kReportFiles) RemoveOwnFile(fs::path(directory) / name);
  for (const char* name : kOtherVerdicts) RemoveOwnFile(fs::path(directory) / name);
}

// The run has failed to start for another reason, which is the one to report.
void KeepReplacedFailure(const std::string& directory) {
  const std::optional<ReplacedReport> replaced = std::exchange(Own().replaced, std::nullopt);
  if (replaced && replaced->has_failed && !replaced->files.empty()) (void)SetAside(directory, Own().kind, replaced);
}

Status SetAsideEarlierSearch(const std::string& directory, const std::string& settings, bool resumes) {
  if (Status kept = SetAsideOtherRun(directory); !kept.ok()) return kept;
  const std::optional<ReplacedReport> replaced = std::exchange(Own().replaced, std::nullopt);
  const api::Value ledger = ReadJson(fs::path(directory) / "search.json");
  if (Own().kind.empty() || !IsOwnReportFile(directory + "/search.json")) return Status::Ok();
  const bool has_failed = (replaced && replaced->has_failed) || !ledger["findings"].empty();
  const bool is_another =
      !ledger.is_null() && !fixtures::MayBeSameCommand(WithCurrentNames(ledger["options"].AsString()), settings);
  return (has_failed && !resumes) || is_another ? SetAside(directory, Own().kind, replaced) : Status::Ok();
}

std::vector<std::string> RunsIn(const std::string& directory) {
  std::vector<std::string> runs;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(fs::path(directory) / kEarlier, error))
    runs.push_back(entry.path().string());
  std::ranges::sort(runs, std::greater());
  runs.insert(runs.begin(), directory);
  return runs;
}

}  // namespace kp::reports
