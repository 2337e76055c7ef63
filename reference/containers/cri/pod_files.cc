#include "reference/containers/cri/pod_files.h"

#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/volumes/volume_writer.h"

namespace kp::containers {

using kubelet::VolumePlace;

namespace {

bool IsMountPoint(const std::string& folder) {
  struct stat own {};
  struct stat above {};
  return stat(folder.c_str(), &own) == 0 && stat((folder + "/..").c_str(), &above) == 0 && own.st_dev != above.st_dev;
}

}  // namespace

PodFiles::PodFiles(const std::string& folder, const std::string& memory)
    : folder_(folder),
      memory_folder_(memory + "/kubeproof-" + HexEncode(Sha256(folder)).substr(0, 12)),
      disk_(folder_),
      memory_(memory_folder_) {}

const VolumeFolders& PodFiles::Of(const VolumePlace& place) const {
  return place.kind == VolumePlace::Kind::kMemory ? memory_ : disk_;
}

std::string PodFiles::PathOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) const {
  return Of(place).PathOf(pod_uid, volume, place);
}

Status PodFiles::SetUp(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) const {
  const std::string path = PathOf(pod_uid, volume, place);
  if (place.kind != VolumePlace::Kind::kMemory) return disk_.SetUp(path, place);
  // Others of the machine see the file system.
  if (Status made = MakeFolders(memory_folder_, 0700); !made.ok()) return made;
  return memory_.SetUp(path, {.group = place.group});
}

Status PodFiles::Limit(const std::string& pod_uid, const std::string& volume, int64_t bytes) const {
  const VolumePlace place{.kind = VolumePlace::Kind::kMemory, .path = "", .type = ""};
  if (Status made = SetUp(pod_uid, volume, place); !made.ok()) return made;
  const std::string path = PathOf(pod_uid, volume, place);
  if (IsMountPoint(path)) return Status::Ok();  // since an earlier sandbox of the pod
  const std::string options = "mode=1777,size=" + std::to_string(bytes);
  // Linux has noswap since 6.4, and only outside of user namespaces.
  for (const std::string& data : {options + ",noswap", options}) {
    if (mount("tmpfs", path.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, data.c_str()) == 0) return Status::Ok();
  }
  return SystemError("mount " + path);
}

Result<std::unique_ptr<VolumePart>> PodFiles::MountPart(const std::string& volume_path, const std::string& part) const {
  return VolumePart::Mount(volume_path, part, PartsFolder());
}

std::string PodFiles::Existing(const std::string& pod_uid, const std::string& volume) const {
  const std::string path = memory_.PathOf(pod_uid, volume, {});
  return access(path.c_str(), F_OK) == 0 ? path : disk_.PathOf(pod_uid, volume, {});
}

Status PodFiles::Write(const std::string& pod_uid, const std::string& volume, const kubelet::VolumeFiles& files) const {
  return WriteVolume(Existing(pod_uid, volume), files);
}

std::string PodFiles::LogName(const std::string& container, int64_t attempt) {
  return container + "/" + std::to_string(attempt) + ".log";
}

Status PodFiles::Forget(const std::string& pod_uid) const {
  const std::string in_memory = memory_folder_ + "/volumes/" + pod_uid;
  for (const std::string& volume : FoldersIn(in_memory)) {
    const std::string path = in_memory + "/" + volume;
    if (IsMountPoint(path)) (void)umount2(path.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  }
  for (const std::string& folder : {LogFolder(pod_uid), folder_ + "/volumes/" + pod_uid, in_memory}) {
    if (Status removed = RemoveTree(folder); !removed.ok()) return removed;
  }
  // The last one takes the folders with it; they are not empty before.
  for (const std::string& folder : {PartsFolder(), memory_folder_ + "/volumes", memory_folder_}) {
    (void)rmdir(folder.c_str());
  }
  return Status::Ok();
}

std::set<std::string> PodFiles::Pods() const {
  std::set<std::string> pods;
  for (const std::string& folder : {folder_ + "/logs", folder_ + "/volumes", memory_folder_ + "/volumes"}) {
    for (std::string& pod : FoldersIn(folder)) pods.insert(std::move(pod));
  }
  return pods;
}

}  // namespace kp::containers
