// docs/reference/commands.md, and the Markdown helpers of all generated pages.
#include <algorithm>
#include <map>
#include <span>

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

// The command under which the page has first explained an entry, by its term and its text.
using FirstUses = std::map<std::pair<std::string, std::string>, std::string>;

// The terms of the leading entries that one other command has explained already. There are none if their texts are
// so short that a link would save nothing.
std::vector<std::string> SharedTerms(std::span<const HelpPart> parts, const FirstUses& first_uses) {
  constexpr size_t kShortestLinkedText = 100;
  std::vector<std::string> terms;
  size_t length = 0;
  for (const HelpPart& part : parts) {
    const auto first = first_uses.find({part.term, part.text});
    if (first == first_uses.end() || first->second != first_uses.at({parts[0].term, parts[0].text})) break;
    terms.push_back(MarkdownCode(part.term));
    length += part.text.size();
  }
  return length < kShortestLinkedText ? std::vector<std::string>() : terms;
}

std::string ForMarkdown(const std::vector<HelpPart>& parts, const FirstUses& first_uses = {}) {
  std::string text;
  for (size_t i = 0; i < parts.size(); ++i) {
    const HelpPart& part = parts[i];
    if (const auto shared = SharedTerms(std::span(parts).subspan(i), first_uses); !shared.empty()) {
      text += "| " + Join(shared, ", ") + " | See " + LinkTo(first_uses.at({part.term, part.text})) + ". |\n";
      i += shared.size() - 1;
      continue;
    }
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
  std::string page = MarkdownTitle("Commands", "bindings/cli/invocation/commands");
  page += "\nThis page lists every command and flag. `kubeproof help COMMAND` prints the part about one command.\n";
  for (const CommandGroup& group : CommandGroups()) {
    page += "\n| " + group.heading + " | |\n|---|---|\n";
    for (const std::string& name : group.commands) {
      page += "| " + LinkTo(name) + " | " + MarkdownText(FindCommand(name)->summary) + " |\n";
    }
  }
  page += "\n## Global flags and exit codes\n" + ForMarkdown(ProgramPage());
  FirstUses first_uses;
  for (const CommandRow* command : DocumentedCommands()) {
    const std::vector<HelpPart> parts = HelpPage(*command);
    const bool is_nested = command->name.find(' ') != std::string::npos;
    page +=
        (is_nested ? "\n### kubeproof " : "\n## kubeproof ") + command->name + "\n" + ForMarkdown(parts, first_uses);
    for (const HelpPart& part : parts) {
      if (part.kind == HelpKind::kEntry) first_uses.try_emplace({part.term, part.text}, command->name);
    }
  }
  return page;
}

}  // namespace kp::cli
