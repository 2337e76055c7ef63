#include "reference/kubelet/volumes/sub_path.h"

#include "reference/base/strings.h"

namespace kp::kubelet {
namespace {

constexpr int kMostSubPathLinks = 40;  // as in the kernel

struct LinkWalk {
  enum class Origin : unsigned char { kPodSpec, kLink };

  const LinkReader& read_link;
  std::string volume = {};  // without links, like `at`; the root directory is ""
  std::string at = {};
  bool has_left = false;
  int links = 0;

  bool IsInside() const { return (at + "/").starts_with(volume + "/"); }

  // Returns false at a loop, or at a link whose target does not exist.
  bool Follow(std::string_view path, Origin origin) {
    if (path.starts_with('/')) at.clear();
    for (const std::string_view name : Split(path, '/')) {
      if (name == ".." && !at.empty()) at.resize(at.rfind('/'));
      has_left |= !IsInside();
      if (name.empty() || name == "." || name == "..") continue;
      const std::string next = at + "/" + std::string(name);
      const std::optional<std::string> target = read_link(next);
      if (!target && origin == Origin::kLink) return false;
      if (!target || target->empty()) {
        at = next;
      } else if (++links > kMostSubPathLinks || !Follow(*target, Origin::kLink)) {
        return false;
      }
    }
    return true;
  }
};

}  // namespace

Result<std::string> ResolveSubPath(const Mount& mount, const std::string& volume_path, const std::string& container,
                                   const LinkReader& read_link) {
  // The links of an image are relative to its own root.
  if (mount.sub_path.empty() || mount.place.kind == VolumePlace::Kind::kImage) return mount.sub_path;
  LinkWalk walk{read_link};
  const bool has_volume = walk.Follow(volume_path, LinkWalk::Origin::kPodSpec);
  walk.volume = walk.at;
  if (!has_volume || !walk.Follow(mount.sub_path, LinkWalk::Origin::kPodSpec) || !walk.IsInside()) {
    return Status(Code::kInvalidArgument, "failed to prepare subPath for volumeMount " + Quote(mount.volume) +
                                              " of container " + Quote(container));
  }
  // Links inside the volume stay in the path, because an update of a ConfigMap removes their targets.
  return walk.has_left ? "." + walk.at.substr(walk.volume.size()) : mount.sub_path;
}

}  // namespace kp::kubelet
