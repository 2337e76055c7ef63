#include "reference/containers/seccomp/seccomp_profile.h"

#include <linux/sched.h>
#include <sys/personality.h>
#include <sys/socket.h>

#include <cerrno>
#include <vector>

#include "reference/containers/seccomp/capabilities.h"
#include "reference/containers/seccomp/seccomp_filter.h"

namespace kp::containers {
namespace {

// Calls that are for containers with one of these capabilities, or for none.
// Source: containerd contrib/seccomp/seccomp_default.go. That one is a list of the calls that are for all; here calls
// newer than it are for all too.
struct Restricted {
  std::vector<std::string> capabilities;
  std::vector<const char*> calls;
};

const std::vector<Restricted>& RestrictedCalls() {
  static const std::vector<Restricted> calls = {
      {{}, {"_sysctl",        "add_key",    "io_uring_enter",  "io_uring_register",
            "io_uring_setup", "kexec_load", "kexec_file_load", "keyctl",
            "migrate_pages",  "move_pages", "nfsservctl",      "pivot_root",
            "request_key",    "swapoff",    "swapon",          "sysfs",
            "userfaultfd",    "uselib",     "ustat",           "vm86"}},
      {{"SYS_ADMIN"},
       {"fanotify_init", "fsconfig", "fsmount", "fsopen", "fspick", "lookup_dcookie", "mount", "mount_setattr",
        "move_mount", "open_tree", "quotactl", "quotactl_fd", "setdomainname", "sethostname", "setns", "umount",
        "umount2", "unshare"}},
      {{"BPF", "SYS_ADMIN"}, {"bpf"}},
      {{"DAC_READ_SEARCH"}, {"open_by_handle_at"}},
      {{"PERFMON", "SYS_ADMIN"}, {"perf_event_open"}},
      {{"SYS_BOOT"}, {"reboot"}},
      {{"SYS_CHROOT"}, {"chroot"}},
      {{"SYS_MODULE"}, {"delete_module", "finit_module", "init_module"}},
      {{"SYS_NICE"}, {"get_mempolicy", "mbind", "set_mempolicy", "set_mempolicy_home_node"}},
      {{"SYS_PACCT"}, {"acct"}},
      {{"SYS_PTRACE"}, {"kcmp", "pidfd_getfd", "process_madvise"}},
      {{"SYS_RAWIO"}, {"ioperm", "iopl"}},
      {{"SYS_TIME"}, {"clock_settime", "settimeofday"}},
      {{"SYS_TTY_CONFIG"}, {"vhangup"}},
      {{"SYSLOG", "SYS_ADMIN"}, {"syslog"}}};
  return calls;
}

constexpr scmp_datum_t kNamespaces =
    CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET;

// Of the kinds of process that personality() makes, the usual one, 32 bits and the names of Linux 2.6 are for all; so
// is the question which it is, with all bits set.
constexpr scmp_datum_t kQuestion = 1U << 31;
constexpr scmp_datum_t kOtherPersonalities = ~(kQuestion | PER_LINUX32 | UNAME26) & 0xffffffff;

// Refuses the call to those whose first argument has one of `flags`, and none of `except`.
int RefuseFlags(scmp_filter_ctx filter, int call, scmp_datum_t flags, scmp_datum_t except) {
  int error = 0;
  for (scmp_datum_t flag = 1; flag <= flags && error == 0; flag <<= 1) {
    if ((flag & flags) == 0) continue;
    error = seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), call, 1, SCMP_A0(SCMP_CMP_MASKED_EQ, flag | except, flag));
  }
  return error;
}

int AddRules(scmp_filter_ctx filter, uint64_t capabilities) {
  int error = RefuseFlags(filter, SCMP_SYS(personality), kOtherPersonalities, kQuestion);
  if (error == 0) {
    error = seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), SCMP_SYS(socket), 1, SCMP_A0(SCMP_CMP_EQ, AF_VSOCK));
  }
  for (const Restricted& restricted : RestrictedCalls()) {
    if ((capabilities & *ParseCapabilities(restricted.capabilities)) != 0) continue;
    for (const char* call : restricted.calls) {
      const int number = seccomp_syscall_resolve_name(call);
      if (number == __NR_SCMP_ERROR) continue;  // newer than the library
      if (error == 0) error = seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), number, 0);
    }
  }
  if ((capabilities & *ParseCapabilities({"SYS_ADMIN"})) != 0 || error != 0) return error;
  // A filter cannot look into clone3's argument; without it the C library asks for clone, whose flags it can see.
  error = seccomp_rule_add(filter, SCMP_ACT_ERRNO(ENOSYS), SCMP_SYS(clone3), 0);
  return error == 0 ? RefuseFlags(filter, SCMP_SYS(clone), kNamespaces, 0) : error;
}

}  // namespace

Result<std::string> DefaultSeccompProgram(uint64_t capabilities) {
  const SeccompFilter filter(SCMP_ACT_ALLOW);
  const int error = seccomp_arch_add(filter.get(), kThirtyTwoBits);
  return filter.Finish(error == 0 ? AddRules(filter.get(), capabilities) : error);
}

}  // namespace kp::containers
