#include "bindings/cli/dispatch.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <set>
#include <string>
#include <vector>

#include "bindings/cli/commands.h"
#include "reference/base/mutant.h"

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
  EXPECT_EQ(RunKubeproof({"explain", "scheduling", "pod"}).code, 2);
  setenv("KUBECONFIG", "/nonexistent/config", 1);
  EXPECT_EQ(RunKubeproof({"explain", "scheduling", "pod"}).code, 3);
  unsetenv("KUBECONFIG");
  EXPECT_EQ(RunKubeproof({"explain", "scheduling", "pod", "--kubeconfig", "/nonexistent/config"}).code, 3);
  setenv("HOME", home.c_str(), 1);
}

TEST(Dispatch, EverySubcommandShowsItsFlags) {
  for (const Command& command : Commands()) {
    if (command.name == "python") continue;  // becomes the interpreter, whose flags they are
    const Outcome outcome = RunKubeproof({std::string(command.name), "--help"});
    EXPECT_EQ(outcome.code, 0) << command.name;
    EXPECT_NE(outcome.out.find("\nUsage:\n  kubeproof " + std::string(command.name)), std::string::npos) << outcome.out;
    EXPECT_EQ(outcome.err, "");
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
