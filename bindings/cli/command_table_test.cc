// The command table agrees with the code of the commands.
#include "bindings/cli/invocation/command_table.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "bindings/cli/commands.h"
#include "bindings/cli/help/completion.h"
#include "bindings/cli/help/help_page.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "bindings/tools/tool_commands.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// The table also has the commands of kubeproof-tools, so the tests of this program get them.
const bool kHasTools = (AddToolCommands(), true);

struct BoundFlags {
  std::string command;  // the name that the parser was given
  std::map<std::string, Flags::Accepted> flags;
};

std::vector<std::string> WordsOfName(const CommandRow& command) {
  const std::vector<std::string_view> words = Split(command.name, ' ');
  return {words.begin(), words.end()};
}

// Returns null for a command that only groups others, for which Dispatch answers itself.
const Command* ProgramOf(const CommandRow& command) {
  std::vector<std::string> words = WordsOfName(command);
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  return FindProgram(static_cast<int>(argv.size()), argv.data());
}

// Starts the command with a flag that ends it as soon as it parses its command line.
BoundFlags FlagsBoundBy(const CommandRow& command) {
  BoundFlags bound;
  Flags::ObserveParsers([&bound](const Flags& flags) {
    bound.command = flags.command();
    for (const Flags::Accepted& flag : flags.all()) bound.flags.emplace(flag.name, flag);
  });
  std::vector<std::string> words = WordsOfName(command);
  if (command.name == "tool component store restore") words.emplace_back("snapshot.db");
  words.emplace_back("--no-such-flag");
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  std::vector<char*> argv;
  for (std::string& word : words) argv.push_back(word.data());
  RunProgram(*FindProgram(static_cast<int>(argv.size()), argv.data()), static_cast<int>(argv.size()), argv.data());
  testing::internal::GetCapturedStdout();
  testing::internal::GetCapturedStderr();
  Flags::ObserveParsers(nullptr);
  return bound;
}

TEST(CommandTable, HasExactlyTheFlagsThatCommandsBind) {
  for (const CommandRow& command : CommandTable()) {
    if (command.name == "python" || command.name == "child") continue;  // they execute another program
    if (ProgramOf(command) == nullptr) continue;
#ifdef KP_NO_MUTANTS
    if (command.name == "tool mutants") continue;
#endif
    SCOPED_TRACE("kubeproof " + command.name + " in bindings/cli/invocation/commands");
    const BoundFlags bound = FlagsBoundBy(command);
    for (const auto& [name, flag] : bound.flags) {
      EXPECT_TRUE(!flag.has_effect || command.FindFlag(name) != nullptr) << "--" << name << " has no row";
    }
    bool needs_name = !command.hints.empty();
    for (const FlagRow& row : command.flags) {
      if (row.passed_on || row.shared) continue;
      needs_name |= !row.letter.empty();
      const auto flag = bound.flags.find(row.name);
      if (flag == bound.flags.end()) {
        ADD_FAILURE() << row.syntax << " is never bound";
        continue;
      }
      EXPECT_TRUE(flag->second.has_effect) << row.syntax << " is ignored";
      EXPECT_EQ(flag->second.is_switch, row.value.empty()) << row.syntax;
    }
    EXPECT_TRUE(!needs_name || bound.command == command.name) << "its Flags must be given its name";
  }
}

TEST(CommandTable, HasExactlyTheCommandsOfTheProgram) {
  for (const CommandRow& command : CommandTable())
    EXPECT_TRUE(ProgramOf(command) != nullptr || !CommandsBelow(command.name).empty()) << command.name;
  for (const Command& command : Commands()) EXPECT_NE(FindCommand(command.name), nullptr) << command.name;
}

TEST(CommandTable, DocumentsEveryCommandButInternalOnes) {
  const std::vector<const CommandRow*> documented = DocumentedCommands();
  for (const CommandRow& command : CommandTable()) {
    const CommandRow* parent = FindCommand(command.name.substr(0, command.name.rfind(' ')));
    const bool is_hidden = command.internal || (parent != nullptr && parent->internal);
    EXPECT_EQ(std::ranges::count(documented, &command), is_hidden ? 0 : 1) << command.name;
    EXPECT_TRUE(command.internal || !command.examples.empty()) << command.name << " has no examples";
  }
}

// Where one of them makes no sense, a hint says what to use instead.
TEST(CommandTable, GivesEveryJudgingCommandTheSameFlags) {
  for (const CommandRow& command : CommandTable()) {
    if (!command.judges) continue;
    for (const std::string_view name : kJudgingFlags) {
      const FlagRow* flag = command.FindFlag(name);
      const bool is_shown = flag != nullptr && flag->name == name && !flag->hidden;
      const bool may_lack = name == "only" || name == "dry-run";
      EXPECT_TRUE(is_shown || (may_lack && command.hints.contains(std::string(name)))) << command.name << ": " << name;
    }
    EXPECT_EQ(command.FindFlag("o")->value, "text|json|sarif") << command.name;
    EXPECT_EQ(command.FindFlag("v"), command.FindFlag("verbose")) << command.name;
  }
}

TEST(CommandTable, HasNoFlagWhoseValuesOrCommandAReportWouldPublish) {
  for (const CommandRow& command : CommandTable()) {
    for (const FlagRow& flag : command.flags) {
      const bool is_private = (flag.value.contains("=VALUE") && !flag.name.ends_with("-labels")) ||
                              flag.value == "COMMAND" || flag.value.starts_with("FLAG");
      if (!command.judges || !is_private) continue;
      EXPECT_FALSE(fixtures::ArgumentsWithoutValues({"--" + flag.name, "a=b c"}).back().contains('b')) << flag.name;
    }
  }
}

TEST(CommandTable, RefersOnlyToListsThatExist) {
  for (const CommandRow& command : CommandTable()) {
    std::set<std::string> lists = {command.arguments};
    for (const FlagRow& flag : command.flags) lists.insert(flag.values);
    for (const ValueList& list : command.lists) lists.insert(list.values);
    lists.erase("");
    lists.erase("mutants");  // empty in a build without them
    for (const std::string& list : lists) EXPECT_FALSE(KnownValues(list).empty()) << command.name << ": " << list;
  }
}

// `call` is the text after "kubeproof ".
void ExpectCurrentFlags(std::string_view call) {
  const std::vector<std::string_view> words = Split(call.substr(0, call.find_first_of("|)")), ' ');
  const auto [command, arguments] = FindCall({words.begin(), words.end()});
  ASSERT_NE(command, nullptr) << call;
  EXPECT_TRUE(call.starts_with(command->name)) << call;
  for (std::string_view word : arguments) {
    if (word == "--" || command->name == "python") break;
    if (!ConsumePrefix(word, "--")) continue;
    const std::string_view name = word.substr(0, word.find('='));
    const FlagRow* flag = command->FindFlag(name);
    EXPECT_TRUE(flag != nullptr && flag->name == name && !flag->hidden) << "--" << name << " in " << call;
  }
}

TEST(CommandTable, HasExamplesWithCurrentNamesAndFlags) {
  constexpr std::string_view kProgram = "kubeproof ";
  for (const CommandRow& command : CommandTable()) {
    for (const std::string_view line : Split(command.examples, '\n')) {
      const size_t at = line.find(kProgram);
      if (at != line.npos && !line.starts_with('#')) ExpectCurrentFlags(line.substr(at + kProgram.size()));
    }
  }
}

}  // namespace
}  // namespace kp::cli
