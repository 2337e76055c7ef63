#include "reference/containers/runtime/container_mounts.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

namespace kp::containers {
namespace {

std::string CleanPath(const std::string& path) {
  const std::string clean = std::filesystem::path(path + "/").lexically_normal();
  return clean.size() > 1 ? clean.substr(0, clean.size() - 1) : clean;
}

// Of two for one path the later one counts. Source: containerd internal/cri/opts/spec_linux_opts.go, WithMounts.
std::vector<MountSpec> Arrange(std::vector<MountSpec> mounts) {
  std::map<std::string, size_t> last;
  for (size_t i = 0; i < mounts.size(); ++i) last[mounts[i].target = CleanPath(mounts[i].target)] = i;
  std::vector<MountSpec> arranged;
  for (size_t i = 0; i < mounts.size(); ++i) {
    if (last[mounts[i].target] == i) arranged.push_back(std::move(mounts[i]));
  }
  std::ranges::stable_sort(arranged, {}, [](const MountSpec& mount) { return std::ranges::count(mount.target, '/'); });
  return arranged;
}

}  // namespace

std::vector<MountSpec> AllMounts(const PodSpec& pod, const std::string& pod_folder, const ContainerSpec& container) {
  std::vector<MountSpec> mounts;
  if (pod.host_ipc) mounts.push_back({"/dev/shm", "", "/dev/shm"});
  // An older supervisor gives each a /dev/shm of its own.
  for (const MemoryMount& memory : pod.memory) {
    if (memory.for_anyone) mounts.push_back({memory.path, "", "/dev/shm"});
  }
  for (const char* name : {"/resolv.conf", "/hostname"}) {
    const std::string path = pod_folder + name;
    // A pod of an older kubelet lacks one.
    if (access(path.c_str(), F_OK) == 0)
      mounts.push_back({path, "", std::string("/etc") + name, container.read_only_root});
  }
  mounts.insert(mounts.end(), container.mounts.begin(), container.mounts.end());
  return Arrange(std::move(mounts));
}

}  // namespace kp::containers
