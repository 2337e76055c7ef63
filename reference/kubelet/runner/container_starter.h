// Brings the containers of one pod to their start: what they refer to is read, their volumes are set up, their images
// are pulled, then they are created and started.
#pragma once

#include <map>
#include <string>

#include "reference/kubelet/pods/image_pull.h"
#include "reference/kubelet/runner/pod_volumes.h"
#include "reference/kubelet/runner/volume_images.h"

namespace kp::kubelet {

class ContainerStarter {
 public:
  ContainerStarter(const PodContext& pod, PodVolumes& volumes) : pod_(pod), volumes_(volumes), volume_images_(pod) {}

  // Everything but the start. Read again for each run: the objects may have changed.
  void Pull(const std::string& container);
  // What the status says of devices that containers have.
  void ShowDevices();
  // After Pull.
  void Start(const std::string& container);

 private:
  struct Image {
    std::string name;
    ImageWay way = ImageWay::kPresent;
    Time began{};
  };
  struct Prepared {
    std::vector<std::string> missing_logins;
    ContainerConfig config;
    Status error;  // why it cannot be created: what it refers to is missing, or cannot be
  };
  void ReportMissingLogins(const std::vector<std::string>& missing);
  void OnSources(const std::string& container, const PodSources& sources);
  void Mount(const std::string& container, const PodSources& sources);
  void OnMounted(const std::string& container, const Result<PodSources>& mounted);
  void Prepare(const std::string& container, const PodSources& sources);
  void GetImage(const std::string& container, bool present);
  void OnImage(const std::string& container, const Image& image, const Status& status);
  Status AddDevices(const api::ContainerView& spec, ContainerConfig& config) const;
  void OnStarted(const std::string& container, const Result<std::string>& id);
  // `reason` is what the container's status says.
  void Postpone(const std::string& container, const std::string& reason, const Status& status);

  const PodContext& pod_;
  PodVolumes& volumes_;
  VolumeImages volume_images_;
  std::map<std::string, Prepared> prepared_;  // by container
  Alive alive_;
};

}  // namespace kp::kubelet
