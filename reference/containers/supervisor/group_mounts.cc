// Source: containerd internal/cri/opts/spec_linux_opts.go (WithMounts), runc libcontainer/rootfs_linux.go
// (mountCgroupV1, mountCgroupV2).
#include "reference/containers/supervisor/group_mounts.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/user_namespace.h"
#include "reference/containers/supervisor/mounting.h"

namespace kp::containers {
namespace {

constexpr std::string_view kPlace = "/sys/fs/cgroup";

// In lines of "4:memory:/some/group", the group of a hierarchy with these mount options.
std::string OwnGroupIn(std::string_view own_groups, const std::vector<std::string_view>& options) {
  for (std::string_view line : Split(own_groups, '\n')) {
    const auto parts = Split(line, ':');
    if (parts.size() < 3 || parts[1].empty()) continue;
    if (std::ranges::find(options, Split(parts[1], ',')[0]) != options.end()) return std::string(parts[2]);
  }
  return "/";
}

Status MountHierarchies(const std::string& place, unsigned long flags) {
  const auto mountinfo = ReadFile("/proc/self/mountinfo");
  const auto own_groups = ReadFile("/proc/self/cgroup");
  if (!mountinfo.ok() || !own_groups.ok()) return mountinfo.ok() ? own_groups.status() : mountinfo.status();
  Status status = Mount("tmpfs", place, "tmpfs", kHarmless, "mode=755");
  for (const GroupMount& group : GroupMountsOf(*mountinfo, *own_groups)) {
    if (!status.ok()) return status;
    const std::string target = place + "/" + group.name;
    if (mkdir(target.c_str(), 0755) != 0) return SystemError("make " + target);
    status = Mount(group.source.c_str(), target, nullptr, MS_BIND | MS_REC, nullptr);
    if (status.ok()) status = Mount(group.source.c_str(), target, nullptr, MS_REMOUNT | MS_BIND | flags, nullptr);
    // Each controller has a name of its own, too.
    for (std::string_view controller : Split(group.name, ',')) {
      if (controller == group.name || !status.ok()) continue;
      const std::string link = place + "/" + std::string(controller);
      if (symlink(group.name.c_str(), link.c_str()) != 0) status = SystemError("link " + link);
    }
  }
  return status.ok() ? Mount("tmpfs", place, nullptr, MS_REMOUNT | MS_BIND | flags, nullptr) : status;
}

}  // namespace

std::vector<GroupMount> GroupMountsOf(std::string_view mountinfo, std::string_view own_groups) {
  std::vector<GroupMount> groups;
  for (std::string_view line : Split(mountinfo, '\n')) {
    // "36 32 0:31 / /sys/fs/cgroup/memory rw,relatime shared:14 - cgroup cgroup rw,memory"
    const size_t dash = line.find(" - cgroup ");
    if (dash == std::string_view::npos) continue;
    const auto before = Split(line.substr(0, dash), ' ');
    const auto after = Split(line.substr(dash + 3), ' ');
    if (before.size() < 5 || after.size() < 3) continue;
    std::string_view name = before[4];
    if (!ConsumePrefix(name, kPlace) || !ConsumePrefix(name, "/")) continue;
    const std::string own = OwnGroupIn(own_groups, Split(after[2], ','));
    // What the mount shows begins at its root.
    std::string_view rest = own;
    if (before[3] != "/") ConsumePrefix(rest, before[3]);
    groups.push_back({std::string(name), std::string(before[4]) + (rest == "/" ? "" : std::string(rest))});
  }
  return groups;
}

Status MountGroups(const std::string& root, GroupAccess access) {
  const std::string place = root + std::string(kPlace);
  // The root of a user namespace has no groups to show, nor does a kernel without them.
  if (InUserNamespace() || ::access(place.c_str(), F_OK) != 0) return Status::Ok();
  const unsigned long flags = kHarmless | (access == GroupAccess::kReadOnly ? uint64_t{MS_RDONLY} : 0);
  if (!HasUnifiedGroups()) return MountHierarchies(place, flags);
  return Mount("cgroup", place, "cgroup2", flags, nullptr);
}

}  // namespace kp::containers
