// Control groups, version 1 and 2 behind one face: a Cgroup is one folder in each hierarchy that matters.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::containers {

// Where groups can be made, and what the kernel controls by them there.
struct CgroupHierarchy {
  std::string folder;
  std::vector<std::string> controllers;  // "cpu", "cpuacct", "memory", "pids"
  bool unified = false;                  // version 2
};

// Of /proc/self/mountinfo and /proc/self/cgroup: hierarchies with one of the controllers above. Groups of version 1
// go below the caller's own; version 2 forbids groups beside processes, so there they go below the root, or beside that
// of a user who has settled in one of his own (delegated_group.h).
std::vector<CgroupHierarchy> ParseHierarchies(std::string_view mountinfo, std::string_view own_groups,
                                              std::string_view unified_controllers);
std::vector<CgroupHierarchy> FindHierarchies();
// Those in which the caller may make groups: none for an ordinary user.
std::vector<CgroupHierarchy> FindWritableHierarchies();

// Version 2 alone is there.
bool HasUnifiedGroups();
// What holds for every container then: memory that runs out ends all its programs, and none of them swaps. Files of its
// group, and what they hold.
std::map<std::string, std::string> UnifiedSettings();

// 0 stands for no limit.
struct CgroupLimits {
  int64_t cpu_shares = 0;        // of 1024 for one CPU
  int64_t cpu_quota_micros = 0;  // per 100 ms
  int64_t memory_bytes = 0;
  int64_t processes = 0;
};

struct CgroupUsage {
  uint64_t cpu_nanos = 0;
  uint64_t memory_bytes = 0;
  uint64_t processes = 0;
  uint64_t inactive_bytes = 0;
  uint64_t rss_bytes = 0;
  uint64_t swap_bytes = 0;
};

class Cgroup {
 public:
  // `name` may have several parts: "kubeproof/node-1/pod".
  Cgroup(std::vector<CgroupHierarchy> hierarchies, std::string name);

  // In a container with cgroup v2, it first moves the processes of the root cgroup to the cgroup "init".
  Status Create();
  // Says whether Create would work, and leaves nothing changed.
  Status Probe() const;
  // For a container. With version 2, running out of memory kills all its processes.
  Status Limit(const CgroupLimits& limits);
  // For a pod, whose other containers survive that.
  Status LimitTotal(const CgroupLimits& limits);
  // The harmless devices alone, and `others`: "b 8:16". Where version 2 is alone and the caller may not load programs
  // for the kernel, all stay as they are.
  Status LimitDevices(const std::vector<std::string>& others);
  // Takes the calling process in.
  Status Join();
  // Since its creation.
  int64_t OomKills() const;
  CgroupUsage Usage() const;
  std::vector<int> Processes() const;
  // Groups below it, by name.
  std::vector<std::string> Children() const;
  // An empty one, and no error for one that has gone. kFailedPrecondition while a process is in it.
  Status Remove();
  // The same for those above it that are empty then.
  Status RemoveUpwards();

 private:
  Status CreateIn(const CgroupHierarchy& hierarchy) const;

  std::vector<CgroupHierarchy> hierarchies_;
  std::string name_;
};

// Version 2 counts from 1 to 10000 where version 1 has shares from 2 to 262144; by the kubelet's formula.
int64_t WeightOfShares(int64_t shares);

}  // namespace kp::containers
