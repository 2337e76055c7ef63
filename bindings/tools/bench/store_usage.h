// What the processes of a store cost, as the kernel says.
#pragma once

#include <memory>
#include <vector>

#include "fixtures/backends/stores/store_group.h"

namespace kp::cli {

// That a process has used since it began, in all its threads.
double CpuSecondsOf(int pid);

// What processes have used since they began; differences of two are what something cost.
struct StoreUsage {
  double cpu_seconds = 0;
  double written_bytes = 0;   // handed to the block layer, as /proc/PID/io counts
  double syncs = 0;           // fsync and fdatasync calls
  double resident_bytes = 0;  // now
  bool syncs_known = false;

  StoreUsage operator-(const StoreUsage& earlier) const;
};

// Counts the sync calls of a process from its tracepoints. Without the right to use them it knows nothing.
class SyncCounter {
 public:
  explicit SyncCounter(int pid);
  ~SyncCounter();
  SyncCounter(const SyncCounter&) = delete;
  SyncCounter& operator=(const SyncCounter&) = delete;
  bool known() const { return !descriptors_.empty(); }
  double Read() const;

 private:
  std::vector<int> descriptors_;
};

// Counts syncs from its making on, of the members that ran then.
class StoreMeter {
 public:
  explicit StoreMeter(const fixtures::StoreGroup& group);
  // All members together.
  StoreUsage Read() const;

 private:
  struct Member {
    int pid;
    std::unique_ptr<SyncCounter> syncs;
  };
  std::vector<Member> members_;
};

}  // namespace kp::cli
