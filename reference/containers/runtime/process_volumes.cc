#include "reference/containers/runtime/process_volumes.h"

#include <unistd.h>

#include <cstdio>
#include <utility>

#include "reference/containers/kernel/files.h"
#include "reference/containers/traced/shared_files.h"
#include "reference/containers/volumes/disk_use.h"
#include "reference/containers/volumes/volume_writer.h"

namespace kp::containers {

std::string ProcessVolumes::FolderOf(const std::string& pod_uid, const std::string& volume) const {
  return pods_.SeenFromOutside(pod_uid, folders_.PathOf(pod_uid, volume, {}));
}

Status ProcessVolumes::SetUpVolume(const std::string& pod_uid, const std::string& volume,
                                   const kubelet::VolumePlace& place) {
  const std::string path = folders_.PathOf(pod_uid, volume, place);
  return place.kind == kubelet::VolumePlace::Kind::kImage ? ShowImage(place.path, path) : folders_.SetUp(path, place);
}

// By hard links: each pod has a tree of its own, and the files stay those of the image. Nobody can write there.
Status ProcessVolumes::ShowImage(const std::string& image, const std::string& folder) {
  if (access(folder.c_str(), F_OK) == 0) return Status::Ok();
  const auto found = images_.Use(image);
  if (!found.ok()) return found.status();
  // A kubelet that is killed meanwhile leaves nothing that looks whole.
  const std::string unfinished = folder + ".unfinished";
  Status status = RemoveTree(unfinished);
  if (status.ok()) status = MakeFolders(unfinished);
  if (status.ok()) status = traced::LinkLayers(found->layers, unfinished);
  if (status.ok() && rename(unfinished.c_str(), folder.c_str()) != 0) status = SystemError("make " + folder);
  return status;
}

Status ProcessVolumes::WriteVolume(const std::string& pod_uid, const std::string& volume,
                                   const kubelet::VolumeFiles& files) {
  return containers::WriteVolume(FolderOf(pod_uid, volume), files);
}

Result<std::string> ProcessVolumes::ReadVolume(const std::string& pod_uid, const std::string& volume,
                                               const std::string& path) {
  return ReadInVolume(FolderOf(pod_uid, volume), path);
}

void ProcessVolumes::MeasureDisk(const kubelet::DiskParts& parts, Completion<kubelet::DiskUse> done) {
  DiskFolders folders;
  for (const std::string& volume : parts.volumes) folders.volumes[volume] = {FolderOf(parts.pod_uid, volume)};
  for (const auto& [name, id] : parts.containers) {
    folders.containers[name] = {logs_.FolderOf(parts.pod_uid, name)};
    const PodSpec* pod = pods_.PodOf(id);
    if (pod == nullptr) continue;
    // The upper layer of its overlay, as the pod's supervisor mounts it; or a root without one.
    const std::string place = pods_.FolderOf(pod->id) + "/" + id.substr(0, 12);
    folders.containers[name].push_back(place + "/upper");
    folders.roots[name] = place;
  }
  MeasureFolders(env_, std::move(folders), alive_.Wrap(std::move(done)));
}

}  // namespace kp::containers
