// The containers of pods on this node, found without the API server and without the container runtime.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace kp::chaos {

struct PodContainer {
  std::string id;
  int pid = 0;  // its oldest process
};

// Returns the running containers by "POD-UID/NAME". A container that its runtime is still setting up is left out.
std::map<std::string, PodContainer> FindPodContainers();

// Returns the innermost container ID in the text of /proc/PID/cgroup, or an empty string.
std::string ContainerIdIn(std::string_view cgroups);
// Returns "POD-UID/NAME" for the text of /proc/PID/mountinfo, or an empty string. A kubelet mounts a termination log
// into each container, and the source of that mount has both parts.
std::string ContainerKeyIn(std::string_view mountinfo);

}  // namespace kp::chaos
