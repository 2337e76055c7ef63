#include "bindings/cli/dispatch.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <set>
#include <string>
#include <vector>

#include "bindings/cli/commands.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

struct Outcome {
  int code;
  std::string out;
  std::string err;
};

Outcome RunKubeproof(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), "kubeproof");
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  const int code = Dispatch(static_cast<int>(argv.size()), argv.data());
  std::fflush(stdout);
  return {code, testing::internal::GetCapturedStdout(), testing::internal::GetCapturedStderr()};
}

Outcome RunLine(const std::string& line) {
  const std::vector<std::string_view> words = Split(line, ' ');
  return RunKubeproof({words.begin(), words.end()});
}

TEST(Dispatch, SaysInOneLineWhatIsWrongWithACommandLine) {
  struct {
    std::vector<std::string> arguments;
    std::string error;
  } cases[] = {
      {{}, "kubeproof: missing command; see kubeproof --help\n"},
      {{"conquer"}, "kubeproof: unknown command \"conquer\"; see kubeproof --help\n"},
      {{"--fast"}, "kubeproof: unknown flag --fast; flags come after the command, see kubeproof --help\n"},
      {{"--mutant"}, "kubeproof: --mutant needs the name of a deliberate bug\n"},
      {{"--mutant", "some-bug", "version"},
       "kubeproof: unknown mutant 'some-bug'; the files in chaos/mutants list them\n"},
      {{"version", "now"}, "kubeproof version: takes no arguments, got 'now'\n"},
      {{"tool", "version", "now"}, "kubeproof version: takes no arguments, got 'now'\n"},
      {{"history"}, "kubeproof history: missing command; expected one of record, check\n"},
      {{"conform", "lsit"}, "kubeproof conform: unknown command \"lsit\"; did you mean \"list\"?\n"},
      {{"behaviours"}, "kubeproof: unknown command \"behaviours\"; see kubeproof --help\n"},
      {{"conform", "--focus=gc/"}, "kubeproof conform: unknown flag --focus\n"},
      {{"conform", "-v", "list"}, "kubeproof conform: unexpected argument \"list\"\n"},
      {{"record"}, "kubeproof: unknown command \"record\"; did you mean \"history record\"?\n"},
      {{"hunt", "store", "--seed=2", "--soak", "--cycels=1"},
       "kubeproof hunt store --soak: unknown flag --cycels; did you mean --cycles?\n"},
  };
  for (const auto& c : cases) {
    const Outcome outcome = RunKubeproof(c.arguments);
    EXPECT_EQ(outcome.code, 2) << c.error;
    EXPECT_EQ(outcome.err, c.error);
    EXPECT_EQ(outcome.out, "");
  }
}

TEST(Dispatch, ExplainTellsAMissingNameFromAMissingFile) {
  const std::string home = getenv("HOME") != nullptr ? getenv("HOME") : "";
  setenv("HOME", "/nonexistent", 1);
  unsetenv("KUBECONFIG");
  EXPECT_EQ(RunKubeproof({"tool", "explain", "scheduling", "pod"}).code, 2);
  setenv("KUBECONFIG", "/nonexistent/config", 1);
  EXPECT_EQ(RunKubeproof({"tool", "explain", "scheduling", "pod"}).code, 3);
  unsetenv("KUBECONFIG");
  EXPECT_EQ(RunKubeproof({"tool", "explain", "scheduling", "pod", "--kubeconfig", "/nonexistent/config"}).code, 3);
  setenv("HOME", home.c_str(), 1);
}

TEST(Dispatch, EverySubcommandShowsItsFlags) {
  for (const Command& command : Commands()) {
    if (command.name == "python") continue;  // becomes the interpreter, whose flags they are
    const Outcome outcome = RunLine(std::string(command.name) + " --help");
    EXPECT_EQ(outcome.code, 0) << command.name;
    EXPECT_NE(outcome.out.find("\nUsage:\n  kubeproof " + std::string(command.name)), std::string::npos) << outcome.out;
    EXPECT_EQ(outcome.err, "");
  }
}

TEST(Dispatch, ShortHelpOfEveryCommandFitsOneScreen) {
  for (const CommandRow& command : CommandTable()) {
    const std::string text = RunLine(command.name + " -h").out;
    EXPECT_LE(std::ranges::count(text, '\n'), 40) << text;
    for (const std::string_view line : Split(text, '\n')) EXPECT_LE(line.size(), 120U) << line;
    EXPECT_TRUE(text.starts_with(command.summary)) << text;
    for (const FlagRow& flag : command.flags) {
      const bool is_named = text.find(WithDashes(flag.name)) != std::string::npos;
      EXPECT_TRUE(is_named || flag.hidden || command.name.starts_with("tool component"))
          << flag.syntax << " in " << command.name;
    }
    EXPECT_TRUE(text.ends_with("`kubeproof help " + command.name + "` has all flags and details.\n")) << text;
  }
}

TEST(Dispatch, SubcommandsHaveOneNameEach) {
  std::set<std::string_view> names;
  for (const Command& command : Commands()) EXPECT_TRUE(names.insert(command.name).second) << command.name;
}

#ifndef KP_NO_MUTANTS
TEST(Dispatch, MutantFlagSwitchesTheMutantOn) {
  EXPECT_EQ(RunKubeproof({"--mutant", "wal-skip-checksum", "version"}).code, 0);
  EXPECT_EQ(ActiveMutant(), "wal-skip-checksum");
  SetActiveMutant("");
}
#endif

}  // namespace
}  // namespace kp::cli
