#include "reference/containers/supervisor/layers.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <set>

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/layer_files.h"
#include "reference/containers/kernel/user_namespace.h"
#include "reference/containers/supervisor/mounting.h"

namespace kp::containers {
namespace {

constexpr size_t kMountDataLimit = 4095;  // the kernel takes one page

struct Layer {
  Fd root;
  std::set<std::string> implied;  // folders whose archive says nothing of them
};

// The folder as the first of the layers has it that says so; nothing where there is none, or something else.
// Source: containerd pkg/archive/tar.go, mkparent.
std::optional<struct stat> FolderBelow(const std::vector<Layer>& layers, size_t first, const std::string& path) {
  for (size_t i = first; i < layers.size(); ++i) {
    if (layers[i].implied.contains(path)) continue;
    const Fd there = OpenInRoot(layers[i].root.get(), path, O_PATH);
    struct stat found {};
    if (!there) continue;
    if (fstat(there.get(), &found) != 0 || !S_ISDIR(found.st_mode)) return std::nullopt;
    return found;
  }
  return std::nullopt;
}

// A folder looks like that of the highest layer that has it. Where that one only implies it, the others decide.
Status ShapeFolders(const std::vector<std::string>& names, const std::string& root) {
  std::vector<Layer> layers;
  bool any = false;
  for (const std::string& name : names) {
    layers.push_back({Fd(open(name.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC)), ReadImpliedFolders(name)});
    any |= !layers.back().implied.empty();
  }
  if (!any) return Status::Ok();
  const Fd merged(open(root.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  for (size_t i = 0; i < layers.size(); ++i) {
    for (const std::string& path : layers[i].implied) {
      const bool covered = std::any_of(layers.begin(), layers.begin() + static_cast<ptrdiff_t>(i), [&](const Layer& l) {
        return static_cast<bool>(OpenInRoot(l.root.get(), path, O_PATH));
      });
      const auto like = covered ? std::nullopt : FolderBelow(layers, i + 1, path);
      const Fd folder = like ? OpenInRoot(merged.get(), path, O_RDONLY | O_DIRECTORY) : Fd();
      if (!folder) continue;
      // A user namespace may know no such owner; all belongs to its root then.
      if (fchown(folder.get(), like->st_uid, like->st_gid) != 0 && errno != EINVAL && errno != EPERM) {
        return SystemError("set the owner of " + path);
      }
      if (fchmod(folder.get(), like->st_mode & 07777) != 0) return SystemError("set the mode of " + path);
    }
  }
  return Status::Ok();
}

}  // namespace

Status MountLayers(const ContainerSpec& container, const std::string& folder) {
  const std::vector<std::string>& layers = container.layers;
  // Overlayfs takes each once. Below itself a layer has nothing to add.
  std::vector<std::string> highest_first;
  for (size_t i = layers.size(); i-- > 0;) {
    if (std::ranges::count(highest_first, layers[i]) == 0) highest_first.push_back(layers[i]);
  }
  for (const char* part : {"/upper", "/work", "/root", "/layers"}) {
    if (Status made = MakeFolders(folder + part); !made.ok()) return made;
  }
  // By short names, from a folder where these lead to the layers.
  const std::string links = folder + "/layers";
  if (chdir(links.c_str()) != 0) return SystemError("enter " + links);
  std::string lower;
  for (const std::string& layer : highest_first) {
    const std::string name = MountNameOf(layer);
    if (symlink(layer.c_str(), name.c_str()) != 0) return SystemError("link to " + layer);
    lower += (lower.empty() ? "" : ":") + name;
  }
  const std::string data =
      "lowerdir=" + lower + ",upperdir=../upper,workdir=../work" + (InUserNamespace() ? ",userxattr" : "");
  if (data.size() > kMountDataLimit) {
    return {Code::kUnimplemented, "an image of " + std::to_string(layers.size()) + " layers is too deep"};
  }
  // No device that is made in the image's tree works, unless the container may use all.
  const std::string root = folder + "/root";
  const Status mounted = Mount("overlay", root, "overlay", container.privileged ? 0 : uint64_t{MS_NODEV}, data.c_str());
  return mounted.ok() ? ShapeFolders(highest_first, root) : mounted;
}

}  // namespace kp::containers
