#include "bindings/cli/stock/node_root.h"

#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <utility>
#include <vector>

#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

// The kubelet sets these for the whole machine, and does not start if it cannot. It finds files that already have the
// values. Source: kubernetes pkg/kubelet/cm/container_manager_linux.go, setupKernelTunables.
constexpr std::pair<const char*, const char*> kKubeletSysctls[] = {{"vm/overcommit_memory", "1"},
                                                                   {"vm/panic_on_oom", "0"},
                                                                   {"kernel/panic", "10"},
                                                                   {"kernel/panic_on_oops", "1"},
                                                                   {"kernel/keys/root_maxkeys", "1000000"},
                                                                   {"kernel/keys/root_maxbytes", "25000000"}};

struct NodeMount {
  std::string source;
  std::string target;  // a directory; it is created
  std::string type;
  unsigned long flags = 0;
  std::string options = {};
};

Status MountAll(const std::vector<NodeMount>& mounts) {
  for (const NodeMount& each : mounts) {
    Status made = (each.flags & MS_BIND) != 0 && !each.source.empty() ? containers::MakeFolders(each.source) : Status();
    if (made.ok()) made = containers::MakeFolders(each.target);
    if (!made.ok()) return made;
    if (mount(each.source.c_str(), each.target.c_str(), each.type.c_str(), each.flags, each.options.c_str()) != 0) {
      return containers::SystemError("mount " + each.target);
    }
  }
  return Status::Ok();
}

// An overlay shows none of the mounts below its lower directory.
bool IsOtherFileSystem(const std::string& path) {
  struct stat root {};
  struct stat found {};
  return stat("/", &root) == 0 && lstat(path.c_str(), &found) == 0 && S_ISDIR(found.st_mode) &&
         found.st_dev != root.st_dev;
}

Status ProtectSysctls() {
  const std::string net = "/proc/sys/net";
  Status status = MountAll({{net, net, "", MS_BIND},
                            {"/proc/sys", "/proc/sys", "", MS_BIND | MS_REC},
                            {"", "/proc/sys", "", MS_BIND | MS_REMOUNT | MS_RDONLY}});
  int number = 0;
  for (const auto& [name, value] : kKubeletSysctls) {
    const std::string sysctl = std::string("/proc/sys/") + name;
    const std::string file = "/run/sysctl-" + std::to_string(++number);
    if (!status.ok() || access(sysctl.c_str(), F_OK) != 0) continue;
    status = containers::WriteFile(file, std::string(value) + "\n");
    if (status.ok() && mount(file.c_str(), sysctl.c_str(), nullptr, MS_BIND, nullptr) != 0) {
      status = containers::SystemError("mount " + sysctl);
    }
  }
  return status;
}

}  // namespace

Status EnterNodeRoot(const std::string& cluster_directory, const std::string& node) {
  const std::string own = cluster_directory + "/" + node;
  const std::string layers = own + "/layers";
  const std::string root = layers + "/root";
  Status status = MountAll({{"", "/", "", MS_REC | MS_PRIVATE}, {"tmpfs", layers, "tmpfs", 0, "size=256m"}});
  for (const char* layer : {"/upper", "/work"}) {
    if (status.ok()) status = containers::MakeFolders(layers + layer);
  }
  std::vector<NodeMount> mounts = {
      {"overlay", root, "overlay", 0, "lowerdir=/,upperdir=" + layers + "/upper,workdir=" + layers + "/work"},
      {"/dev", root + "/dev", "", MS_BIND | MS_REC},
      {"tmpfs", root + "/dev/shm", "tmpfs"},
      {"proc", root + "/proc", "proc"},
      {"sysfs", root + "/sys", "sysfs", MS_RDONLY},
      {"tmpfs", root + "/run", "tmpfs", 0, "mode=755"},
      {own + "/var-lib", root + "/var/lib", "", MS_BIND},
      {own + "/var-log", root + "/var/log", "", MS_BIND},
      {cluster_directory, root + cluster_directory, "", MS_BIND}};
  for (const std::string programs : {"/usr", "/opt"}) {
    if (!IsOtherFileSystem(programs)) continue;
    mounts.insert(mounts.begin() + 1, {{programs, root + programs, "", MS_BIND | MS_REC},
                                       {"", root + programs, "", MS_BIND | MS_REMOUNT | MS_RDONLY}});
  }
  if (status.ok()) status = MountAll(mounts);
  if (!status.ok()) return status;
  if (chdir(root.c_str()) != 0 || syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0 ||
      chdir("/") != 0) {
    return containers::SystemError("change the root to " + root);
  }
  return ProtectSysctls();
}

}  // namespace kp::cli
