// What the parts that run one pod share. The runner of the pod owns it, and them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "reference/kubelet/context.h"
#include "reference/kubelet/pods/pod_worker.h"

namespace kp::kubelet {

// What a pod needs to know of its node.
class PodOwner {
 public:
  virtual ~PodOwner() = default;
  // The other pods that need what they have asked for.
  virtual std::vector<api::Value> OtherPods(const std::string& uid) const = 0;
  // Of the API object that has the pod's status: its own, or the mirror of a static pod. "": there is none yet.
  virtual std::string UidInApi(const api::Value& pod) const = 0;
  virtual api::Value Node() const = 0;
  // Tries the pending resizes of all pods, in the order of their rank.
  virtual void AllocateResizes() = 0;
  virtual void OnImagePulled() = 0;
  // The pod has ended and its object is gone. Destroys its runner.
  virtual void OnEnded(std::string uid) = 0;
};

struct PodContext {
  const Context& kubelet;
  PodOwner& owner;
  PodWorker& worker;
  std::string uid;
  // Asks the worker what to do next, after the current callback. To be called after each report to the worker.
  std::function<void()> look_again;
};

}  // namespace kp::kubelet
