// The volumes of one pod: there before the containers that mount them, and changed as the objects are that they are
// made from.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "reference/kubelet/runner/pod_certificates.h"
#include "reference/kubelet/runner/pod_context.h"
#include "reference/kubelet/sources/pod_sources.h"
#include "reference/kubelet/volumes/volume_meter.h"

namespace kp::kubelet {

class PodVolumes {
 public:
  explicit PodVolumes(const PodContext& pod) : pod_(pod), rotate_(pod.kubelet.env) {}

  // Has storage drivers mount their volumes first. `then` gets the sources with the places of these; before the return
  // if there are none.
  void MountByDrivers(const PodSources& read, const std::function<void(const Result<PodSources>& mounted)>& then);
  // The error says which volume cannot be mounted, and why.
  Status SetUp(const PodSources& sources);
  // Mounts /etc/hosts, unless the container has a volume there.
  Status AddHosts(ContainerConfig& config);
  // `sources` with the files of volumes that variables of the container are read from.
  PodSources WithVolumeFiles(const api::ContainerView& container, const PodSources& sources) const;

  const std::vector<MeteredVolume>& metered() const { return metered_; }

  // Reads again what they are made from. What cannot be had any more leaves the files as they are.
  void Refresh();
  // Of a pod that an earlier kubelet has started: what they are made from may have changed while none ran.
  void Resume();

 private:
  enum class Reading : unsigned char {
    kIdle,
    kReading,
    kOutdated,  // something has changed since the read began
  };
  void OnSources(const Result<PodSources>& read);
  // Immutable objects stay as the pod found them, though others may have their names now.
  // Source: kubernetes pkg/kubelet/util/manager/watch_based_manager.go.
  PodSources WithKnown(PodSources sources);
  std::optional<int64_t> GroupFor(const api::Value& volume, const VolumePlace& place) const;
  Status WriteFiles(const api::Value& volume, const PodSources& sources);
  void KeepFresh(const PodSources& sources);
  void BeginCertificates();
  // Volumes in memory go with the sandbox: without one, Secrets would be written to the disk.
  bool HasSandbox() const { return pod_.worker.state().sandbox == PodState::SandboxPhase::kReady; }
  // Whether the kubelet makes it for the pod: no container uses the others.
  bool IsNeeded(const api::Value& volume) const;

  const PodContext& pod_;
  api::Value immutable_config_maps_;  // an object, by name
  api::Value immutable_secrets_;
  std::vector<MeteredVolume> metered_;
  bool is_set_up_ = false;
  Reading reading_ = Reading::kIdle;
  runtime::Timer rotate_;                          // tokens get old
  std::unique_ptr<PodCertificates> certificates_;  // null: the pod has none, or nothing has been set up yet
  Alive alive_;
};

}  // namespace kp::kubelet
