// The volumes and logs of pods whose containers are run by somebody else.
#pragma once

#include <set>
#include <string>

#include "reference/containers/cri/volume_part.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/kubelet/runtime.h"

namespace kp::containers {

class PodFiles {
 public:
  // What must not come to a disk lies in a folder of `memory`, a file system that is there anyway: nothing has to be
  // unmounted, whatever becomes of the kubelet.
  PodFiles(const std::string& folder, const std::string& memory);

  std::string PathOf(const std::string& pod_uid, const std::string& volume, const kubelet::VolumePlace& place) const;
  Status SetUp(const std::string& pod_uid, const std::string& volume, const kubelet::VolumePlace& place) const;
  // Gives the volume, which is in memory, a file system of its own that holds no more than this.
  Status Limit(const std::string& pod_uid, const std::string& volume, int64_t bytes) const;
  // Good for as long as a runtime takes to make its own mount of it.
  Result<std::unique_ptr<VolumePart>> MountPart(const std::string& volume_path, const std::string& part) const;
  Status Write(const std::string& pod_uid, const std::string& volume, const kubelet::VolumeFiles& files) const;
  // Where one of the pod's own lies: in memory or not.
  std::string Existing(const std::string& pod_uid, const std::string& volume) const;
  Status DropKept(const std::string& name) const { return disk_.DropKept(name); }

  std::string LogFolder(const std::string& pod_uid) const { return folder_ + "/logs/" + pod_uid; }
  // Below that folder.
  static std::string LogName(const std::string& container, int64_t attempt);

  Status Forget(const std::string& pod_uid) const;
  std::set<std::string> Pods() const;  // who have any
  void ClearParts() const { VolumePart::Clear(PartsFolder()); }

 private:
  std::string PartsFolder() const { return memory_folder_ + "/parts"; }
  const VolumeFolders& Of(const kubelet::VolumePlace& place) const;

  std::string folder_;
  std::string memory_folder_;
  VolumeFolders disk_;
  VolumeFolders memory_;
};

}  // namespace kp::containers
