#include "reference/containers/supervisor/pause.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <utility>

#include "reference/containers/kernel/descriptors.h"

namespace kp::containers {
namespace {

constexpr unsigned kNobody = 65535;  // as upstream's

// A container that may look at processes must find nothing of the node in this one.
Status EnterNothing(const std::string& folder) {
  if (Status made = MakeFolders(folder); !made.ok()) return made;
  if (mount("pause", folder.c_str(), "tmpfs", MS_RDONLY | MS_NOSUID | MS_NODEV, "size=4k") != 0)
    return SystemError("mount on " + folder);
  if (chdir(folder.c_str()) != 0) return SystemError("enter " + folder);
  if (syscall(SYS_pivot_root, ".", ".") != 0) return SystemError("change the root");
  return umount2(".", MNT_DETACH) == 0 ? Status::Ok() : SystemError("leave the old root");
}

[[noreturn]] void Become(const std::string& folder, const Fd& lifeline) {
  Fd program(open("/proc/self/exe", O_PATH | O_CLOEXEC));
  dup2(lifeline.get(), 0);
  KeepFromProgram(1);
  Status status = EnterNothing(folder);
  if (status.ok()) {
    char* arguments[] = {const_cast<char*>(Pause::kName), nullptr};
    char* environment[] = {nullptr};
    syscall(SYS_execveat, program.get(), "", arguments, environment, AT_EMPTY_PATH);
    status = SystemError("start the pod's first process");
  }
  std::fprintf(stderr, "pod-supervisor: %s\n", status.message().c_str());
  _exit(1);
}

}  // namespace

Result<Pause> Pause::Start(const std::string& folder) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return SystemError("make a pair of sockets");
  Fd theirs(ends[0]);
  Fd ours(ends[1]);
  const auto pid =
      static_cast<int>(syscall(SYS_clone, CLONE_NEWPID | CLONE_NEWNS | SIGCHLD, nullptr, nullptr, nullptr, nullptr));
  if (pid < 0) return SystemError("start the pod's first process");
  if (pid == 0) {
    ours.Reset();
    Become(folder, theirs);
  }
  theirs.Reset();
  Pause pause(pid, std::move(ours));
  // Until it says that it is ready, it may still have the node's files and the supervisor's rights.
  char ready = 0;
  if (TEMP_FAILURE_RETRY(read(pause.lifeline_.get(), &ready, 1)) != 1) {
    return Status(Code::kInternal, "the pod's first process ended while it started");
  }
  return pause;
}

Pause::~Pause() {
  if (!lifeline_) return;  // it is another's by now
  lifeline_.Reset();
  waitpid(pid_, nullptr, 0);
}

int Pause::Run() {
  prctl(PR_SET_NAME, "pause");  // for `ps`, which has the program's file else
  signal(SIGCHLD, SIG_IGN);     // nobody needs to wait for children
  (void)!setresgid(kNobody, kNobody, kNobody);
  (void)!setresuid(kNobody, kNobody, kNobody);  // a user namespace may not have it
  if (write(0, "", 1) != 1) return 1;
  for (char nothing = 0;;) {
    const ssize_t size = read(0, &nothing, 1);
    if (size == 0 || (size < 0 && errno != EINTR)) return 0;
  }
}

}  // namespace kp::containers
