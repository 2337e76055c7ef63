#include "bindings/cli/invocation/command_table.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "fixtures/suggestion.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::cli {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedCommands();

namespace {

using api::Value;
using FlagSets = std::map<std::string, Value>;

struct Table {
  std::vector<CommandRow> commands;
  std::vector<CommandGroup> groups;
};

std::vector<std::string> StringsOf(const Value& list) {
  std::vector<std::string> strings;
  for (const Value& item : list.items()) strings.push_back(item.str());
  return strings;
}

FlagRow ParseFlagRow(const Value& item) {
  FlagRow row{
      .values = item["values"].str(), .hidden = item["hidden"].AsBool(), .passed_on = item["passedOn"].AsBool()};
  for (const api::Member& member : item.members()) {
    if (!member.key.text().starts_with('-')) continue;
    row.syntax = member.key.text();
    row.text = member.value.str();
  }
  CHECK(!row.text.empty()) << "a flag of the command table has no text: " << api::ToYaml(item);
  std::string_view rest = row.syntax;
  if (rest.substr(2).starts_with(", ")) {
    row.letter = rest.substr(1, 1);
    rest.remove_prefix(4);
  }
  rest.remove_prefix(rest.find_first_not_of('-'));
  row.name = rest.substr(0, rest.find_first_of(" =["));
  rest.remove_prefix(row.name.size());
  if (ConsumePrefix(rest, " ")) row.value = rest;
  return row;
}

// The first row with a name wins, so a command can reword a flag of a set that it includes.
void AddFlagRows(const Value& items, const FlagSets& sets, std::string heading, bool hidden, CommandRow& command) {
  for (const Value& item : items.items()) {
    if (item.Has("heading")) {
      heading = item["heading"].str();
    } else if (item.Has("include")) {
      AddFlagRows(sets.at(item["include"].str()), sets, heading, hidden || item["hidden"].AsBool(), command);
    } else if (FlagRow row = ParseFlagRow(item); command.FindFlag(row.name) == nullptr) {
      row.heading = heading;
      row.hidden |= hidden;
      command.flags.push_back(std::move(row));
    }
  }
}

CommandRow ParseCommandRow(const Value& item, const FlagSets& sets) {
  CommandRow command{.name = item["name"].str(),
                     .summary = item["summary"].str(),
                     .examples = item["examples"].str(),
                     .usage = StringsOf(item["usage"]),
                     .description = item["description"].str(),
                     .main_flags = StringsOf(item["main"]),
                     .notes = item["notes"].str(),
                     .arguments = item["arguments"].str(),
                     .internal = item["internal"].AsBool(),
                     .judges = item["judges"].AsBool()};
  AddFlagRows(item["flags"], sets, "Flags", /*hidden=*/false, command);
  const size_t own = command.flags.size();
  if (command.judges) AddFlagRows(sets.at("judging"), sets, "Findings", /*hidden=*/false, command);
  for (size_t i = own; i < command.flags.size(); ++i) command.flags[i].shared = true;
  for (const Value& list : item["lists"].items())
    command.lists.push_back({list["heading"].str(), list["values"].str()});
  for (const api::Member& hint : item["hints"].members()) command.hints.emplace(hint.key.text(), hint.value.str());
  return command;
}

Table ParseCommandTable() {
  std::vector<Value> files;
  FlagSets sets;
  for (const auto& [name, text] : EmbeddedCommands()) {
    const Result<Value> file = api::ParseYaml(text);
    CHECK(file.ok()) << name << ": " << file.status().message();
    files.push_back(*file);
    for (const api::Member& set : (*file)["flagSets"].members()) sets.emplace(set.key.text(), set.value);
  }
  Table table;
  for (const Value& file : files) {
    for (const Value& item : file["commands"].items()) table.commands.push_back(ParseCommandRow(item, sets));
    for (const Value& group : file["groups"].items()) {
      table.groups.push_back({group["heading"].str(), StringsOf(group["commands"])});
    }
  }
  return table;
}

const Table& ParsedTable() {
  static const auto* table = new Table(ParseCommandTable());
  return *table;
}

// Returns the other words if `words` have this name. What follows "--" is another program's.
std::optional<std::vector<std::string>> WithoutName(std::string_view name, std::vector<std::string> words) {
  for (const std::string_view part : Split(name, ' ')) {
    const auto end = std::ranges::find(words, "--");
    const auto found = std::find(words.begin(), end, part);
    if (found == end || (found != words.begin() && !part.starts_with('-'))) return std::nullopt;
    words.erase(found);
  }
  return words;
}

// Finds "history record" for "record", and "conform" for "confrom".
std::string CommandMeantBy(std::string_view word, const std::vector<std::string>& names) {
  for (const CommandRow& command : CommandTable()) {
    if (!command.internal && LastWordOf(command) == word) return command.name;
  }
  return fixtures::ClosestName(word, names);
}

}  // namespace

const FlagRow* CommandRow::FindFlag(std::string_view spelling) const {
  const auto found = std::ranges::find_if(
      flags, [spelling](const FlagRow& row) { return row.name == spelling || row.letter == spelling; });
  return spelling.empty() || found == flags.end() ? nullptr : &*found;
}

const std::vector<CommandRow>& CommandTable() { return ParsedTable().commands; }
const std::vector<CommandGroup>& CommandGroups() { return ParsedTable().groups; }

const CommandRow* FindCommand(std::string_view name) {
  const auto found = std::ranges::find(CommandTable(), name, &CommandRow::name);
  return found == CommandTable().end() ? nullptr : &*found;
}

CommandCall FindCall(const std::vector<std::string>& words) {
  CommandCall call{.arguments = words};
  for (const CommandRow& command : CommandTable()) {
    auto rest = WithoutName(command.name, words);
    if (rest && rest->size() < call.arguments.size()) call = {&command, *std::move(rest)};
  }
  return call;
}

std::vector<const CommandRow*> CommandsBelow(std::string_view parent) {
  const std::string prefix = parent.empty() ? "" : std::string(parent) + " ";
  std::vector<const CommandRow*> below;
  for (const CommandRow& command : CommandTable()) {
    const std::string word = LastWordOf(command);
    if (!command.internal && command.name == prefix + word && !word.starts_with('-')) below.push_back(&command);
  }
  return below;
}

std::string LastWordOf(const CommandRow& command) { return command.name.substr(command.name.rfind(' ') + 1); }

std::string UnknownCommand(std::string_view parent, std::string_view word) {
  std::vector<std::string> names;
  for (const CommandRow* command : CommandsBelow(parent)) names.push_back(LastWordOf(*command));
  const std::string advice = parent.empty() ? "; see kubeproof --help" : "; expected one of " + Join(names, ", ");
  if (word.empty() || word.starts_with('-')) return "missing command" + advice;
  const std::string meant = parent.empty() ? CommandMeantBy(word, names) : fixtures::ClosestName(word, names);
  return "unknown command " + Quote(word) + (meant.empty() ? advice : "; did you mean " + Quote(meant) + "?");
}

std::string WithDashes(std::string_view flag) { return (flag.size() == 1 ? "-" : "--") + std::string(flag); }

}  // namespace kp::cli
