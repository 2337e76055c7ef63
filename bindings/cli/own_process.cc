#include "bindings/cli/own_process.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>

#include "reference/base/check.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::cli {

namespace {

pid_t StartWork(const std::function<int()>& work) {
  std::fflush(nullptr);  // or both would print it
  const pid_t parent = getpid();
  const pid_t child = fork();
  CHECK(child >= 0) << "fork: " << std::strerror(errno);
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1);
    const int code = work();
    std::fflush(nullptr);
    _exit(code);  // not exit: the parent's objects are the parent's to destroy
  }
  return child;
}

ProcessEnd AwaitWork(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0) CHECK(errno == EINTR) << "waitpid: " << std::strerror(errno);
  if (!WIFSIGNALED(status)) return {.code = WEXITSTATUS(status)};
  const char* name = sigabbrev_np(WTERMSIG(status));
  return {.signal = name == nullptr ? "signal " + std::to_string(WTERMSIG(status)) : std::string("SIG") + name};
}

}  // namespace

ProcessEnd InOwnProcess(const std::function<int()>& work) { return AwaitWork(StartWork(work)); }

ProcessEnd InInterruptibleProcess(const std::function<int()>& work) {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGCHLD}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  const pid_t child = StartWork([&] {
    sigprocmask(SIG_UNBLOCK, &signals, nullptr);
    return work();
  });
  bool interrupted = false;
  for (siginfo_t end{}; !interrupted && end.si_pid == 0;
       waitid(P_PID, static_cast<id_t>(child), &end, WEXITED | WNOHANG | WNOWAIT)) {
    const int signal = sigwaitinfo(&signals, nullptr);
    interrupted = signal == SIGINT || signal == SIGTERM;
  }
  if (interrupted) kill(child, SIGKILL);
  ProcessEnd end = AwaitWork(child);
  end.interrupted = !end.signal.empty() && (interrupted || containers::IsInterrupted());
  // The child had its result already: the next call is to see the interruption.
  if (interrupted && !end.interrupted) raise(SIGINT);
  return end;
}

}  // namespace kp::cli
