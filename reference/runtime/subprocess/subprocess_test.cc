#include "reference/runtime/subprocess/subprocess.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <sstream>

#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/subprocess/forked_start.h"

namespace kp::runtime {
namespace {

TEST(Subprocess, PassesArgumentsAndEnvironmentUnchanged) {
  const char* script =
      R"([ "$#" = 3 ] && [ -z "$1" ] && [ "$2" = '"a b"' ] && [ "$3" = "$ADDED" ] && [ -n "$PATH" ] && exit 7)";
  Result<Subprocess> shell =
      Subprocess::Start({"sh", "-c", script, "sh", "", "\"a b\"", "x y"}, {.environment = {{"ADDED", "x y"}}});
  ASSERT_TRUE(shell.ok()) << shell.status().ToString();
  EXPECT_EQ(shell->Wait(), 7);
  EXPECT_FALSE(shell->Running());
}

TEST(Subprocess, ReportsTheSignalThatEndedIt) {
  Result<Subprocess> sleeper = Subprocess::Start({"sleep", "600"}, {.dies_with_parent = true});
  ASSERT_TRUE(sleeper.ok());
  EXPECT_TRUE(sleeper->Running());
  sleeper->Signal(SIGTERM);
  EXPECT_EQ(sleeper->Wait(), 128 + SIGTERM);
}

TEST(Subprocess, AMissingProgramIsAnErrorAndLeavesNoChild) {
  for (const char* program : {"/no/such/program", "no-such-program"}) {
    EXPECT_EQ(Subprocess::Start({program}).status().message(), "No such file or directory");
  }
  EXPECT_EQ(waitpid(-1, nullptr, WNOHANG), -1);
}

const std::vector<std::string> kOwnCommand = {"/proc/self/exe", "--gtest_filter=-*", "", "a b"};
constexpr int kAsAfterExec = 42;
int closed_by_exec = -1;
int kept_by_exec = -1;

// Returns kAsAfterExec, or the number of the first difference. An exec would run no tests and return 0.
int CompareWithExec(int argc, char** argv) {
  using std::operator""s;
  if (std::vector<std::string>(argv, argv + argc) != kOwnCommand || argv[argc] != nullptr) return 1;
  if (fcntl(closed_by_exec, F_GETFD) != -1) return 2;
  if (fcntl(kept_by_exec, F_GETFD) != 0) return 3;
  std::ostringstream shown;
  shown << std::ifstream("/proc/self/cmdline").rdbuf();
  if (shown.str() != "/proc/self/exe\0--gtest_filter=-*\0\0a b\0"s) return 4;
  return ForkedStarts::AppliesTo(kOwnCommand) ? 5 : kAsAfterExec;
}

int ExitCodeOf(const std::vector<std::string>& command, SubprocessOptions options = {}) {
  options.output = options.errors = SubprocessOptions::kNothing;
  return Subprocess::Start(command, options)->Wait();
}

TEST(ForkedStarts, AChildHasTheCommandLineAndDescriptorsOfAnExec) {
  unsigned size = 0;
  if (prctl(PR_SET_MM, PR_SET_MM_MAP_SIZE, &size, 0, 0) != 0) GTEST_SKIP() << "this kernel cannot set a command line";
  closed_by_exec = open("/dev/null", O_RDONLY | O_CLOEXEC);
  kept_by_exec = open("/dev/null", O_RDONLY);
  const ForkedStarts forked(CompareWithExec);
  EXPECT_EQ(ExitCodeOf(kOwnCommand), kAsAfterExec);
  close(closed_by_exec);
  close(kept_by_exec);
}

TEST(ForkedStarts, OtherProgramsAndEnvironmentsAreExecuted) {
  {
    const ForkedStarts forked(CompareWithExec);
    EXPECT_EQ(ExitCodeOf({"sh", "-c", "exit 7"}), 7);
    EXPECT_EQ(ExitCodeOf(kOwnCommand, {.environment = {{"ADDED", "1"}}}), 0);
  }
  EXPECT_EQ(ExitCodeOf(kOwnCommand), 0);
}

TEST(ForkedStarts, AProcessWithThreadsExecutes) {
  posix::PosixEnv env({.name = "test"});
  bool computed = false;
  env.Compute([] {}, [&computed] { computed = true; });
  ASSERT_TRUE(env.RunUntil([&] { return computed; }, 60s).ok());
  const ForkedStarts forked(CompareWithExec);
  EXPECT_EQ(ExitCodeOf(kOwnCommand), 0);
}

}  // namespace
}  // namespace kp::runtime
