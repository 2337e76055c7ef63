#include "chaos/experiments/host/undo_guard.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "reference/base/check.h"

namespace kp::cli {
namespace {

constexpr char kAllIsUndone = '.';

// Not in the group of the terminal, whose Ctrl-C ends its parent.
[[noreturn]] void Guard(int line, const std::vector<std::string>& flags) {
  setsid();
  char word = 0;
  ssize_t size = 0;
  do size = read(line, &word, 1);
  while (size < 0 && errno == EINTR);
  if (size == 1) _exit(0);
  std::vector<std::string> words = {"kubeproof", "chaos", "clean", "--has-ended"};
  words.insert(words.end(), flags.begin(), flags.end());
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& each : words) arguments.push_back(each.data());
  arguments.push_back(nullptr);
  execv("/proc/self/exe", arguments.data());
  _exit(1);
}

}  // namespace

UndoGuard::UndoGuard(const std::vector<std::string>& flags) {
  int ends[2];
  CHECK(pipe2(ends, O_CLOEXEC) == 0) << "pipe: " << std::strerror(errno);
  std::fflush(nullptr);  // or both would print it
  guard_ = fork();
  CHECK(guard_ >= 0) << "fork: " << std::strerror(errno);
  if (guard_ == 0) {
    close(ends[1]);
    Guard(ends[0], flags);
  }
  close(ends[0]);
  line_ = ends[1];
}

UndoGuard::~UndoGuard() {
  (void)!write(line_, &kAllIsUndone, 1);
  close(line_);
  while (waitpid(guard_, nullptr, 0) < 0 && errno == EINTR) continue;
}

}  // namespace kp::cli
