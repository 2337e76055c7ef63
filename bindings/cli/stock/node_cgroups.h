// The cgroups of a node with a stock kubelet: one in each hierarchy of this machine. The node's cgroup namespace
// begins there, so the kubelet can change nothing above them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::cli {

struct NodeCgroup {
  std::string directory;    // on this machine
  std::string mount_name;   // "cpu,cpuacct", below /sys/fs/cgroup; "" for cgroup v2
  std::string controllers;  // the options that mount it: "cpu,cpuacct" or "none,name=systemd"
};

// From /proc/self/mountinfo and /proc/self/cgroup. With cgroup v1 they are below the caller's own. cgroup v2 allows
// no children of a cgroup that has processes, so there it is below the root.
std::vector<NodeCgroup> PlanNodeCgroups(std::string_view mountinfo, std::string_view own_cgroups,
                                        const std::string& name);

Status CreateNodeCgroups(const std::vector<NodeCgroup>& cgroups);
// Moves the caller into them.
Status JoinNodeCgroups(const std::vector<NodeCgroup>& cgroups);
// In the node's mount and cgroup namespaces.
Status MountNodeCgroups(const std::vector<NodeCgroup>& cgroups);
// In the node's mount namespace: moves the caller to the node's first process.
Status JoinMountedCgroups();
// With all cgroups below them. False while one still has a process.
bool RemoveNodeCgroups(const std::vector<NodeCgroup>& cgroups);

}  // namespace kp::cli
