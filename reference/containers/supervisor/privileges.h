// Who a program is and what it may do: the last steps before it starts.
#pragma once

#include <string>
#include <vector>

#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

// An image's user in numbers, as the container's own /etc/passwd and /etc/group say: "", "1000", "nobody",
// "1000:staff". kInvalidArgument for a name that they do not know.
struct Identity {
  uint32_t user = 0;
  uint32_t group = 0;
  std::string home = "/";
  std::vector<uint32_t> groups = {};  // that /etc/group names the user in
};
Result<Identity> Identify(const std::string& user, const std::string& passwd, const std::string& groups);
// The IDs that Restrict gives the process.
UserReport UserOf(const ProcessSpec& process, const Identity& identity);

// Limits, folder, user, capabilities and system call filter for the calling process, for good. Its root is the
// container's already.
Status Restrict(const ProcessSpec& process, const Identity& identity);

}  // namespace kp::containers
