// Gives the containers of a running pod the resources that its spec has for them by now (core/v1 Pod, subresource
// resize), once the node has them.
// Source: kubernetes pkg/kubelet/allocation/allocation_manager.go, pkg/kubelet/kuberuntime (doPodResizeAction).
#pragma once

#include <set>
#include <string>

#include "reference/kubelet/runner/pod_context.h"

namespace kp::kubelet {

class PodResizer {
 public:
  explicit PodResizer(const PodContext& pod) : pod_(pod), wait_(pod.kubelet.env), retry_(pod.kubelet.env) {}

  // The pod's spec is this now. The worker gets it with the resources that its containers may have.
  void SetPod(const api::Value& wanted);
  // The same for a pod that has just been seen and whose worker has what its containers had by its status: an earlier
  // kubelet may have left a resize that waits.
  void Resume(const api::Value& wanted);

 private:
  void TryLater(const api::Value& wanted, Duration delay);
  void Resize(const api::ContainerView& before, const api::ContainerView& after);
  void Apply(const std::string& container);
  void OnApplied(const std::string& container, const std::string& id, const api::Value& resources,
                 const Status& status);
  // Reports the error, and tries again later.
  void Fail(const std::string& container, const std::string& why);

  const PodContext& pod_;
  runtime::Timer wait_;             // for others to go
  runtime::Timer retry_;            // what the runtime has refused
  std::set<std::string> applying_;  // containers that the runtime is changing
  Alive alive_;
};

}  // namespace kp::kubelet
