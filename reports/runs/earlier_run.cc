#include "reports/runs/earlier_run.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>

#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/secrets/redaction.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

constexpr char kEarlier[] = "earlier";
constexpr size_t kNumberWidth = 4;
constexpr int kHeadLines = 30;

struct OwnRun {
  std::vector<std::string> words;
  std::string kind;
  std::set<std::string> directories;  // that it has written to
};

OwnRun& Own() {
  static auto* own = new OwnRun;
  return *own;
}

// Afterwards, the files there are this run's own.
bool IsFirstVisit(const std::string& directory) {
  std::error_code ignored;
  return Own().directories.insert((fs::absolute(directory, ignored) / "").lexically_normal().string()).second;
}

// "hunt store" for "kubeproof hunt store --seed 1".
std::string KindOf(std::string_view command) {
  ConsumePrefix(command, "kubeproof ");
  const std::vector<std::string_view> words = Split(command, ' ');
  const bool has_target = words.size() > 1 && (words[0] == "hunt" || words[0] == "chaos");
  std::string kind = has_target ? std::string(words[0]) + " " + std::string(words[1]) : std::string(words[0]);
  std::erase_if(kind, [](char c) { return c != ' ' && (c < 'a' || c > 'z'); });
  return kind;
}

api::Value ReadJson(const fs::path& path) {
  const Result<std::string> text = ReadText(path.string());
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
      run.command = command.ok() ? command->str() : "";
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
         run.command == Redacted("kubeproof " + reports::ShellLine(Own().words));
}

Status SetAside(const fs::path& directory, std::string kind) {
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
  std::vector<fs::path> files;
  for (const fs::directory_entry& entry : error ? fs::directory_iterator() : fs::directory_iterator(directory, error)) {
    const fs::path name = entry.path().filename();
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
  std::fprintf(stderr, "kubeproof: moved the files of the earlier run to %s\n",
               reports::Printable(place.string()).c_str());
  return Status::Ok();
}

}  // namespace

void SetOwnCommand(const std::vector<std::string>& words) {
  Own().words = words;
  Own().kind = KindOf(Join(words, " "));
}

bool IsOwnInput(const std::string& path) {
  std::error_code absent;
  return std::ranges::any_of(Own().words, [&](const std::string& word) { return fs::equivalent(word, path, absent); });
}

Status SetAsideOtherRun(const std::string& directory) {
  if (Own().kind.empty() || !IsFirstVisit(directory)) return Status::Ok();
  const EarlierRun run = RunIn(directory);
  const bool has_findings = run.has_failed && !IsRepeatedBy(run, directory);
  return !run.kind.empty() && (run.kind != Own().kind || has_findings) ? SetAside(directory, run.kind) : Status::Ok();
}

Status SetAsideEarlierSearch(const std::string& directory, const std::string& settings, bool resumes) {
  const EarlierRun run = RunIn(directory);
  if (run.kind.empty() || run.kind != Own().kind) return SetAsideOtherRun(directory);
  if (!IsFirstVisit(directory)) return Status::Ok();
  const api::Value ledger = ReadJson(fs::path(directory) / "search.json");
  const bool has_failed = run.has_failed || !ledger["findings"].empty();
  const bool is_another = !ledger.is_null() && Redacted(ledger["options"].AsString()) != Redacted(settings);
  return (has_failed && !resumes) || is_another ? SetAside(directory, run.kind) : Status::Ok();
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

}  // namespace kp::cli
