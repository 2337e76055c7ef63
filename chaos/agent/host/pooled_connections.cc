#include "chaos/agent/host/pooled_connections.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <string>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {
namespace {

uint64_t SocketInodeAt(int pid, int descriptor) {
  struct stat file {};
  const std::string path = "/proc/" + std::to_string(pid) + "/fd/" + std::to_string(descriptor);
  return stat(path.c_str(), &file) == 0 && S_ISSOCK(file.st_mode) ? file.st_ino : 0;
}

// A connection is idle if the server was the last to send, a moment ago. The kernel's times are too coarse for a fast
// server, so the numbers of segments break a tie.
bool IsBetweenRequests(int connection, bool is_client) {
  // Indexes of 32-bit words in struct tcp_info of linux/tcp.h, which has more fields than that of glibc.
  constexpr size_t kMsSinceSent = 11;
  constexpr size_t kMsSinceReceived = 13;
  constexpr size_t kSegmentsReceived = 38;
  constexpr size_t kSegmentsSent = 39;
  constexpr uint32_t kQuietMs = 10;
  uint32_t info[kSegmentsSent + 1] = {};
  socklen_t size = sizeof info;
  if (getsockopt(connection, IPPROTO_TCP, TCP_INFO, info, &size) != 0) return false;
  const uint32_t since_request = info[is_client ? kMsSinceSent : kMsSinceReceived];
  const uint32_t since_response = info[is_client ? kMsSinceReceived : kMsSinceSent];
  const bool is_answered =
      info[is_client ? kSegmentsReceived : kSegmentsSent] >= info[is_client ? kSegmentsSent : kSegmentsReceived];
  return since_response >= kQuietMs &&
         (since_response < since_request || (since_response == since_request && is_answered));
}

}  // namespace

void PooledConnections::Add(const std::set<uint64_t>& inodes, const std::vector<int>& processes, Direction direction) {
  std::set<uint64_t> left = inodes;
  for (const int pid : processes) {
    for (const std::string& name : containers::NamesIn("/proc/" + std::to_string(pid) + "/fd")) {
      const auto descriptor = static_cast<int>(ParseInt(name).value_or(-1));
      const uint64_t inode = SocketInodeAt(pid, descriptor);
      if (left.erase(inode) > 0) open_.push_back({pid, descriptor, inode, direction == Direction::kOut});
    }
  }
  unreachable_ += left.size();
}

void PooledConnections::CloseIdle() {
  std::erase_if(open_, [](const Held& held) {
    if (SocketInodeAt(held.pid, held.descriptor) != held.inode) return true;
    const containers::Fd process(static_cast<int>(syscall(SYS_pidfd_open, held.pid, 0)));
    const containers::Fd copy(static_cast<int>(syscall(SYS_pidfd_getfd, process.get(), held.descriptor, 0)));
    const bool is_same = SocketInodeAt(getpid(), copy.get()) == held.inode;
    return is_same && IsBetweenRequests(copy.get(), held.is_client) && shutdown(copy.get(), SHUT_RDWR) == 0;
  });
}

}  // namespace kp::chaos
