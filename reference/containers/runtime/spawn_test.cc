#include "reference/containers/runtime/spawn.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <malloc.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

std::string OutputOf(const std::string& program, const std::vector<std::string>& words) {
  int ends[2];
  EXPECT_EQ(pipe2(ends, O_CLOEXEC), 0);
  const Fd reader(ends[0]);
  Fd writer(ends[1]);
  const Result<int> pid = Spawn(program, words, {kNullFile, writer.get(), writer.get()});
  EXPECT_TRUE(pid.ok()) << pid.status().ToString();
  writer.Reset();
  std::string output;
  char buffer[4096];
  for (ssize_t size = 0; (size = read(reader.get(), buffer, sizeof buffer)) > 0;) {
    output.append(buffer, static_cast<size_t>(size));
  }
  if (pid.ok()) waitpid(*pid, nullptr, 0);
  return output;
}

TEST(Spawn, AProgramHasNoEnvironmentAndBlocksNoSignal) {
  EXPECT_EQ(OutputOf("/usr/bin/env", {"env"}), "");
  sigset_t one;
  sigset_t before;
  sigemptyset(&one);
  sigaddset(&one, SIGTERM);
  sigprocmask(SIG_BLOCK, &one, &before);
  EXPECT_EQ(OutputOf("/bin/grep", {"grep", "SigBlk", "/proc/self/status"}), "SigBlk:\t0000000000000000\n");
  sigprocmask(SIG_SETMASK, &before, nullptr);
}

// A kubelet starts one for each pod, for months.
TEST(Spawn, NothingIsLeftOfAProgramThatDoesNotStart) {
  const auto start = [] { return Spawn("/none", {"none"}, {kNullFile, STDERR_FILENO}).status().message(); };
  EXPECT_EQ(start(), "start /none: no such file or directory");
  const size_t before = mallinfo2().uordblks;
  for (int i = 0; i < 100; ++i) start();
  EXPECT_LT(mallinfo2().uordblks, before + 10'000);
}

}  // namespace
}  // namespace kp::containers
