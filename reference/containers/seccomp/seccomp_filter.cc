#include "reference/containers/seccomp/seccomp_filter.h"

#include <sys/mman.h>
#include <unistd.h>

#include "reference/base/check.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {

SeccompFilter::SeccompFilter(uint32_t otherwise) : filter_(seccomp_init(otherwise)) {
  CHECK(filter_ != nullptr) << "no memory";
}

Result<std::string> SeccompFilter::Finish(int error) const {
  // A tree in place of a list: this runs before every system call.
  if (error == 0) error = seccomp_attr_set(filter_, SCMP_FLTATR_CTL_OPTIMIZE, 2);
  const Fd file(memfd_create("seccomp", MFD_CLOEXEC));
  if (error == 0) error = seccomp_export_bpf(filter_, file.get());
  if (error != 0) return SystemError("make the system call filter", -error);
  return ReadFile("/proc/self/fd/" + std::to_string(file.get()));
}

}  // namespace kp::containers
