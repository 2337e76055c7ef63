// Containers by a runtime of the machine, such as containerd, over the Container Runtime Interface (CRI v1).
#pragma once

#include <memory>
#include <set>
#include <string>

#include "reference/containers/cri/context.h"
#include "reference/containers/cri/cri_containers.h"
#include "reference/containers/cri/cri_images.h"
#include "reference/containers/cri/cri_logs.h"
#include "reference/containers/cri/cri_sandboxes.h"
#include "reference/containers/cri/cri_streams.h"
#include "reference/containers/cri/cri_usage.h"
#include "reference/containers/cri/cri_volumes.h"
#include "reference/containers/runtime/node_measure.h"
#include "reference/kubelet/runtime.h"

namespace kp::containers {

class CriRuntime : public kubelet::ContainerRuntime {
 public:
  static Result<std::unique_ptr<CriRuntime>> Create(runtime::Env& env, CriOptions options);

  kubelet::ContainerService& containers() override { return containers_; }
  kubelet::ImageService& images() override { return images_; }
  kubelet::VolumeService& volumes() override { return volumes_; }
  kubelet::StreamService& streams() override { return streams_; }
  kubelet::LogService& logs() override { return logs_; }

  std::string Version() const override { return state_.version; }
  bool NeedsTokens() const override { return true; }
  kubelet::NodeRoom MeasureNode(const kubelet::NodeSize&) const override {
    return MeasureMachine(options_.folder, images_.folder());
  }
  void SetPodCidr(const std::string& cidr) override;
  void ForgetPod(const std::string& pod_uid) override;
  void ForgetOtherPods(const std::set<std::string>& pod_uids) override;

  // All that the node has. Its kubelet is gone, or has not asked for anything yet.
  void RemoveAll(Completion<Status> done);

 private:
  CriRuntime(runtime::Env& env, CriOptions options, std::unique_ptr<CriCalls> calls);

  const CriOptions options_;
  std::unique_ptr<CriCalls> calls_;
  PodFiles files_;
  CriState state_;
  const CriContext context_;
  CriSandboxes sandboxes_;
  CriImages images_;
  CriUsage usage_;
  CriLogs logs_;
  CriVolumes volumes_;
  CriContainers containers_;
  CriStreams streams_;
  std::string cidr_;  // that the runtime has
  Alive alive_;
};

}  // namespace kp::containers
