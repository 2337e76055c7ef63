#include "reference/containers/cri/mounts.h"

#include <sys/stat.h>

#include <utility>

#include "reference/base/strings.h"
#include "reference/containers/cri/runtime.pb.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/kubelet/volumes/sub_path.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

namespace {

cri::MountPropagation PropagationOf(const kubelet::Mount& mount) {
  switch (mount.propagation) {
    case kubelet::Propagation::kFromNode: return cri::PROPAGATION_HOST_TO_CONTAINER;
    case kubelet::Propagation::kBothWays: return cri::PROPAGATION_BIDIRECTIONAL;
    default: return cri::PROPAGATION_PRIVATE;
  }
}

}  // namespace

Status AddMounts(const kubelet::ContainerConfig& config, const std::string& pod_uid, const PodFiles& files,
                 cri::ContainerConfig& message, VolumeParts& parts) {
  for (const kubelet::Mount& mount : config.mounts) {
    if (mount.place.device) {
      cri::Device& device = *message.add_devices();
      device.set_container_path(mount.container_path);
      device.set_host_path(mount.place.path);
      device.set_permissions("mrw");
      continue;
    }
    cri::Mount& added = *message.add_mounts();
    added.set_container_path(mount.container_path);
    added.set_recursive_read_only(mount.recursive_read_only);
    if (mount.place.kind == kubelet::VolumePlace::Kind::kImage) {
      added.set_readonly(true);
      added.mutable_image()->set_image(mount.place.path);
      added.set_image_sub_path(mount.sub_path);
      continue;
    }
    added.set_host_path(files.PathOf(pod_uid, mount.volume, mount.place));
    if (!mount.sub_path.empty()) {
      const auto sub_path = kubelet::ResolveSubPath(mount, added.host_path(), config.name, LinkTargetAt);
      if (!sub_path.ok()) return sub_path.status();
      auto part = files.MountPart(added.host_path(), *sub_path);
      if (!part.ok())
        return {part.status().code(), "subPath " + Quote(mount.sub_path) + ": " + part.status().message()};
      added.set_host_path((*part)->path());
      parts.push_back(std::move(*part));
    }
    added.set_readonly(mount.read_only);
    added.set_propagation(PropagationOf(mount));
  }
  const std::string log = files.LogFolder(pod_uid) + "/" + message.log_path();
  if (Status made = MakeFolders(log.substr(0, log.rfind('/'))); !made.ok()) return made;
  if (config.message_path.empty()) return Status::Ok();
  cri::Mount& termination = *message.add_mounts();
  termination.set_container_path(config.message_path);
  termination.set_host_path(log + ".message");
  const Status written = WriteFile(termination.host_path(), "");
  // Whoever the program runs as.
  return written.ok() && chmod(termination.host_path().c_str(), 0666) != 0 ? SystemError("open the message to all")
                                                                           : written;
}

}  // namespace kp::containers
