#include "bindings/cli/invocation/report_directory.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "reference/base/strings.h"
#include "reports/runs/own_directory.h"
#include "reports/runs/report_file.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

const fs::path kLatestLink = fs::path("runs") / reports::kLatest;

struct CommandLine {
  std::map<std::string, std::string> flags;  // values by the names of their rows
  std::vector<std::string> operands;

  bool Has(const std::string& name) const { return flags.contains(name); }
  bool IsOn(const std::string& name) const { return Has(name) && ParseBool(flags.at(name)).value_or(true); }
  std::string ValueOf(const std::string& name) const { return Has(name) ? flags.at(name) : ""; }
};

// It accepts any words, because a command with wrong ones must not leave an earlier pass either.
CommandLine Scan(const CommandRow& command, const std::vector<std::string>& words) {
  CommandLine line;
  for (size_t next = Split(command.name, ' ').size(); next < words.size() && words[next] != "--";) {
    const std::string& word = words[next++];
    const size_t equals = word.find('=');
    const std::string name = word.substr(0, equals).substr(std::min(word.find_first_not_of('-'), word.size()));
    const FlagRow* row = word.starts_with('-') ? command.FindFlag(name) : nullptr;
    if (row == nullptr) {
      line.operands.push_back(word);
    } else if (equals != std::string::npos) {
      line.flags[row->name] = word.substr(equals + 1);
    } else {
      line.flags[row->name] = !row->value.empty() && next < words.size() ? words[next++] : "";
    }
  }
  return line;
}

bool JudgesNothing(const CommandRow& command, const CommandLine& line) {
  return line.IsOn("dry-run") || line.IsOn("list") || line.IsOn("print-rbac") || line.IsOn("transcripts") ||
         line.Has("clean-up") || line.Has("convert") || (command.name == "tool mutants" && line.Has("generate"));
}

// Returns nothing for a command that writes files only with --out.
std::optional<reports::DirectoryChoice> DefaultOf(const CommandRow& command, const CommandLine& line) {
  const std::string& name = command.name;
  const auto is_one_of = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::contains(names, name);
  };
  const bool is_replay = line.Has("replay") || line.Has("plan") || line.Has("change");
  if (is_one_of({"history check", "report compare", "tool mutants", "tool properties", "tool scenario"}) ||
      (name == "history record" && is_replay)) {
    return std::nullopt;
  }
  // An audit of the working directory must not add runs/ to it.
  if (std::error_code error; name.ends_with("audit") && !fs::is_symlink(kLatestLink, error)) return std::nullopt;
  if (is_one_of({"conform", "chaos run", "audit", "chaos audit", "upgrade", "history record"}))
    return reports::DirectoryChoice{.latest = reports::kLatest};
  if (is_replay) return reports::DirectoryChoice();
  if (is_one_of({"hunt operator", "hunt store", "hunt etcd"})) return reports::DirectoryChoice{.reused = "runs/hunt"};
  return reports::DirectoryChoice{.reused = name == "hunt kubernetes" ? "runs/hunt-kubernetes" : ""};
}

// The arguments that stand for a whole run.
std::vector<std::string> RunsReadBy(const CommandRow& command, const CommandLine& line) {
  std::vector<std::string> runs = {line.ValueOf("baseline")};
  if (line.Has("rerun-failed"))
    runs.push_back(line.ValueOf("rerun-failed").empty() ? kLatestLink.string() : line.ValueOf("rerun-failed"));
  if (command.name != "report compare") return runs;
  runs.append_range(line.operands);
  if (line.operands.size() == 1) runs.push_back(kLatestLink.string());
  return runs;
}

// Whether the report without a verdict, or the link to it, would take the place of an input.
bool IsInput(const reports::DirectoryChoice& choice, const CommandRow& command, const CommandLine& line) {
  const std::vector<std::string> runs = RunsReadBy(command, line);
  std::vector<std::string> inputs = line.operands;
  inputs.append_range(runs);
  for (const auto& [name, value] : line.flags) {
    for (const std::string_view item : Split(value, ',')) inputs.emplace_back(item);
  }
  std::error_code error;
  if (!choice.latest.empty()) {
    const fs::path link = fs::absolute(kLatestLink, error);
    return std::ranges::any_of(inputs, [&](const std::string& input) {
      return std::ranges::starts_with(fs::absolute(input, error).lexically_normal(), link);
    });
  }
  if (!choice.reused.empty()) {
    const fs::path baseline = fs::relative(line.ValueOf("baseline"), error);
    return reports::IsAlternativeOf(choice.reused, baseline.string()) ||
           reports::IsAlternativeOf(choice.reused, baseline.parent_path().string());
  }
  if (choice.named.empty()) return false;
  const fs::path directory = choice.named;
  for (const std::string& run : runs) inputs.push_back(run.empty() ? "" : run + "/results.json");
  return std::ranges::any_of(inputs,
                             [&](const std::string& input) {
                               return std::ranges::any_of(reports::kReportFiles, [&](const char* file) {
                                 return fs::equivalent(input, directory / file, error);
                               });
                             }) ||
         std::ranges::any_of(runs, [&](const std::string& run) { return fs::equivalent(run, directory, error); });
}

}  // namespace

int RunInOwnDirectory(const CommandRow& command, const std::vector<std::string>& words,
                      const std::function<int()>& run) {
  const CommandLine line = Scan(command, words);
  std::optional<reports::DirectoryChoice> choice =
      line.ValueOf("out").empty() ? DefaultOf(command, line) : reports::DirectoryChoice{.named = line.ValueOf("out")};
  if (!choice || JudgesNothing(command, line)) return run();
  choice->is_input = IsInput(*choice, command, line);
  if (Status taken = reports::TakeDirectory(*choice, BeginRun({})); !taken.ok())
    return Complain(command.name, taken.message(), kEnvironment);
  const int code = run();
  if (code == kNothingToJudge || (code == kUsage && !reports::HasEarlierRun())) {
    reports::AbandonDirectory();
  } else {
    reports::LeaveDirectory("it exited with the code " + std::to_string(code) + ", and its output says why");
  }
  return code;
}

}  // namespace kp::cli
