#include "bindings/cli/dispatch.h"

#include <algorithm>
#include <cstdio>
#include <span>
#include <string>
#include <vector>

#include "bindings/cli/envtest/upstream_programs.h"
#include "bindings/cli/help/help_text.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "bindings/cli/invocation/piped_arguments.h"
#include "bindings/cli/invocation/report_directory.h"
#include "bindings/cli/spread/spread_command.h"
#include "bindings/cli/spread/spread_flags.h"
#include "chaos/mutants.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/host/secrets/terminal.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/input_size.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/runs/earlier_run.h"

namespace kp::cli {
namespace {

// Returns "-h", "--help" or "". What follows "--" is another program's.
std::string_view HelpFlagIn(int argc, char** argv) {
  char** const end = std::find(argv + 1, argv + argc, std::string_view("--"));
  char** const flag =
      std::find_if(argv + 1, end, [](std::string_view word) { return word == "--help" || word == "-h"; });
  return flag == end ? "" : *flag;
}

int UsageError(const std::string& message) {
  std::fprintf(stderr, "kubeproof: %s\n", message.c_str());
  return kUsage;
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

// The other commands print what users pass on unchanged, such as manifests, kubeconfigs and converted histories.
// text of: the command table
bool JudgesForeignInput(std::string_view name) {
  constexpr std::string_view kNames[] = {"audit",   "chaos audit",     "chaos plan",     "chaos run", "chaos traffic",
                                         "conform", "conform compare", "history record", "upgrade"};
  return std::ranges::contains(kNames, name) || name.starts_with("hunt ");
}

// True for components, and for other programs that neither judge nor have a command below them that does.
bool StartsWithoutTable(const Command& program) {
  constexpr std::string_view kMayJudge[] = {
      "audit",        "chaos",        "conform",         "history",       "hunt",   "report compare",
      "tool explore", "tool mutants", "tool properties", "tool scenario", "upgrade"};
  return program.name == "chaos agent" ||
         std::ranges::none_of(kMayJudge, [&](std::string_view name) { return program.name.starts_with(name); });
}

// `judging` is null for a command that gives no verdict.
int ReadAndRun(std::string_view name, int argc, char** argv, const CommandRow* judging) {
  // `history check` reads a history once, as it arrives, and it can be large.
  if (name != "python" && name != "history check") {
    const size_t limit = name == "image" ? SIZE_MAX : api::kLargestInput;  // an image archive is not text
    const Status buffered = BufferPipedArguments(argc, argv, limit, /*for_children=*/name == "up");
    if (!buffered.ok()) return UsageError(buffered.message());
  }
  const Command& program = *FindProgram(argc, argv);
  const auto run = [&program](int count, char** words) {
    const std::string_view spread = program.name == words[0] ? SpreadCommandOf(count, words) : "";
    return spread.empty() ? RunProgram(program, count, words) : RunSpread(spread, count, words);
  };
  return judging != nullptr ? RunJudgingCommand(*judging, argc, argv, run) : run(argc, argv);
}

std::vector<char*> PointersTo(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

// `argv` begins with the words of `name`.
int RunNamed(std::string_view name, int argc, char** argv, const CommandRow* judging) {
  const bool is_filtered = JudgesForeignInput(name);
  const std::vector<std::string> given(argv, argv + argc);
  const Result<std::vector<std::string>> restored =
      is_filtered || judging != nullptr ? fixtures::RestoredArguments(given) : given;
  std::vector<std::string> words = restored.ok() ? *restored : given;
  std::vector<char*> pointers = PointersTo(words);
  if (words != given) argv = pointers.data();
  reports::SetOwnCommand(words);
  if (is_filtered) {
    fixtures::HideValuesOfArguments(words);
    fixtures::FilterStandardStreams();
  }
  const auto run = [&] {
    if (!restored.ok()) return Complain(name, reports::Printable(restored.status().message()), kUsage);
    return ReadAndRun(name, argc, argv, judging);
  };
  return judging != nullptr ? RunInOwnDirectory(*judging, words, run) : run();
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
