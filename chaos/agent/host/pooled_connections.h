// The connections that were open when a proxy began, and that would bypass it.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "chaos/agent/host/packet_selection.h"

namespace kp::chaos {

class PooledConnections {
 public:
  // Takes the sockets with these inodes. Those that none of `processes` holds cannot be closed.
  void Add(const std::set<uint64_t>& inodes, const std::vector<int>& processes, Direction direction);
  // Closes those that are between two requests, as a server does after its keep-alive timeout. Their clients then
  // connect again. Needs Linux 5.6, and the right to trace the processes.
  void CloseIdle();
  uint64_t spared() const { return open_.size() + unreachable_; }

 private:
  struct Held {
    int pid;
    int descriptor;
    uint64_t inode;
    bool is_client;
  };

  std::vector<Held> open_;
  uint64_t unreachable_ = 0;
};

}  // namespace kp::chaos
