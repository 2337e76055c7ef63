// The table of all commands and their flags. The parser, help, completion, the manual page and the reference read it.
// Its source is commands/*.yaml, and commands/overview.yaml describes the format.
//
// The table is parsed on first use. A correct command line of a component, as kubeproof writes it, never needs it, so
// components start without that cost.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kp::cli {

struct FlagRow {
  std::string name;    // without dashes: "namespace"
  std::string syntax;  // "-n, --namespace NAME"
  std::string value;   // "NAME" or "sim|process"; empty if the flag takes no following argument
  std::string text;
  std::string heading;  // the section of the help that lists it
  std::string letter;   // the short form, such as "n"; may be empty
  std::string values;   // the name of a list of KnownValues; may be empty
  bool hidden = false;
  bool passed_on = false;  // another program parses it
  bool shared = false;     // by all judging commands; bindings/cli/invocation/judging_flags.h parses it
};

struct ValueList {
  std::string heading;
  std::string values;  // the name of a list of KnownValues
};

struct CommandRow {
  std::string name;  // "conform", "history record" or "hunt store --soak"
  std::string summary;
  std::string examples;
  std::vector<std::string> usage;  // each without "kubeproof NAME"
  std::string description;
  std::vector<FlagRow> flags;
  std::vector<std::string> main_flags;  // the names of those that -h shows; empty for all
  std::vector<ValueList> lists;
  std::string notes;
  std::string arguments;                     // the name of a list of KnownValues; may be empty
  std::map<std::string, std::string> hints;  // advice for flags that users expect, but that do not exist
  bool internal = false;
  bool judges = false;  // it ends with a verdict

  // Finds a flag by its name or its short form. Returns null if there is none.
  const FlagRow* FindFlag(std::string_view spelling) const;
};

struct CommandGroup {
  std::string heading;
  std::vector<std::string> commands;
};

const std::vector<CommandRow>& CommandTable();
const std::vector<CommandGroup>& CommandGroups();

// Returns null if no command has this name.
const CommandRow* FindCommand(std::string_view name);

struct CommandCall {
  const CommandRow* command = nullptr;  // null if the first word names none
  std::vector<std::string> arguments;   // the words that are not part of its name
};

// Finds the longest name with which `words` begin. A flag that is part of a name may come later.
CommandCall FindCall(const std::vector<std::string>& words);

// The commands directly below `parent`, without internal ones and those that a flag selects. "" is the parent of the
// top-level commands.
std::vector<const CommandRow*> CommandsBelow(std::string_view parent);

// "run" for "chaos run".
std::string LastWordOf(const CommandRow& command);

// The error message for a word after `parent` that names no command. An empty word means that the command is missing.
std::string UnknownCommand(std::string_view parent, std::string_view word);

// "--seed" for "seed", and "-o" for "o".
std::string WithDashes(std::string_view flag);

}  // namespace kp::cli
