// A filter of system calls while it is being made.
#pragma once

#include <seccomp.h>

#include <cstdint>
#include <string>

#include "reference/base/status.h"

namespace kp::containers {

// Programs for 32 bits, which the same processor runs: their calls have other numbers.
#ifdef __x86_64__
inline constexpr uint32_t kThirtyTwoBits = SCMP_ARCH_X86;
inline constexpr char kThirtyTwoBitsName[] = "SCMP_ARCH_X86";
#else
inline constexpr uint32_t kThirtyTwoBits = SCMP_ARCH_ARM;
inline constexpr char kThirtyTwoBitsName[] = "SCMP_ARCH_ARM";
#endif

class SeccompFilter {
 public:
  // What becomes of calls that no rule is about.
  explicit SeccompFilter(uint32_t otherwise);
  ~SeccompFilter() { seccomp_release(filter_); }
  SeccompFilter(const SeccompFilter&) = delete;
  SeccompFilter& operator=(const SeccompFilter&) = delete;

  scmp_filter_ctx get() const { return filter_; }
  // The program for the kernel (BPF). `error` is libseccomp's, of the rules: 0 or below.
  Result<std::string> Finish(int error) const;

 private:
  scmp_filter_ctx filter_;
};

}  // namespace kp::containers
