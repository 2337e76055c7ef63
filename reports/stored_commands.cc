#include "reports/stored_commands.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/base/strings.h"

namespace kp::reports {
namespace {

// Only commands that give a verdict have stored their lines. The first match applies.
constexpr std::pair<std::string_view, std::string_view> kRenamedCommands[] = {
    {"chaos compare", "report compare"}, {"check", "history check"},    {"compare", "conform compare"},
    {"explore", "tool explore"},         {"mutants", "tool mutants"},   {"properties", "tool properties"},
    {"run", "history record"},           {"scenario", "tool scenario"}, {"torture store", "hunt store --soak"},
    {"torture", "hunt store --soak"}};

struct RenamedFlag {
  std::string_view command;  // the first words of today's name; empty for all commands
  std::string_view earlier;
  std::string_view current;
  std::string_view unit = {};  // that its value now needs
};

// The first match applies.
constexpr RenamedFlag kRenamedFlags[] = {
    {"audit", "--checks", "--only"},          {"audit", "--plan", "--dry-run"},
    {"chaos audit", "--checks", "--only"},    {"chaos audit", "--plan", "--dry-run"},
    {"conform", "--focus", "--only"},         {"history record", "--time", "--duration"},
    {"hunt", "--binary", "--etcd"},           {"hunt", "--focus", "--only"},
    {"hunt", "--seconds", "--duration", "s"}, {"tool mutants", "--name", "--only"},
    {"tool mutants", "--output", "-o"},       {"tool properties", "--id", "--only"},
    {"upgrade", "--plan", "--dry-run"},       {"", "--output", "--out"}};

// The words keep their quotes, so that joining them gives the same line.
std::vector<std::string> QuotedWords(std::string_view line) {
  std::vector<std::string> words(1);
  bool is_quoted = false;
  for (const char c : line) {
    if (c == '\'' && (is_quoted || !words.back().ends_with('\\'))) is_quoted = !is_quoted;
    if (c == ' ' && !is_quoted) {
      words.emplace_back();
    } else {
      words.back() += c;
    }
  }
  return words;
}

bool HasName(const std::string& call, std::string_view name) {
  return name.empty() || (call + " ").starts_with(std::string(name) + " ");
}

// Returns "--only" for `--only`, `--only=a` and `'--only=a*'`.
std::string_view FlagIn(std::string_view word) {
  ConsumePrefix(word, "'");
  return word.substr(0, word.find('='));
}

// `call` begins with the name of a command.
// text of: a stored command line
std::string WithCurrentCommand(const std::string& call) {
  for (const auto& [earlier, current] : kRenamedCommands) {
    if (HasName(call, earlier)) return std::string(current) + call.substr(earlier.size());
  }
  // `chaos audit` also took files, which it told from a workload by the lack of a cluster.
  const auto names_cluster = [](const std::string& word) {
    return FlagIn(word) == "--kubeconfig" || FlagIn(word) == "--context";
  };
  const bool is_of_files = call.starts_with("chaos audit ") && std::ranges::none_of(QuotedWords(call), names_cluster);
  return is_of_files ? call.substr(std::string_view("chaos ").size()) : call;
}

std::string WithCurrentFlags(const std::string& call) {
  std::vector<std::string> words = QuotedWords(call);
  for (auto word = words.begin(); word != words.end() && *word != "--"; ++word) {
    const auto* flag = std::ranges::find_if(kRenamedFlags, [&](const RenamedFlag& each) {
      return FlagIn(*word) == each.earlier && HasName(call, each.command);
    });
    if (flag == std::end(kRenamedFlags)) continue;
    word->replace(word->find('-'), flag->earlier.size(), flag->current);
    if (const auto value = word->contains('=') ? word : word + 1; value != words.end()) *value += flag->unit;
  }
  return Join(words, " ");
}

}  // namespace

// text of: a stored command line
std::string WithCurrentNames(std::string_view line) {
  std::string_view call = line;
  ConsumePrefix(call, "kubeproof ");
  if (ConsumePrefix(call, "--mutant ")) call.remove_prefix(call.find(' ') + 1);  // npos + 1 is 0
  const std::string before(line.substr(0, line.size() - call.size()));
  const bool is_own = before.empty() ? call.starts_with("hunt ") : !call.starts_with("python ");
  return is_own ? before + WithCurrentFlags(WithCurrentCommand(std::string(call))) : std::string(line);
}

}  // namespace kp::reports
