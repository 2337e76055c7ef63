#include "reference/containers/volumes/volume_folders.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <filesystem>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::containers {

using kubelet::VolumePlace;
using Kind = VolumePlace::Kind;

namespace {

constexpr int kDeepestTree = 1000;
constexpr off_t kLargestText = 1 << 20;

// What a container mounts of the node is its owner's business; the pod's own is open to all, whoever it runs as.
Status MakeOpenFolder(const std::string& path) {
  struct stat found {};
  if (stat(path.c_str(), &found) == 0) return Status::Ok();
  if (Status made = MakeFolders(path); !made.ok()) return made;
  return chmod(path.c_str(), 0777) == 0 ? Status::Ok() : SystemError("open a volume to all");
}

// A file that cannot be given stays as it is, as upstream. Of a link it is the link itself.
void GiveOneToGroup(const Fd& file, gid_t group) {
  struct stat found {};
  if (fstat(file.get(), &found) != 0 || fchownat(file.get(), "", -1, group, AT_EMPTY_PATH) != 0) return;
  if (S_ISLNK(found.st_mode)) return;
  const mode_t added = S_ISDIR(found.st_mode) ? S_ISGID | 0770 : 0660;
  // fchmod refuses a descriptor that was opened without reading.
  chmod(("/proc/self/fd/" + std::to_string(file.get())).c_str(), (found.st_mode & 07777) | added);
}

// Goes from descriptor to descriptor: containers of other pods may put links in place of folders meanwhile.
void GiveContentToGroup(const Fd& folder, gid_t group, int depth) {
  Fd readable(openat(folder.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  DIR* entries = readable && depth < kDeepestTree ? fdopendir(readable.get()) : nullptr;
  if (entries == nullptr) return;
  const int at = readable.Release();
  while (const dirent* entry = readdir(entries)) {
    const std::string_view name = entry->d_name;
    if (name == "." || name == "..") continue;
    const Fd file(openat(at, entry->d_name, O_PATH | O_NOFOLLOW | O_CLOEXEC));
    if (!file) continue;
    GiveContentToGroup(file, group, depth + 1);
    GiveOneToGroup(file, group);
  }
  closedir(entries);
}

// Source: kubernetes pkg/volume/volume_linux.go.
void GiveToGroup(const std::string& path, gid_t group, bool unless_given) {
  const Fd folder(open(path.c_str(), O_PATH | O_CLOEXEC));
  struct stat found {};
  if (!folder || fstat(folder.get(), &found) != 0) return;
  constexpr mode_t kGiven = S_ISGID | 0770;
  if (unless_given && found.st_gid == group && (found.st_mode & kGiven) == kGiven) return;
  GiveContentToGroup(folder, group, 0);
  GiveOneToGroup(folder, group);
}

mode_t KindOf(std::string_view type) {
  if (type == "Socket") return S_IFSOCK;
  if (type == "CharDevice") return S_IFCHR;
  if (type == "BlockDevice") return S_IFBLK;
  return type.starts_with("File") ? S_IFREG : S_IFDIR;
}

// Without a type, and with one that says so, what is missing is made.
Status CheckHostPath(const std::string& path, const std::string& type) {
  struct stat found {};
  if (stat(path.c_str(), &found) == 0) {
    if (type.empty() || (found.st_mode & S_IFMT) == KindOf(type)) return Status::Ok();
    return kubelet::WrongHostPath(path, type);
  }
  if (type == "FileOrCreate") return WriteFile(path, "");
  if (type.empty() || type == "DirectoryOrCreate") return MakeFolders(path);
  return kubelet::WrongHostPath(path, type);
}

}  // namespace

std::string VolumeFolders::PathOf(const std::string& pod_uid, const std::string& volume,
                                  const VolumePlace& place) const {
  if (place.kind == Kind::kHost || place.kind == Kind::kMounted) return place.path;
  if (place.kind == Kind::kKept) return folder_ + "/kept/" + place.path;
  return folder_ + "/volumes/" + pod_uid + "/" + volume;
}

Status VolumeFolders::SetUp(const std::string& path, const VolumePlace& place) const {
  switch (place.kind) {
    case Kind::kMemory:
    case Kind::kImage: return Status::Ok();  // whoever has the image fills it
    case Kind::kDriver: return {Code::kFailedPrecondition, "no storage driver has mounted it"};
    case Kind::kMounted:
      if (place.group) GiveToGroup(path, static_cast<gid_t>(*place.group), place.unless_given);
      return Status::Ok();
    case Kind::kHost:
    case Kind::kPod:
    case Kind::kKept: {
      const Status made = place.kind == Kind::kHost ? CheckHostPath(path, place.type) : MakeOpenFolder(path);
      if (made.ok() && place.group) GiveToGroup(path, static_cast<gid_t>(*place.group), place.unless_given);
      return made;
    }
  }
  return Status::Ok();
}

// The name comes from an API object: it must not lead elsewhere.
Status VolumeFolders::DropKept(const std::string& name) const {
  if (name.empty() || name.find('/') != std::string::npos || name.starts_with(".")) {
    return {Code::kInvalidArgument, Quote(name) + " is not the name of a volume"};
  }
  return RemoveTree(folder_ + "/kept/" + name);
}

Result<std::string> ReadInVolume(const std::string& folder, const std::string& path) {
  const Fd root(open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  const Fd file = root ? OpenInRoot(root.get(), path, O_PATH) : Fd();
  struct stat found {};
  // To open a pipe would be to wait for its writer.
  if (!file || fstat(file.get(), &found) != 0 || !S_ISREG(found.st_mode)) return Status(Code::kNotFound, path);
  if (found.st_size > kLargestText) return Status(Code::kResourceExhausted, path + " is too large");
  return ReadFile("/proc/self/fd/" + std::to_string(file.get()));
}

std::optional<std::string> LinkTargetAt(const std::string& path) {
  std::error_code error;
  const std::string target = std::filesystem::read_symlink(path, error);
  return !error || error == std::errc::invalid_argument ? std::optional(target) : std::nullopt;
}

// Source: kubernetes pkg/volume/util/fs/fs.go, Info.
Result<kubelet::VolumeUse> RoomIn(const std::string& folder) {
  struct statvfs found {};
  if (statvfs(folder.c_str(), &found) != 0) return SystemError("look at " + folder);
  const auto bytes = [&](fsblkcnt_t blocks) { return static_cast<int64_t>(blocks * found.f_frsize); };
  return kubelet::VolumeUse{.capacity_bytes = bytes(found.f_blocks),
                            .available_bytes = bytes(found.f_bavail),
                            .used_bytes = bytes(found.f_blocks - found.f_bfree),
                            .most_files = static_cast<int64_t>(found.f_files),
                            .free_files = static_cast<int64_t>(found.f_ffree),
                            .used_files = static_cast<int64_t>(found.f_files - found.f_ffree)};
}

int64_t BytesIn(const std::string& folder) {
  int64_t bytes = 0;
  std::error_code error;
  const std::filesystem::recursive_directory_iterator end;
  for (std::filesystem::recursive_directory_iterator at(folder, error); !error && at != end; at.increment(error)) {
    std::error_code gone;  // a file that was removed meanwhile
    const auto size = at->is_symlink(gone) || !at->is_regular_file(gone) ? 0 : at->file_size(gone);
    if (!gone) bytes += static_cast<int64_t>(size);
  }
  return bytes;
}

}  // namespace kp::containers
