// docs/reference/commands.md, and the Markdown helpers of all generated pages.
#include <algorithm>

#include "bindings/cli/help/help_page.h"
#include "bindings/cli/help/reference_pages.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

std::string LinkTo(const std::string& command) {
  std::string anchor = "kubeproof-" + command;
  std::ranges::replace(anchor, ' ', '-');
  return "[" + MarkdownCode(command) + "](#" + anchor + ")";
}

std::string ForMarkdown(const std::vector<HelpPart>& parts) {
  std::string text;
  for (size_t i = 0; i < parts.size(); ++i) {
    const HelpPart& part = parts[i];
    const bool starts_table = i + 1 < parts.size() && parts[i + 1].kind == HelpKind::kEntry;
    switch (part.kind) {
      case HelpKind::kHeading:
        text += starts_table ? "\n| " + MarkdownText(part.text) + " | |\n|---|---|\n" : "\n**" + part.text + "**\n";
        break;
      case HelpKind::kText: text += "\n" + MarkdownText(part.text) + "\n"; break;
      case HelpKind::kVerbatim: text += "\n```text\n" + part.text + "\n```\n"; break;
      case HelpKind::kEntry: {
        const bool is_nested_command = part.term.find(' ') != std::string::npos && FindCommand(part.term) != nullptr;
        text += "| " + (is_nested_command ? LinkTo(part.term) : MarkdownCode(part.term)) + " | " +
                MarkdownText(part.text) + " |\n";
        break;
      }
    }
  }
  return text;
}

}  // namespace

std::string MarkdownTitle(std::string_view title, std::string_view source) {
  return "# " + std::string(title) + "\n\n<!-- Generated from " + std::string(source) +
         ". Do not edit. To update: ./kubeproof help --markdown all --out docs/reference -->\n";
}

std::string MarkdownText(std::string_view text) {
  constexpr std::string_view kSpecial = "*_<[$";
  std::string escaped;
  bool is_code = false;
  for (const char c : Trim(text)) {
    is_code ^= c == '`';
    if (c == '|' || (!is_code && kSpecial.find(c) != std::string_view::npos)) escaped += '\\';
    escaped += c == '\n' ? ' ' : c;
  }
  return escaped;
}

std::string MarkdownCode(std::string_view text) { return MarkdownText("`" + std::string(text) + "`"); }

std::string CommandsPage() {
  std::string page = MarkdownTitle("Commands", "fixtures/options/commands");
  page += "\nThis page lists every command and flag. `kubeproof help COMMAND` prints the same text in a terminal.\n";
  for (const CommandGroup& group : CommandGroups()) {
    page += "\n| " + group.heading + " | |\n|---|---|\n";
    for (const std::string& name : group.commands) {
      page += "| " + LinkTo(name) + " | " + MarkdownText(FindCommand(name)->summary) + " |\n";
    }
  }
  page += "\n## Global flags and exit codes\n" + ForMarkdown(ProgramPage());
  for (const CommandRow* command : DocumentedCommands()) {
    const bool is_nested = command->name.find(' ') != std::string::npos;
    page +=
        (is_nested ? "\n### kubeproof " : "\n## kubeproof ") + command->name + "\n" + ForMarkdown(HelpPage(*command));
  }
  return page;
}

}  // namespace kp::cli
