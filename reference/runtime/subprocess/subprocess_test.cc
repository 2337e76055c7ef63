#include "reference/runtime/subprocess/subprocess.h"

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <csignal>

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

}  // namespace
}  // namespace kp::runtime
