// Processes that use up CPUs and memory. They end with the process that started them.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

class HostLoad {
 public:
  // In the control groups of process `beside`, whose limits are then theirs as well; 0: in those of the caller.
  static Result<HostLoad> BusyCpus(int count, int beside);
  static Result<HostLoad> UsedMemory(int64_t bytes, int beside);
  // The same in a file in memory, which does not count when the kernel looks for the largest process to kill.
  static Result<HostLoad> UnmappedMemory(int64_t bytes, int beside);
  HostLoad(HostLoad&& other) noexcept : processes_(std::exchange(other.processes_, {})) {}
  HostLoad& operator=(HostLoad&&) = delete;
  ~HostLoad() { End(); }

  void End();
  // False when the kernel has ended one, which it does when memory runs out.
  bool Runs() const;
  int64_t CpuTicks() const;
  int64_t MemoryKib() const;

 private:
  explicit HostLoad(std::vector<int> processes) : processes_(std::move(processes)) {}

  std::vector<int> processes_;
};

}  // namespace kp::chaos
