#include "bindings/cli/stock/node_cgroups.h"

#include <sys/mount.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

constexpr char kCgroupRoot[] = "/sys/fs/cgroup";
constexpr char kInitCgroup[] = "/init";  // cgroup v2: the leaf that has the node's own processes

bool IsUnified(const std::vector<NodeCgroup>& cgroups) { return cgroups.front().mount_name.empty(); }

Status CopyFromParent(const std::string& directory, const std::string& file) {
  const Result<std::string> value = containers::ReadFile(directory + "/../" + file);
  return value.ok() ? containers::WriteSetting(directory + "/" + file, *value) : value.status();
}

Status DelegateControllers(const std::string& directory) {
  const Result<std::string> available = containers::ReadFile(directory + "/cgroup.controllers");
  if (!available.ok()) return available.status();
  std::string enabled;
  for (const std::string_view controller : Split(Trim(*available), ' ')) enabled += " +" + std::string(controller);
  return containers::WriteSetting(directory + "/cgroup.subtree_control", enabled);
}

Status MountCgroup(const std::string& type, const std::string& path, const std::string& options) {
  if (Status made = containers::MakeFolders(path); !made.ok()) return made;
  if (mount(type.c_str(), path.c_str(), type.c_str(), 0, options.c_str()) == 0) return Status::Ok();
  return containers::SystemError("mount " + path);
}

bool RemoveCgroupTree(const std::string& directory) {
  for (const std::string& child : containers::FoldersIn(directory)) RemoveCgroupTree(directory + "/" + child);
  return rmdir(directory.c_str()) == 0 || errno == ENOENT;
}

}  // namespace

std::vector<NodeCgroup> PlanNodeCgroups(std::string_view mountinfo, std::string_view own_cgroups,
                                        const std::string& name) {
  std::vector<NodeCgroup> cgroups;
  for (const std::string_view line : Split(mountinfo, '\n')) {
    // "36 32 0:31 / /sys/fs/cgroup/memory rw,relatime shared:14 - cgroup cgroup rw,memory"
    const std::vector<std::string_view> fields = Split(line, ' ');
    if (fields.size() < 10) continue;
    const std::string_view type = fields[fields.size() - 3];
    std::string_view mount_name = fields[4];
    if (type == "cgroup2" && mount_name == kCgroupRoot) return {{std::string(kCgroupRoot) + "/" + name, "", ""}};
    if (type != "cgroup" || !ConsumePrefix(mount_name, std::string(kCgroupRoot) + "/")) continue;
    const std::vector<std::string_view> options = Split(fields.back(), ',');
    for (const std::string_view own : Split(own_cgroups, '\n')) {
      // "4:cpu,cpuacct:/user.slice"
      const std::vector<std::string_view> parts = Split(own, ':');
      if (parts.size() < 3 || std::ranges::find(options, Split(parts[1], ',').front()) == options.end()) continue;
      std::string_view path = own.substr(parts[0].size() + parts[1].size() + 2);
      if (fields[3] != "/") ConsumePrefix(path, fields[3]);
      cgroups.push_back({std::string(fields[4]) + std::string(path == "/" ? "" : path) + "/" + name,
                         std::string(mount_name),
                         (parts[1].starts_with("name=") ? "none," : "") + std::string(parts[1])});
    }
  }
  return cgroups;
}

Status CreateNodeCgroups(const std::vector<NodeCgroup>& cgroups) {
  if (cgroups.empty()) return {Code::kUnavailable, "this machine has no cgroups in " + std::string(kCgroupRoot)};
  if (IsUnified(cgroups)) return containers::MakeFolders(cgroups.front().directory + kInitCgroup);
  for (const NodeCgroup& cgroup : cgroups) {
    Status made = containers::MakeFolders(cgroup.directory);
    for (const char* file : {"cpuset.mems", "cpuset.cpus"}) {
      if (made.ok() && cgroup.controllers.find("cpuset") != std::string::npos) {
        made = CopyFromParent(cgroup.directory, file);
      }
    }
    if (!made.ok()) return made;
  }
  return Status::Ok();
}

Status JoinNodeCgroups(const std::vector<NodeCgroup>& cgroups) {
  for (const NodeCgroup& cgroup : cgroups) {
    if (Status joined = containers::WriteSetting(cgroup.directory + "/cgroup.procs", "0"); !joined.ok()) return joined;
  }
  return Status::Ok();
}

Status MountNodeCgroups(const std::vector<NodeCgroup>& cgroups) {
  if (IsUnified(cgroups)) {
    // A cgroup that has a process cannot give controllers to its children, so the caller moves to the leaf first.
    Status status = MountCgroup("cgroup2", kCgroupRoot, "");
    if (status.ok()) status = JoinMountedCgroups();
    return status.ok() ? DelegateControllers(kCgroupRoot) : status;
  }
  Status status = MountCgroup("tmpfs", kCgroupRoot, "mode=755");
  for (const NodeCgroup& cgroup : cgroups) {
    const std::string root = std::string(kCgroupRoot) + "/";
    if (status.ok()) status = MountCgroup("cgroup", root + cgroup.mount_name, cgroup.controllers);
    // "cpu" and "cpuacct" lead to "cpu,cpuacct".
    for (const std::string_view alias : Split(cgroup.mount_name, ',')) {
      if (alias != cgroup.mount_name) (void)!symlink(cgroup.mount_name.c_str(), (root + std::string(alias)).c_str());
    }
  }
  return status;
}

Status JoinMountedCgroups() {
  const std::string root = kCgroupRoot;
  if (access((root + "/cgroup.controllers").c_str(), F_OK) == 0) {
    return containers::WriteSetting(root + kInitCgroup + "/cgroup.procs", "0");
  }
  for (const std::string& name : containers::FoldersIn(root)) {
    if (Status joined = containers::WriteSetting(root + "/" + name + "/cgroup.procs", "0"); !joined.ok()) return joined;
  }
  return Status::Ok();
}

bool RemoveNodeCgroups(const std::vector<NodeCgroup>& cgroups) {
  bool removed = true;
  for (const NodeCgroup& cgroup : cgroups) removed &= RemoveCgroupTree(cgroup.directory);
  return removed;
}

}  // namespace kp::cli
