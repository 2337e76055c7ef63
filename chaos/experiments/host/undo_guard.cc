#include "chaos/experiments/host/undo_guard.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <utility>

#include "chaos/experiments/host/run_cleanup.h"
#include "reference/base/check.h"
#include "reference/containers/kernel/descriptors.h"

namespace kp::chaos {
namespace {

constexpr char kAllIsUndone = '.';

void UndoOrphanedRun(const Ground& ground, const std::string& run_id) {
  const auto say = [](const std::string& text) { std::fprintf(stderr, "kubeproof chaos: %s\n", text.c_str()); };
  const auto on_run = [&](const OpenRun& run, const Result<RunCleanup>& cleanup) {
    say(cleanup.ok() ? run.experiment.name + ", begun " + run.started + ": undone" : cleanup.status().message());
  };
  const auto reached = ReachCluster(ground);
  const Status read = reached.ok() ? CleanUpRuns(*reached->cluster, ground, {run_id, /*has_ended=*/true, on_run, say})
                                   : reached.status();
  if (!read.ok()) say(read.message());
}

// Not in the group of the terminal, whose Ctrl-C ends its parent.
[[noreturn]] void Guard(int line, const Ground& ground, const std::string& run_id) {
  setsid();
  // It must not keep the parent's connections open, nor the line of an earlier guard.
  line = dup2(line, STDERR_FILENO + 1);
  containers::CloseFrom(line + 1);
  char word = 0;
  ssize_t size = 0;
  do size = read(line, &word, 1);
  while (size < 0 && errno == EINTR);
  if (size != 1) UndoOrphanedRun(ground, run_id);
  _exit(0);
}

}  // namespace

UndoGuard::UndoGuard(const Ground& ground, const std::string& run_id, const std::string& ns) {
  int ends[2];
  CHECK(pipe2(ends, O_CLOEXEC) == 0) << "pipe: " << std::strerror(errno);
  std::fflush(nullptr);  // or both would print it
  guard_ = fork();
  CHECK(guard_ >= 0) << "fork: " << std::strerror(errno);
  if (guard_ == 0) {
    close(ends[1]);
    Guard(ends[0], {.kubeconfig = ground.kubeconfig, .context = ground.context, .ns = ns}, run_id);
  }
  close(ends[0]);
  line_ = ends[1];
}

void UndoGuard::UndoNow() { close(std::exchange(line_, -1)); }

UndoGuard::~UndoGuard() {
  (void)!write(line_, &kAllIsUndone, 1);
  close(line_);
  while (waitpid(guard_, nullptr, 0) < 0 && errno == EINTR) continue;
}

}  // namespace kp::chaos
