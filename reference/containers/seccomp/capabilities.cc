#include "reference/containers/seccomp/capabilities.h"

#include <algorithm>
#include <iterator>

#include "reference/base/strings.h"

namespace kp::containers {
namespace {

// In the order of their numbers. Source: Linux, include/uapi/linux/capability.h.
constexpr std::string_view kNames[] = {"CHOWN",
                                       "DAC_OVERRIDE",
                                       "DAC_READ_SEARCH",
                                       "FOWNER",
                                       "FSETID",
                                       "KILL",
                                       "SETGID",
                                       "SETUID",
                                       "SETPCAP",
                                       "LINUX_IMMUTABLE",
                                       "NET_BIND_SERVICE",
                                       "NET_BROADCAST",
                                       "NET_ADMIN",
                                       "NET_RAW",
                                       "IPC_LOCK",
                                       "IPC_OWNER",
                                       "SYS_MODULE",
                                       "SYS_RAWIO",
                                       "SYS_CHROOT",
                                       "SYS_PTRACE",
                                       "SYS_PACCT",
                                       "SYS_ADMIN",
                                       "SYS_BOOT",
                                       "SYS_NICE",
                                       "SYS_RESOURCE",
                                       "SYS_TIME",
                                       "SYS_TTY_CONFIG",
                                       "MKNOD",
                                       "LEASE",
                                       "AUDIT_WRITE",
                                       "AUDIT_CONTROL",
                                       "SETFCAP",
                                       "MAC_OVERRIDE",
                                       "MAC_ADMIN",
                                       "SYSLOG",
                                       "WAKE_ALARM",
                                       "BLOCK_SUSPEND",
                                       "AUDIT_READ",
                                       "PERFMON",
                                       "BPF",
                                       "CHECKPOINT_RESTORE"};

}  // namespace

Result<uint64_t> ParseCapabilities(const std::vector<std::string>& names) {
  uint64_t set = 0;
  for (const std::string& written : names) {
    std::string upper = written;  // as containerd takes them
    std::ranges::transform(upper, upper.begin(), [](char c) { return c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c; });
    std::string_view name = upper;
    ConsumePrefix(name, "CAP_");
    if (name == "ALL") {
      set = (uint64_t{1} << std::size(kNames)) - 1;
      continue;
    }
    const auto* found = std::ranges::find(kNames, name);
    if (found == std::end(kNames)) {
      return Status(Code::kInvalidArgument, "unknown capability " + Quote(written));
    }
    set |= uint64_t{1} << (found - std::begin(kNames));
  }
  return set;
}

uint64_t DefaultCapabilities() {
  static const uint64_t set =
      *ParseCapabilities({"CHOWN", "DAC_OVERRIDE", "FSETID", "FOWNER", "MKNOD", "NET_RAW", "SETGID", "SETUID",
                          "SETFCAP", "SETPCAP", "NET_BIND_SERVICE", "SYS_CHROOT", "KILL", "AUDIT_WRITE"});
  return set;
}

}  // namespace kp::containers
