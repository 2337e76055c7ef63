// Makes the kernel kill a process because its control group has run out of memory.
#pragma once

#include <string>
#include <utility>

#include "chaos/agent/host/load.h"
#include "chaos/agent/host/undo_journal.h"

namespace kp::chaos {

// The bytes that the container of a process may still use. Returns 0 if that is not known.
int64_t MemoryRoomOf(int pid, const std::vector<std::string>& containers);

class MemorySqueeze {
 public:
  // Lowers the limit of the group to a little more than it uses, and exceeds it. The record restores the limit.
  static Result<MemorySqueeze> Begin(int pid, const std::vector<std::string>& containers, UndoRecord& record);

  // Frees the memory when the process has ended.
  void Look();
  bool has_killed() const { return has_killed_; }

 private:
  MemorySqueeze(int pid, std::string events, int64_t kills, HostLoad load)
      : pid_(pid), events_(std::move(events)), kills_before_(kills), load_(std::move(load)) {}

  int pid_;
  std::string events_;  // the file that counts kills
  int64_t kills_before_;
  HostLoad load_;
  bool has_killed_ = false;
};

}  // namespace kp::chaos
