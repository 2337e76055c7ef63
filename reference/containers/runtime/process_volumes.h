// The volumes of the embedded runtime's pods, and how much room pods take.
#pragma once

#include <string>

#include "reference/containers/runtime/pod_supervisors.h"
#include "reference/containers/runtime/process_images.h"
#include "reference/containers/runtime/process_logs.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/kubelet/runtime/volumes.h"

namespace kp::containers {

class ProcessVolumes : public kubelet::VolumeService {
 public:
  ProcessVolumes(runtime::Env& env, const std::string& node_folder, const PodSupervisors& pods, const ProcessLogs& logs,
                 ProcessImages& images)
      : env_(env), folders_(node_folder), pods_(pods), logs_(logs), images_(images) {}

  const VolumeFolders& folders() const { return folders_; }

  Status SetUpVolume(const std::string& pod_uid, const std::string& volume, const kubelet::VolumePlace& place) override;
  Status WriteVolume(const std::string& pod_uid, const std::string& volume, const kubelet::VolumeFiles& files) override;
  Result<std::string> ReadVolume(const std::string& pod_uid, const std::string& volume,
                                 const std::string& path) override;
  Status DropKept(const std::string& name) override { return folders_.DropKept(name); }
  void MeasureDisk(const kubelet::DiskParts& parts, Completion<kubelet::DiskUse> done) override;
  Result<kubelet::VolumeUse> RoomOf(const std::string& pod_uid, const std::string& volume,
                                    const kubelet::VolumePlace& place) override {
    return RoomIn(pods_.SeenFromOutside(pod_uid, folders_.PathOf(pod_uid, volume, place)));
  }

 private:
  std::string FolderOf(const std::string& pod_uid, const std::string& volume) const;
  // Fills `folder` with the files of the image, unless that was done for an earlier container.
  Status ShowImage(const std::string& image, const std::string& folder);

  runtime::Env& env_;
  VolumeFolders folders_;
  const PodSupervisors& pods_;
  const ProcessLogs& logs_;
  ProcessImages& images_;
  Alive alive_;
};

}  // namespace kp::containers
