// Source: kubernetes pkg/securitycontext/util.go, defaultMaskedPaths and defaultReadonlyPaths.
#include "reference/containers/runtime/kernel_paths.h"

#include <unistd.h>

#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

constexpr char kProcessors[] = "/sys/devices/system/cpu";

std::vector<std::string> FindHidden() {
  std::vector<std::string> paths = {"/proc/asound",     "/proc/acpi",        "/proc/interrupts",
                                    "/proc/kcore",      "/proc/keys",        "/proc/latency_stats",
                                    "/proc/timer_list", "/proc/timer_stats", "/proc/sched_debug",
                                    "/proc/scsi",       "/sys/firmware",     "/sys/devices/virtual/powercap"};
  for (const std::string& processor : FoldersIn(kProcessors)) {
    const std::string path = std::string(kProcessors) + "/" + processor + "/thermal_throttle";
    if (access(path.c_str(), F_OK) == 0) paths.push_back(path);
  }
  return paths;
}

}  // namespace

const std::vector<std::string>& HiddenKernelPaths() {
  static const std::vector<std::string> kPaths = FindHidden();
  return kPaths;
}

const std::vector<std::string>& ReadOnlyKernelPaths() {
  static const std::vector<std::string> kPaths = {"/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys",
                                                  "/proc/sysrq-trigger"};
  return kPaths;
}

}  // namespace kp::containers
