#include "chaos/agent/host/stopped_threads.h"

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>

#include "chaos/agent/host/processes.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {

StoppedThreads::~StoppedThreads() {
  // One that has not stopped yet goes on with the end of this process.
  for (const int thread : threads_) ptrace(PTRACE_DETACH, thread, nullptr, nullptr);
}

// A thread that runs may begin others, so that it takes a look at all until there is no new one.
Status StoppedThreads::Stop(const std::vector<int>& processes) {
  TakeEnded();
  for (bool is_new = true; is_new;) {
    is_new = false;
    for (const int process : processes) {
      for (const int thread : ThreadsOf(process)) {
        if (threads_.contains(thread)) continue;
        if (ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) != 0) {
          if (errno == ESRCH || StatOf(thread).state == 'Z') continue;
          if (errno == EPERM)
            return {Code::kFailedPrecondition, "a process is already being traced, or tracing it is not permitted"};
          return containers::SystemError("stop a thread");
        }
        ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
        threads_.insert(thread);
        is_new = true;
      }
    }
  }
  return Status::Ok();
}

size_t StoppedThreads::Count() const {
  return static_cast<size_t>(std::ranges::count_if(threads_, [](int thread) { return StatOf(thread).state == 't'; }));
}

// The parent of a process that was killed hears of it when this one has.
void StoppedThreads::TakeEnded() {
  std::erase_if(threads_, [](int thread) {
    siginfo_t found{};
    if (waitid(P_PID, static_cast<id_t>(thread), &found, WEXITED | WNOHANG | __WALL) != 0) return true;
    return found.si_pid == thread && found.si_code != CLD_TRAPPED && found.si_code != CLD_STOPPED;
  });
}

}  // namespace kp::chaos
