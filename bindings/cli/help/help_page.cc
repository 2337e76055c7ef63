#include "bindings/cli/help/help_page.h"

#include <algorithm>
#include <string_view>

#include "bindings/cli/help/completion.h"
#include "reference/base/check.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

using Parts = std::vector<HelpPart>;

// Empty lines separate blocks. An indented block is shown as it is, and any other is a paragraph.
void AddProse(std::string_view text, Parts& parts) {
  bool starts_block = true;
  for (std::string_view line : Split(text, '\n')) {
    const bool is_indented = ConsumePrefix(line, "  ");
    if (starts_block && !line.empty()) {
      parts.push_back({is_indented ? HelpKind::kVerbatim : HelpKind::kText, std::string(line)});
    } else if (!line.empty()) {
      parts.back().text += (parts.back().kind == HelpKind::kVerbatim ? "\n" : " ") + std::string(line);
    }
    starts_block = line.empty();
  }
}

void AddUsage(const CommandRow& command, Parts& parts) {
  std::vector<std::string> lines;
  for (const std::string& arguments : command.usage) lines.push_back("kubeproof " + command.name + " " + arguments);
  if (lines.empty()) lines.push_back("kubeproof " + command.name + (command.flags.empty() ? "" : " [flags]"));
  parts.push_back({HelpKind::kHeading, "Usage"});
  parts.push_back({HelpKind::kVerbatim, Join(lines, "\n")});
}

void AddFlagEntries(const CommandRow& command, Parts& parts) {
  std::string heading;
  for (const FlagRow& flag : command.flags) {
    if (flag.hidden) continue;
    if (flag.heading != heading) parts.push_back({HelpKind::kHeading, flag.heading});
    heading = flag.heading;
    parts.push_back({HelpKind::kEntry, flag.text, flag.syntax});
  }
}

void AddCommandEntries(const CommandRow& command, Parts& parts) {
  const std::vector<const CommandRow*> below = CommandsBelow(command.name);
  if (!below.empty()) parts.push_back({HelpKind::kHeading, "Commands"});
  for (const CommandRow* each : below) parts.push_back({HelpKind::kEntry, each->summary, each->name});
}

// Every flag is at least named, so that nobody concludes from the short help that it does not exist.
void AddMainFlags(const CommandRow& command, Parts& parts) {
  const bool is_short = !command.main_flags.empty();
  std::vector<const FlagRow*> shown;
  for (const std::string& name : command.main_flags) shown.push_back(command.FindFlag(name));
  std::vector<std::string> shared;
  std::vector<std::string> others;
  std::string heading;
  for (const FlagRow& flag : command.flags) {
    if (flag.hidden || std::ranges::count(shown, &flag) > 0) continue;
    if (!is_short || (command.judges && flag.name == "only")) {
      shown.push_back(&flag);
    } else if (command.judges && std::ranges::count(kJudgingFlags, flag.name) > 0) {
      shared.push_back(WithDashes(flag.name) + (flag.value.empty() ? "" : " " + flag.value));
    } else {
      // The heading says what a bare name is for.
      if (flag.heading != heading && flag.heading != "Flags") others.push_back("(" + flag.heading + ")");
      heading = flag.heading;
      others.push_back(WithDashes(flag.name));
    }
  }
  if (!shown.empty()) parts.push_back({HelpKind::kHeading, is_short ? "Main flags" : "Flags"});
  for (const FlagRow* flag : shown) {
    CHECK(flag != nullptr) << "a main flag of " << command.name << " has no row";
    const size_t stop = flag->text.find(". ");
    parts.push_back(
        {HelpKind::kEntry, flag->text.substr(0, stop == std::string::npos ? stop : stop + 1), flag->syntax});
  }
  std::string text = shared.empty() ? ""
                                    : "Shared flags: " + Join(shared, ", ") +
                                          ". A run's directory has report.html, junit.xml and results.json. ";
  // The components have too many, which users know from Kubernetes and etcd.
  // text of: the command table
  if (!others.empty() && !command.name.starts_with("tool component")) text += "Other flags: " + Join(others, " ");
  if (!text.empty()) parts.push_back({HelpKind::kText, std::string(Trim(text))});
}

HelpPart NamesIn(const ValueList& list) {
  std::vector<std::string> words;
  for (const Candidate& value : KnownValues(list.values)) words.push_back(value.word);
  return {HelpKind::kText, list.heading + ": " + Join(words, ", ") + "."};
}

void AddWithDescendants(const CommandRow& command, std::vector<const CommandRow*>& commands) {
  commands.push_back(&command);
  for (const CommandRow& each : CommandTable()) {
    if (!each.internal && each.name == command.name + " " + LastWordOf(each)) AddWithDescendants(each, commands);
  }
}

}  // namespace

std::vector<HelpPart> HelpPage(const CommandRow& command) {
  Parts parts = {{HelpKind::kText, command.summary + "."}};
  if (!command.examples.empty()) {
    parts.push_back({HelpKind::kHeading, "Examples"});
    parts.push_back({HelpKind::kVerbatim, std::string(Trim(command.examples))});
  }
  AddUsage(command, parts);
  AddProse(command.description, parts);
  AddCommandEntries(command, parts);
  AddFlagEntries(command, parts);
  for (const ValueList& list : command.lists) {
    const std::vector<Candidate> values = KnownValues(list.values);
    if (values.front().text.empty()) {
      parts.push_back(NamesIn(list));
      continue;
    }
    parts.push_back({HelpKind::kHeading, list.heading});
    for (const Candidate& value : values) parts.push_back({HelpKind::kEntry, value.text, value.word});
  }
  AddProse(command.notes, parts);
  return parts;
}

std::vector<HelpPart> ShortHelpPage(const CommandRow& command) {
  Parts parts = {{HelpKind::kText, command.summary + "."}};
  AddProse(command.description.substr(0, command.description.find("\n\n")), parts);
  std::vector<std::string> examples;
  for (const std::string_view line : Split(command.examples, '\n')) {
    if (!line.empty()) examples.emplace_back(line);
  }
  if (!examples.empty()) {
    parts.push_back({HelpKind::kHeading, "Examples"});
    parts.push_back({HelpKind::kVerbatim, Join(examples, "\n")});
  }
  // Otherwise the examples and the list of commands show the form of the arguments.
  if ((command.main_flags.empty() || command.usage.size() == 1) && CommandsBelow(command.name).empty())
    AddUsage(command, parts);
  AddCommandEntries(command, parts);
  AddMainFlags(command, parts);
  for (const ValueList& list : command.lists) parts.push_back(NamesIn(list));
  parts.push_back({HelpKind::kText, "`kubeproof help " + command.name + "` has all flags and details."});
  return parts;
}

std::vector<HelpPart> ProgramPage() {
  return {
      {HelpKind::kHeading, "Global flags"},
      {HelpKind::kEntry, "Show the examples and main flags of a command.", "-h"},
      {HelpKind::kEntry, "Show all of its help.", "--help"},
      {HelpKind::kEntry, "Enable a deliberate bug, to see whether a test detects it. Write it before the command.",
       "--mutant NAME"},
      {HelpKind::kText,
       "Write a value as --flag VALUE or --flag=VALUE. Turn a switch off with --flag=false. A DURATION needs a unit, "
       "as "
       "in 500ms, 30s, 5m or 1h30m."},
      {HelpKind::kHeading, "Exit codes"},
      {HelpKind::kEntry, "Everything passed.", "0"},
      {HelpKind::kEntry, "A check failed.", "1"},
      {HelpKind::kEntry, "The command line or an input file is wrong.", "2"},
      {HelpKind::kEntry, "The environment has a problem, such as an unreachable cluster or a missing program.", "3"},
      {HelpKind::kEntry, "There is no verdict: the run timed out, was interrupted or was inconclusive.", "4"},
  };
}

std::vector<const CommandRow*> DocumentedCommands() {
  std::vector<const CommandRow*> commands;
  for (const CommandGroup& group : CommandGroups()) {
    for (const std::string& name : group.commands) AddWithDescendants(*FindCommand(name), commands);
  }
  commands.push_back(FindCommand("help"));
  return commands;
}

}  // namespace kp::cli
