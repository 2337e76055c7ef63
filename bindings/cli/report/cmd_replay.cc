// `kubeproof report replay`: runs the command that shows a finding of an earlier run again.
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/hunt/saved_findings.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "reference/base/wildcards.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/run_findings.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

constexpr std::string_view kReplay = "report replay";

// One finding for each cause that can be replayed, the worst first.
reports::Findings Replayable(const reports::RunRecord& run, const std::string& only) {
  reports::Findings matching = reports::FindingsOf(run);
  std::erase_if(matching, [&](const reports::Finding& finding) {
    return finding.replay.empty() || !MatchesWildcards(only, finding.rule);
  });
  reports::Findings first;
  for (const reports::Findings& group : reports::GroupByCause(matching)) first.push_back(group.front());
  return first;
}

// A report may come from elsewhere, so no shell sees its text, and only judging commands run.
int Execute(const std::string& command) {
  std::optional<std::vector<std::string>> words = reports::ReplayWords(command);
  if (!words) return Complain(kReplay, "this is no plain kubeproof command, so check it and run it yourself", kUsage);
  const size_t name = words->size() > 3 && (*words)[1] == "--mutant" ? 3 : 1;
  const CommandRow* row = FindCall({words->begin() + static_cast<ptrdiff_t>(name), words->end()}).command;
  if (row == nullptr || !row->judges || std::ranges::count(*words, "--") > 0)
    return Complain(kReplay, "this command may start another program, so check it and run it yourself", kUsage);
  std::vector<char*> argv;
  for (std::string& word : *words) argv.push_back(word.data());
  argv.push_back(nullptr);
  std::fflush(stdout);
  execv("/proc/self/exe", argv.data());
  return Complain(kReplay, "cannot start kubeproof again", kEnvironment);
}

}  // namespace

int RunReplay(int argc, char** argv) {
  std::string only = "*";
  bool is_dry_run = false;
  Flags flags{std::string(kReplay)};
  flags.Text("only", &only);
  flags.Boolean("dry-run", &is_dry_run);
  std::string out = FindingsReplay().out;
  flags.Text("out", &out);
  std::vector<char*> rest = {argv[0]};
  std::vector<std::string> paths;
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  for (int i = 1; i < separator - argv; ++i) {
    if (argv[i][0] != '-' && !flags.TakesValue(argv[i - 1])) {
      paths.emplace_back(argv[i]);
    } else {
      rest.push_back(argv[i]);
    }
  }
  if (const Status parsed = flags.Parse(static_cast<int>(rest.size()), rest.data()); !parsed.ok())
    return Complain(kReplay, parsed.message(), kUsage);
  if (separator != argv + argc) {
    if (paths.empty() || separator + 1 == argv + argc)
      return Complain(kReplay, "expected the files of findings before --, and the operator's command after it", kUsage);
    if (out.empty()) return Complain(kReplay, "--out: expected a directory", kUsage);
    return ReplayFindings({paths, {separator + 1, argv + argc}, only, is_dry_run, out});
  }
  if (flags.Given("out")) return Complain(kReplay, "--out needs an operator's command after --", kUsage);
  if (paths.size() != 1) return Complain(kReplay, "expected the directory of one run, such as runs/latest", kUsage);
  const Result<reports::RunRecord> run = reports::ReadRun(paths[0]);
  if (!run.ok()) return Complain(kReplay, run.status().message(), kUsage);
  const reports::Findings findings = Replayable(*run, only);
  if (findings.empty()) {
    return Complain(kReplay,
                    "that run has no finding" + (only == "*" ? "" : " of the rule " + only) +
                        " to replay; its command was: " + reports::Printable(run->command),
                    kUsage);
  }
  for (const reports::Finding& finding : findings) {
    std::printf("# %s\n%s\n", reports::Printable(finding.rule).c_str(), reports::Printable(finding.replay).c_str());
    if (!is_dry_run) return Execute(finding.replay);
  }
  return kNothingToJudge;
}

}  // namespace kp::cli
