// The help of a command as a sequence of parts. The terminal, the manual page and the reference each format them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "bindings/cli/invocation/command_table.h"

namespace kp::cli {

// The flags that mean the same in every command that judges.
inline constexpr std::string_view kJudgingFlags[] = {"only", "dry-run", "accept", "baseline", "o", "out", "verbose"};

enum class HelpKind : unsigned char {
  kHeading,
  kText,      // a paragraph on one line
  kVerbatim,  // lines to be shown as they are
  kEntry,     // a term and its meaning
};

struct HelpPart {
  HelpKind kind = HelpKind::kText;
  std::string text;
  std::string term = {};  // only for an entry: "--address HOST:PORT"
};

std::vector<HelpPart> HelpPage(const CommandRow& command);

// The part of it that -h shows: the first paragraph, the examples, and the first sentence about each main flag.
std::vector<HelpPart> ShortHelpPage(const CommandRow& command);

// The usage, global flags and exit codes of the program.
std::vector<HelpPart> ProgramPage();

// All commands but internal ones, in the order of `kubeproof --help`. Each is followed by those below it.
std::vector<const CommandRow*> DocumentedCommands();

}  // namespace kp::cli
