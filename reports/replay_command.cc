#include "reports/replay_command.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <utility>

#include "fixtures/host/secrets/command_line.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::reports {
namespace {

bool IsControlByte(unsigned char c) { return c < 0x20 || c == 0x7f; }

bool IsInertInShell(unsigned char c) {
  return std::isalnum(c) != 0 || std::string_view("_-./,:=@%+").find(static_cast<char>(c)) != std::string_view::npos;
}

std::string SingleQuoted(std::string_view text) {
  std::string quoted = "'";
  for (const char c : text) quoted += c == '\'' ? "'\\''" : std::string(1, c);
  return quoted + "'";
}

// Command substitution drops trailing newlines, so these remain literal.
std::string PrintedByShell(std::string_view word) {
  const size_t end = word.find_last_not_of('\n') + 1;
  std::string escaped;
  for (const char c : word.substr(0, end)) {
    char octal[8];
    std::snprintf(octal, sizeof octal, "\\0%03o", static_cast<unsigned char>(c));
    escaped += IsControlByte(static_cast<unsigned char>(c)) || c == '\\' ? std::string(octal) : std::string(1, c);
  }
  return "\"$(printf %b " + SingleQuoted(escaped) + ")\"" + (end < word.size() ? SingleQuoted(word.substr(end)) : "");
}

}  // namespace

std::string ShellWord(std::string_view word) {
  if (!word.empty() && std::ranges::all_of(word, IsInertInShell)) return std::string(word);
  return std::ranges::any_of(word, IsControlByte) ? PrintedByShell(word) : SingleQuoted(word);
}

std::string ShellLine(const std::vector<std::string>& words) {
  std::vector<std::string> quoted;
  quoted.reserve(words.size());
  for (const std::string& word : words) quoted.push_back(ShellWord(word));
  return Join(quoted, " ");
}

std::string ReplayCommand(const std::vector<std::string>& arguments, uint64_t seed) {
  std::vector<std::string> words = {"kubeproof"};
  if (!ActiveMutant().empty()) words.insert(words.end(), {"--mutant", ActiveMutant()});
  // The words after "--" belong to another program.
  const size_t own = static_cast<size_t>(std::ranges::find(arguments, "--") - arguments.begin());
  for (size_t i = 0; i < own; ++i) {
    const std::string flag = arguments[i].substr(0, arguments[i].find('='));
    if (flag != "--seed" && flag != "--seeds" && flag != "--out") {
      words.push_back(arguments[i]);
    } else if (flag == arguments[i]) {
      ++i;  // its value
    }
  }
  words.insert(words.end(), {"--seed", std::to_string(seed)});
  words.insert(words.end(), arguments.begin() + static_cast<ptrdiff_t>(own), arguments.end());
  return ShellLine(fixtures::PublicArguments(words));
}

std::optional<std::vector<std::string>> ReplayWords(std::string_view line) {
  std::vector<std::string> words;
  bool starts_word = true;
  while (!line.empty()) {
    if (ConsumePrefix(line, " ")) {
      starts_word = true;
      continue;
    }
    if (std::exchange(starts_word, false)) words.emplace_back();
    const size_t end = line.find('\'', 1);
    if (ConsumePrefix(line, "\\'")) {
      words.back() += '\'';
    } else if (line.front() == '\'' && end != std::string_view::npos) {
      words.back() += line.substr(1, end - 1);
      line.remove_prefix(end + 1);
    } else if (IsInertInShell(static_cast<unsigned char>(line.front()))) {
      words.back() += line.front();
      line.remove_prefix(1);
    } else {
      return std::nullopt;
    }
  }
  if (words.empty() || words.front() != "kubeproof") return std::nullopt;
  for (auto word = words.begin(); word != words.end() && *word != "--";) {
    const std::string flag = word->substr(0, word->find('='));
    const bool has_value = flag == *word && word + 1 != words.end();
    word = flag == "--out" ? words.erase(word, word + (has_value ? 2 : 1)) : word + 1;
  }
  return words;
}

}  // namespace kp::reports
