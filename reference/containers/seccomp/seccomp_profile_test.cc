#include "reference/containers/seccomp/seccomp_profile.h"

#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <tuple>

#include "reference/containers/kernel/test_descriptors.h"
#include "reference/containers/seccomp/capabilities.h"

namespace kp::containers {
namespace {

// What a call says in a process that has this filter: its error, 0 for none, or -1 where the filter is not taken.
int ErrorUnder(const std::string& program, long (*call)()) {
  const pid_t child = fork();
  if (child == 0) {
    sock_fprog filter{static_cast<unsigned short>(program.size() / sizeof(sock_filter)),
                      reinterpret_cast<sock_filter*>(const_cast<char*>(program.data()))};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0) {
      _exit(255);
    }
    _exit(call() < 0 ? errno : 0);
  }
  int status = 0;
  waitpid(child, &status, 0);
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : 255;
  return code == 255 ? -1 : code;
}

long CloneWithUserNamespace() {
  const long pid = syscall(SYS_clone, CLONE_NEWUSER | SIGCHLD, nullptr, nullptr, nullptr, nullptr);
  if (pid == 0) _exit(0);
  return pid;
}
long CloneThree() { return syscall(SYS_clone3, nullptr, 0); }
long PlainFork() {
  const long pid = syscall(SYS_clone, SIGCHLD, nullptr, nullptr, nullptr, nullptr);
  if (pid == 0) _exit(0);
  return pid;
}

TEST(SeccompProfile, KeepsContainersFromMakingNamespaces) {
  const Result<std::string> program = DefaultSeccompProgram(0);
  ASSERT_TRUE(program.ok()) << program.status().ToString();
  EXPECT_EQ(ErrorUnder(*program, PlainFork), 0);
  EXPECT_EQ(ErrorUnder(*program, CloneWithUserNamespace), EPERM);
  EXPECT_EQ(ErrorUnder(*program, [] { return syscall(SYS_unshare, CLONE_NEWUSER); }), EPERM);
  // Its flags cannot be looked at: the C library falls back to clone.
  EXPECT_EQ(ErrorUnder(*program, CloneThree), ENOSYS);
}

TEST(SeccompProfile, LetsAdministratorsMakeThem) {
  const Result<std::string> program = DefaultSeccompProgram(*ParseCapabilities({"SYS_ADMIN"}));
  ASSERT_TRUE(program.ok()) << program.status().ToString();
  EXPECT_EQ(ErrorUnder(*program, CloneThree), EINVAL);
}

TEST(SeccompProfile, IsMadeInAFile) {
  TryWithFewDescriptors([] { return DefaultSeccompProgram(0).status(); });
}

// Each call has arguments that nobody may make.
TEST(SeccompProfile, CapabilitiesStandForCalls) {
  const std::tuple<const char*, long (*)(), int> calls[] = {
      {"SYS_PTRACE", [] { return syscall(SYS_kcmp, 0, 0, 99, 0, 0); }, ESRCH},
      {"SYS_TIME", [] { return syscall(SYS_clock_settime, 99, nullptr); }, EINVAL},
      {"SYS_NICE", [] { return syscall(SYS_get_mempolicy, nullptr, nullptr, 0, 0, 99); }, EINVAL},
      {"SYS_CHROOT", [] { return syscall(SYS_chroot, "/no/such/folder"); }, ENOENT},
  };
  for (const auto& [capability, call, error] : calls) {
    EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(0), call), EPERM) << capability;
    EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({capability})), call), error) << capability;
    EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({"SYS_ADMIN"})), call), EPERM) << capability;
    EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({"CHOWN"})), call), EPERM) << capability;
  }
  const auto events = [] { return syscall(SYS_perf_event_open, nullptr, 0, 0, 0, 0); };
  EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(0), events), EPERM);
  EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({"PERFMON"})), events), EFAULT);
  EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({"SYS_ADMIN"})), events), EFAULT);
  const auto keys = [] { return syscall(SYS_keyctl, -1, 0, 0, 0, 0); };
  EXPECT_EQ(ErrorUnder(*DefaultSeccompProgram(*ParseCapabilities({"ALL"})), keys), EPERM) << "nobody's";
}

TEST(SeccompProfile, LetsDebuggersLook) {
  const std::string program = *DefaultSeccompProgram(0);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_process_vm_readv, 0, nullptr, 0, nullptr, 0, -1); }), EINVAL);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_ptrace, PTRACE_TRACEME, 0, 0, 0); }), 0);
}

TEST(SeccompProfile, LooksAtArguments) {
  const std::string program = *DefaultSeccompProgram(0);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_personality, 0xffffffff); }), 0);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_personality, PER_LINUX32); }), 0);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_personality, ADDR_NO_RANDOMIZE); }), EPERM);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_socket, AF_UNIX, SOCK_STREAM, 0); }), 0);
  EXPECT_EQ(ErrorUnder(program, [] { return syscall(SYS_socket, AF_VSOCK, SOCK_STREAM, 0); }), EPERM);
}

}  // namespace
}  // namespace kp::containers
