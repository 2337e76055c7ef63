#include "reference/containers/images/layer.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <map>
#include <vector>

#include "reference/base/strings.h"
#include "reference/containers/images/tar.h"

namespace kp::containers {
namespace {

constexpr std::string_view kWhiteout = ".wh.";
constexpr std::string_view kOpaque = ".wh..wh..opq";

struct Place {
  Fd folder;
  std::string name;  // in there; "" for the layer's root
};

class Unpacker {
 public:
  Unpacker(Fd root, LayerRecorder* recorder) : root_(std::move(root)), root_path_(PathOf(root_)), recorder_(recorder) {}

  Status Add(TarReader& archive, const TarEntry& entry) {
    auto place = Find(entry.name);
    if (!place.ok()) return place.status();
    const int at = place->folder.get();
    if (place->name == kOpaque) return MakeOpaque(at);
    if (place->name.starts_with(kWhiteout)) {
      const std::string hidden = place->name.substr(kWhiteout.size());
      if (hidden.empty() || hidden == "." || hidden == "..") return Bad("a whiteout without a name");
      if (mknodat(at, hidden.c_str(), S_IFCHR, makedev(0, 0)) != 0 && errno != EEXIST) return SystemError("whiteout");
      return Status::Ok();
    }
    const std::string path = PathInLayer(*place, entry.name);
    if (recorder_ != nullptr) {
      if (Status kept = recorder_->KeepReplaced(path, at, place->name); !kept.ok()) return kept;
      if (entry.type == TarEntry::Type::kFile) recorder_->BeginFile(path, entry.size);
    }
    if (entry.type == TarEntry::Type::kFolder) return AddFolder(*place, entry);
    if (place->name.empty()) return Bad("the root is not a folder");
    // A later entry of the same name replaces the former.
    if (unlinkat(at, place->name.c_str(), 0) != 0 && errno != ENOENT &&
        unlinkat(at, place->name.c_str(), AT_REMOVEDIR) != 0) {
      return SystemError("replace a folder that is not empty");
    }
    if (entry.type == TarEntry::Type::kHardLink) return AddHardLink(*place, entry);
    Status made = entry.type == TarEntry::Type::kFile ? AddFile(archive, *place, entry) : AddNode(*place, entry);
    // Rootless containerd leaves devices out as well (skipFile in its package archive).
    const bool is_device = entry.type == TarEntry::Type::kCharacterDevice || entry.type == TarEntry::Type::kBlockDevice;
    if (is_device && made.code() == Code::kPermissionDenied) {
      omitted_.insert(path);
      return Status::Ok();
    }
    return made.ok() ? Describe(*place, entry) : made;
  }

  // The times of folders, which later entries have changed. Those that the archive left out.
  std::set<std::string> Finish() {
    for (const auto& [path, modified] : folders_) {
      const timespec times[2] = {{modified, 0}, {modified, 0}};
      Fd folder = OpenInRoot(root_.get(), path, O_RDONLY | O_DIRECTORY);
      if (folder) (void)futimens(folder.get(), times);
    }
    std::set<std::string> implied;
    for (const auto& [inode, path] : implied_) implied.insert(path);
    return implied;
  }

 private:
  static Status Bad(std::string_view what) { return {Code::kInvalidArgument, std::string(what)}; }

  // Returns "" without /proc.
  static std::string PathOf(const Fd& directory) {
    std::error_code error;
    return std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(directory.get()), error);
  }

  // Resolves symbolic links in `name`, because later entries may replace them.
  std::string PathInLayer(const Place& place, const std::string& name) const {
    const std::string parent = PathOf(place.folder);
    return parent.empty() ? "/" + name : parent.substr(std::min(root_path_.size(), parent.size())) + "/" + place.name;
  }

  // The folder of an entry, made when the archive left it out.
  Result<Place> Find(const std::string& path) {
    std::vector<std::string> parts;
    for (std::string_view part : Split(path, '/')) {
      if (part == "..") return Bad("the path leads out of the layer");
      if (!part.empty() && part != ".") parts.emplace_back(part);
    }
    Place place{OpenInRoot(root_.get(), "/", O_RDONLY | O_DIRECTORY), ""};
    if (parts.empty()) return Result<Place>(std::move(place));
    place.name = parts.back();
    parts.pop_back();
    const std::string parent = Join(parts, "/");
    if (Fd there = OpenInRoot(root_.get(), parent.empty() ? "/" : parent, O_RDONLY | O_DIRECTORY)) {
      place.folder = std::move(there);
      return Result<Place>(std::move(place));
    }
    std::string so_far;
    for (const std::string& part : parts) {
      so_far += (so_far.empty() ? "" : "/") + part;
      const bool made = mkdirat(place.folder.get(), part.c_str(), 0755) == 0;
      if (!made && errno != EEXIST) return SystemError("make its folder");
      place.folder = OpenInRoot(root_.get(), so_far, O_RDONLY | O_DIRECTORY);
      if (!place.folder) return SystemError("open its folder");
      if (made) implied_[InodeOf(place.folder.get(), ".")] = so_far;
    }
    return Result<Place>(std::move(place));
  }

  static ino_t InodeOf(int folder, const std::string& name) {
    struct stat found {};
    return fstatat(folder, name.c_str(), &found, AT_SYMLINK_NOFOLLOW) == 0 ? found.st_ino : 0;
  }

  // Hides what layers below have in the folder. The second name is what overlayfs reads in a user namespace.
  static Status MakeOpaque(int folder) {
    if (fsetxattr(folder, "trusted.overlay.opaque", "y", 1, 0) == 0) return Status::Ok();
    if (fsetxattr(folder, "user.overlay.opaque", "y", 1, 0) == 0) return Status::Ok();
    return SystemError("make a folder opaque");
  }

  Status AddFolder(const Place& place, const TarEntry& entry) {
    if (!place.name.empty() && mkdirat(place.folder.get(), place.name.c_str(), 0755) != 0) {
      struct stat found {};
      if (errno != EEXIST) return SystemError("make a folder");
      const bool stays =
          fstatat(place.folder.get(), place.name.c_str(), &found, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(found.st_mode);
      if (!stays && (unlinkat(place.folder.get(), place.name.c_str(), 0) != 0 ||
                     mkdirat(place.folder.get(), place.name.c_str(), 0755) != 0)) {
        return SystemError("make a folder");
      }
    }
    folders_.emplace_back(entry.name, entry.modified);
    implied_.erase(InodeOf(place.folder.get(), place.name.empty() ? "." : place.name));
    return Describe(place, entry);
  }

  static Status AddFile(TarReader& archive, const Place& place, const TarEntry& entry) {
    Fd file(openat(place.folder.get(), place.name.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_NOFOLLOW | O_CLOEXEC, 0600));
    if (!file) return SystemError("make a file");
    char buffer[65536];
    for (uint64_t left = entry.size; left > 0;) {
      Result<size_t> taken = archive.ReadBody(buffer, sizeof buffer);
      if (!taken.ok()) return taken.status();
      for (size_t written = 0; written < *taken;) {
        const ssize_t size = write(file.get(), buffer + written, *taken - written);
        if (size < 0) return SystemError("write a file");
        written += static_cast<size_t>(size);
      }
      left -= *taken;
    }
    return Status::Ok();
  }

  Status AddHardLink(const Place& place, const TarEntry& entry) {
    auto target = Find(entry.link);
    if (!target.ok()) return target.status();
    if (linkat(target->folder.get(), target->name.c_str(), place.folder.get(), place.name.c_str(), 0) == 0) {
      return Status::Ok();
    }
    Status failed = SystemError("link to " + entry.link);
    return omitted_.contains(PathInLayer(*target, entry.link)) ? Status::Ok() : failed;
  }

  static Status AddNode(const Place& place, const TarEntry& entry) {
    const int at = place.folder.get();
    if (entry.type == TarEntry::Type::kSymbolicLink) {
      return symlinkat(entry.link.c_str(), at, place.name.c_str()) == 0 ? Status::Ok() : SystemError("make a link");
    }
    const mode_t kind = entry.type == TarEntry::Type::kPipe              ? S_IFIFO
                        : entry.type == TarEntry::Type::kCharacterDevice ? S_IFCHR
                                                                         : S_IFBLK;
    const dev_t device = entry.type == TarEntry::Type::kPipe ? 0 : makedev(entry.device_major, entry.device_minor);
    if (mknodat(at, place.name.c_str(), kind | 0600, device) == 0) return Status::Ok();
    return SystemError("make a device");
  }

  // Owner first: changing it takes the bits for "as its owner" off a program.
  static Status Describe(const Place& place, const TarEntry& entry) {
    const int at = place.folder.get();
    const std::string name = place.name.empty() ? "." : place.name;
    // A user namespace may know no such owner; all belongs to its root then.
    if (fchownat(at, name.c_str(), entry.uid, entry.gid, AT_SYMLINK_NOFOLLOW) != 0 && errno != EINVAL &&
        errno != EPERM) {
      return SystemError("set the owner");
    }
    const timespec times[2] = {{entry.modified, 0}, {entry.modified, 0}};
    if (entry.type == TarEntry::Type::kSymbolicLink) {
      (void)utimensat(at, name.c_str(), times, AT_SYMLINK_NOFOLLOW);
      return Status::Ok();
    }
    if (fchmodat(at, name.c_str(), entry.mode, 0) != 0) return SystemError("set the mode");
    const std::string path = "/proc/self/fd/" + std::to_string(at) + "/" + name;
    for (const auto& [key, value] : entry.attributes) {
      if (lsetxattr(path.c_str(), key.c_str(), value.data(), value.size(), 0) != 0 && errno != ENOTSUP &&
          errno != EPERM) {
        return SystemError("set the attribute " + key);
      }
    }
    (void)utimensat(at, name.c_str(), times, AT_SYMLINK_NOFOLLOW);
    return Status::Ok();
  }

  Fd root_;
  std::string root_path_;
  LayerRecorder* recorder_;
  std::set<std::string> omitted_;  // devices
  std::vector<std::pair<std::string, int64_t>> folders_;
  std::map<ino_t, std::string> implied_;
};

}  // namespace

Result<std::set<std::string>> UnpackLayer(ByteSource& archive, const std::string& folder, LayerRecorder* recorder) {
  Fd root(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!root) return SystemError("open " + folder);
  Unpacker unpacker(std::move(root), recorder);
  TarReader reader(archive);
  for (;;) {
    auto entry = reader.Next();
    if (!entry.ok()) return entry.status();
    if (!*entry) break;
    Status added = unpacker.Add(reader, **entry);
    if (!added.ok()) return Status(added.code(), Quote((*entry)->name) + ": " + added.message());
  }
  return unpacker.Finish();
}

}  // namespace kp::containers
