// Where the volumes of a node's pods lie, below the node's own folder.
//
// Those in memory are mounted by the pod's supervisor, in its own mount namespace: nothing is left to be unmounted when
// the pod has ended, whatever became of the kubelet.
#pragma once

#include <optional>
#include <string>

#include "reference/kubelet/runtime.h"

namespace kp::containers {

class VolumeFolders {
 public:
  explicit VolumeFolders(std::string folder) : folder_(std::move(folder)) {}

  // As the pod's supervisor sees it.
  std::string PathOf(const std::string& pod_uid, const std::string& volume, const kubelet::VolumePlace& place) const;
  // Makes what is missing; the error is upstream's where the host has something else at the path.
  Status SetUp(const std::string& path, const kubelet::VolumePlace& place) const;
  Status DropKept(const std::string& name) const;

 private:
  std::string folder_;
};

// A file as the volume's pods see it: their links lead nowhere else.
Result<std::string> ReadInVolume(const std::string& folder, const std::string& path);

// A kubelet::LinkReader for the machine's files.
std::optional<std::string> LinkTargetAt(const std::string& path);

// In the file system that `folder` is in.
Result<kubelet::VolumeUse> RoomIn(const std::string& folder);

// The sum of the sizes of all files there.
int64_t BytesIn(const std::string& folder);

}  // namespace kp::containers
