#include "bindings/cli/dispatch.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "bindings/cli/commands.h"
#include "bindings/cli/envtest/upstream_programs.h"
#include "bindings/cli/help/help_text.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/run_command.h"
#include "bindings/cli/spread/spread_command.h"
#include "bindings/cli/spread/spread_flags.h"
#include "chaos/mutants.h"
#include "fixtures/suggestion.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// Returns "-h", "--help" or "". What follows "--" is another program's.
std::string_view HelpFlagIn(int argc, char** argv) {
  char** const end = std::find(argv + 1, argv + argc, std::string_view("--"));
  char** const flag =
      std::find_if(argv + 1, end, [](std::string_view word) { return word == "--help" || word == "-h"; });
  return flag == end ? "" : *flag;
}

int NoSuchCommand(std::string_view name) {
  if (name == "test")
    return UsageError("this binary has no command \"test\"; in a clone of the repository, run ./kubeproof test");
  if (!name.starts_with('-')) return UsageError(UnknownCommand("", name));
  const std::string closest = fixtures::ClosestName(name, {"--help", "--mutant", "--version"});
  return UsageError(
      "unknown flag " + std::string(name) +
      (closest.empty() ? "; flags come after the command, see kubeproof --help" : "; did you mean " + closest + "?"));
}

// True for components, and for other programs that neither judge nor have a command below them that does.
bool StartsWithoutTable(const Command& program) {
  constexpr std::string_view kMayJudge[] = {
      "audit",        "chaos",        "conform",         "history",       "hunt",   "report compare",
      "tool explore", "tool mutants", "tool properties", "tool scenario", "upgrade"};
  return program.name == "chaos agent" ||
         std::ranges::none_of(kMayJudge, [&](std::string_view name) { return program.name.starts_with(name); });
}

// `argv` begins with the words of `name`.
int RunNamed(std::string_view name, int argc, char** argv, const CommandRow* judging) {
  const Command& program = *FindProgram(argc, argv);
  const auto run = [&program](int count, char** words) {
    const std::string_view spread = program.name == words[0] ? SpreadCommandOf(count, words) : "";
    return spread.empty() ? RunProgram(program, count, words) : RunSpread(spread, count, words);
  };
  return RunCommand(name, argc, argv, judging, run);
}

// The commands that test kubeproof itself are in kubeproof-tools, which only the build of a clone has.
// text of: the command table
bool IsToolOfAnotherProgram(int argc, char** argv) {
  constexpr std::string_view kTools[] = {"bench", "explore", "mutants", "properties"};
  return argc > 1 && argv[0] == std::string_view("tool") && std::ranges::contains(kTools, argv[1]) &&
         FindProgram(argc, argv) == nullptr;
}

// Replaces this process with kubeproof-tools, and returns only if that is missing.
int RunTools(std::string_view tool, char** argv) {
  std::error_code error;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", error).replace_filename("kubeproof-tools");
  execv(program.c_str(), argv);
  const std::string command = "tool " + std::string(tool);
  return UsageError(command + " tests kubeproof itself; in a clone of the repository, run ./kubeproof " + command);
}

// `argv` is the call as it was typed, in which a flag that is part of the name may come later.
int RunCall(const CommandCall& call, int argc, char** argv) {
  const CommandRow& command = *call.command;
  std::vector<std::string> words;
  for (const std::string_view word : Split(command.name, ' ')) words.emplace_back(word);
  words.append_range(call.arguments);
  std::vector<char*> pointers = PointersTo(words);
  if (!std::ranges::equal(words, std::span(argv, argv + argc))) argv = pointers.data();
  const std::string first = call.arguments.empty() ? "" : call.arguments.front();
  const bool is_misspelled = !first.empty() && !first.starts_with('-') && !CommandsBelow(command.name).empty();
  if (is_misspelled || FindProgram(argc, argv) == nullptr)
    return Complain(command.name, UnknownCommand(command.name, first), kUsage);
  return RunNamed(command.name, argc, argv, command.judges ? &command : nullptr);
}

}  // namespace

int Dispatch(int argc, char** argv) {
  // "ld.so --library-path DIRECTORY kubeproof ...", as CopyOwnBinary has prepared it.
  if (argc > 3 && std::string_view(argv[0]).ends_with("/ld.so")) return Dispatch(argc - 3, argv + 3);
  if (const Program upstream = UpstreamProgram(argv[0]); upstream != nullptr) return upstream(argc, argv);
  int next = 1;
  if (next < argc && std::string_view(argv[next]) == "--mutant") {
    if (next + 1 >= argc) return UsageError("--mutant needs the name of a deliberate bug");
#ifdef KP_NO_MUTANTS
    return UsageError("this build has no mutants");
#else
    const std::string mutant = argv[next + 1];
    const auto& mutants = chaos::BuiltinMutants();
    if (std::none_of(mutants.begin(), mutants.end(), [&](const chaos::Mutant& each) { return each.name == mutant; })) {
      return UsageError("unknown mutant '" + mutant + "'; the files in chaos/mutants list them");
    }
    SetActiveMutant(mutant);
    next += 2;
#endif
  }
  if (next >= argc) return NoSuchCommand("");
  if (IsToolOfAnotherProgram(argc - next, argv + next)) return RunTools(argv[next + 1], argv);
  const std::string_view word = argv[next];
  static char help_name[] = "help";
  static char version_name[] = "version";
  if (word == "--help" || word == "-h") argv[next] = help_name;
  if (word == "--version") argv[next] = version_name;
  const std::string_view name = argv[next];
  // The arguments of `python` are those of the interpreter, except for a single -h.
  const bool is_own = name != "python" || (argc - next == 2 && std::string_view(argv[next + 1]) == "-h");
  const std::string_view help = name == word && is_own ? HelpFlagIn(argc - next, argv + next) : "";
  const Command* program = FindProgram(argc - next, argv + next);
  if (help.empty() && program != nullptr && StartsWithoutTable(*program))
    return RunNamed(program->name, argc - next, argv + next, nullptr);
  const CommandCall call = FindCall({argv + next, argv + argc});
  if (call.command == nullptr) return NoSuchCommand(name);
  if (help.empty()) return RunCall(call, argc - next, argv + next);
  std::fputs((help == "-h" ? ShortHelpText(*call.command) : HelpText(*call.command)).c_str(), stdout);
  return kPass;
}

}  // namespace kp::cli
