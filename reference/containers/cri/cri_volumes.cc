#include "reference/containers/cri/cri_volumes.h"

#include <utility>

#include "reference/containers/volumes/disk_use.h"

namespace kp::containers {

void CriVolumes::MeasureDisk(const kubelet::DiskParts& parts, Completion<kubelet::DiskUse> done) {
  DiskFolders folders;
  for (const std::string& volume : parts.volumes) {
    folders.volumes[volume] = {context_.files.Existing(parts.pod_uid, volume)};
  }
  for (const auto& [name, id] : parts.containers) {
    folders.containers[name] = {context_.files.LogFolder(parts.pod_uid) + "/" + name};
  }
  const auto add_layers = [this, running = parts.containers, done = std::move(done)](kubelet::DiskUse use) {
    for (const auto& [name, id] : running) use.containers[name] += usage_.LayerBytesOf(id);
    done(std::move(use));
  };
  MeasureFolders(context_.env, std::move(folders), alive_.Wrap(add_layers));
}

}  // namespace kp::containers
