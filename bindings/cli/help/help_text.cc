#include "bindings/cli/help/help_text.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "bindings/cli/help/help_page.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

constexpr size_t kLineWidth = 100;
constexpr size_t kWidestTerm = 30;  // a longer term gets a line of its own
constexpr size_t kOverviewColumn = 17;

// Appends `text` to `start`, and wraps it. Each line of the text begins at `column`.
std::string Wrapped(std::string start, size_t column, std::string_view text) {
  std::string lines;
  std::string line = std::move(start);
  if (text.empty()) return line + "\n";
  if (!line.empty() && line.size() + 2 > column) lines = std::exchange(line, "") + "\n";
  line.resize(column, ' ');
  for (const std::string_view word : Split(text, ' ')) {
    if (line.size() > column && line.size() + 1 + word.size() > kLineWidth) {
      lines += std::exchange(line, std::string(column, ' ')) + "\n";
    }
    line += (line.size() > column ? " " : "") + std::string(word);
  }
  return lines + line + "\n";
}

// The column at which the texts of the leading entries begin.
size_t TextColumn(std::span<const HelpPart> parts) {
  size_t widest = 0;
  for (const HelpPart& part : parts) {
    if (part.kind != HelpKind::kEntry) break;
    if (part.term.size() <= kWidestTerm) widest = std::max(widest, part.term.size());
  }
  return widest + 4;
}

std::string ForTerminal(std::span<const HelpPart> parts) {
  std::string text;
  size_t column = 0;
  for (size_t i = 0; i < parts.size(); ++i) {
    const HelpPart& part = parts[i];
    if (i > 0 && part.kind != HelpKind::kEntry && parts[i - 1].kind != HelpKind::kHeading) text += "\n";
    switch (part.kind) {
      case HelpKind::kHeading:
        text += part.text + ":\n";
        column = TextColumn(parts.subspan(i + 1));
        break;
      case HelpKind::kText: text += Wrapped("", 0, part.text); break;
      case HelpKind::kEntry: text += Wrapped("  " + part.term, column, part.text); break;
      case HelpKind::kVerbatim:
        for (const std::string_view line : Split(part.text, '\n')) {
          text += (line.empty() ? "" : "  ") + std::string(line) + "\n";
        }
        break;
    }
  }
  return text;
}

}  // namespace

std::string Overview() {
  std::string text =
      "kubeproof tests whether Kubernetes and your workloads behave as they should, also under faults.\n";
  std::string brief;
  for (const CommandGroup& group : CommandGroups()) {
    if (group.brief) {
      brief += Wrapped(group.heading + ":", kOverviewColumn, Join(group.commands, ", "));
      continue;
    }
    text += "\n" + group.heading + ":\n";
    for (const std::string& name : group.commands) {
      text += Wrapped("  " + name, kOverviewColumn, FindCommand(name)->summary);
    }
  }
  return text + "\n" + brief +
         "\n`kubeproof help COMMAND` shows examples and flags. `kubeproof help --all` describes every command.\n";
}

std::string AllCommands() {
  std::vector<HelpPart> parts = {{HelpKind::kHeading, "Commands"}};
  for (const CommandRow* command : DocumentedCommands()) {
    parts.push_back({HelpKind::kEntry, command->summary, command->name});
  }
  for (HelpPart& part : ProgramPage()) parts.push_back(std::move(part));
  return ForTerminal(parts);
}

std::string HelpText(const CommandRow& command) {
  // A list of one command would only cost the user another step.
  const std::vector<const CommandRow*> below = CommandsBelow(command.name);
  return ForTerminal(HelpPage(below.size() == 1 && command.flags.empty() ? *below.front() : command));
}

}  // namespace kp::cli
