// Gives the containers of a running pod the resources that its spec has for them by now (core/v1 Pod, subresource
// resize), once the node has them.
// Source: kubernetes pkg/kubelet/allocation/allocation_manager.go, pkg/kubelet/kuberuntime (doPodResizeAction).
#pragma once

#include <optional>
#include <set>
#include <string>

#include "reference/kubelet/pods/resize.h"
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

  // Nothing unless a resize waits for the node to accept it.
  std::optional<ResizeRank> PendingRank() const;
  // Accepts and begins the pending resize if the node has room for it.
  void Allocate();
  // Once all containers have their new resources, gives the pod's cgroup its own. Returns true if that has completed
  // a resize.
  bool Finish();

 private:
  void TryLater(Duration delay);
  void Plan(const api::Value& before, const api::ContainerView& container);
  void ApplyAll();
  void Apply(const std::string& container);
  void OnApplied(const std::string& container, const std::string& id, const api::Value& resources,
                 const Status& status);
  Status LimitPod(const Resources& resources);
  uint64_t MemoryInUse(const ContainerState& container) const;
  // Reports the error, and tries again later.
  void Fail(const std::string& why);

  const PodContext& pod_;
  api::Value pending_;  // the pod with the resources that the node has not accepted yet; else null
  WallTime pending_since_{};
  Boxed<Resources> widest_;         // of the pod's cgroup during a resize: enough for the old and the new containers
  int refusals_ = 0;                // of the final limits of that cgroup
  runtime::Timer wait_;             // for others to go
  runtime::Timer retry_;            // what the runtime has refused
  std::set<std::string> applying_;  // containers that the runtime is changing
  Alive alive_;
};

}  // namespace kp::kubelet
