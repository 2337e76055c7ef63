#include "chaos/hunt/search/finding.h"

#include <algorithm>

#include "fixtures/host/secrets/command_line.h"
#include "reference/base/mutant.h"
#include "reports/replay_command.h"

namespace kp::search {

bool Counterexample::is_failure() const {
  return std::ranges::count(problems, reports::Severity::kFailure, &reports::Finding::severity) > 0;
}

std::vector<std::string> LinesOf(const reports::Findings& problems) {
  std::vector<std::string> lines;
  for (const reports::Finding& problem : problems) {
    lines.push_back(reports::Sentence(problem));
    for (const std::string& line : problem.evidence) lines.push_back("  " + line);
  }
  return lines;
}

std::string SummaryOf(const reports::Findings& problems) {
  const reports::Finding& first = problems.front();
  return (first.check.empty() ? "" : "after " + first.check + ", ") + reports::Sentence(first);
}

std::string ReplayCommand(const Replay& replay) {
  std::vector<std::string> words = replay.selection;
  const auto end = replay.arguments.end();
  // The words after "--" belong to another program.
  const auto foreign = std::ranges::find(replay.arguments, "--");
  for (auto word = replay.arguments.begin(); word != foreign; ++word) {
    const std::string flag = word->substr(0, word->find('='));
    if (flag == "--resume") continue;
    if (flag != "--out" && std::ranges::count(replay.without, flag) == 0) {
      words.push_back(*word);
    } else if (flag == *word && word + 1 != foreign) {
      ++word;  // its value
    }
  }
  words.insert(words.end(), foreign, end);
  const std::string mutant = ActiveMutant().empty() ? "" : "--mutant " + reports::ShellWord(ActiveMutant()) + " ";
  return "kubeproof " + mutant + replay.command +
         (words.empty() ? "" : " " + reports::ShellLine(fixtures::PublicArguments(words)));
}

}  // namespace kp::search
