#include "chaos/agent/host/open_connections.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <string>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {

using containers::Fd;

Result<uint64_t> ResetConnectionsOf(int pid) {
  const Fd process(static_cast<int>(syscall(SYS_pidfd_open, pid, 0)));
  if (!process) return containers::SystemError("open process " + std::to_string(pid));
  uint64_t count = 0;
  for (const std::string& name : containers::NamesIn("/proc/" + std::to_string(pid) + "/fd")) {
    const Fd copy(static_cast<int>(syscall(SYS_pidfd_getfd, process.get(), ParseInt(name).value_or(-1), 0)));
    int protocol = 0;
    socklen_t size = sizeof protocol;
    if (getsockopt(copy.get(), SOL_SOCKET, SO_PROTOCOL, &protocol, &size) != 0 || protocol != IPPROTO_TCP) continue;
    sockaddr peer{};
    size = sizeof peer;
    if (getpeername(copy.get(), &peer, &size) != 0) continue;  // it listens
    // To connect to nobody aborts a connection: connect(2).
    const sockaddr nobody{.sa_family = AF_UNSPEC};
    if (connect(copy.get(), &nobody, sizeof nobody) == 0) ++count;
  }
  return count;
}

}  // namespace kp::chaos
