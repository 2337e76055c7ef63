// What the kubelet's port shows of the pods on its node.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/base/kubernetes_version.h"
#include "reference/kubelet/runtime.h"
#include "reference/kubelet/server/log_stream.h"

namespace kp::kubelet {

struct RunningContainer {
  std::string id;
  std::string name;
  WallTime started_at{};
};

struct RunningPod {
  std::string ns;
  std::string name;
  std::string uid;
  std::vector<RunningContainer> containers;
};

class ServedPods {
 public:
  virtual ~ServedPods() = default;
  virtual const std::string& NodeName() const = 0;
  virtual std::vector<RunningPod> ListRunning() const = 0;
  // The number of containers that have exited since the kubelet's start, by the labels of their metric.
  virtual std::map<std::string, int64_t> CountExits() const { return {}; }
  // The number of probes of the pods on the node, by the labels of their metric.
  virtual std::map<std::string, int64_t> CountProbes() const { return {}; }
  // The minor version of Kubernetes that the node reports.
  virtual int Release() const { return kNewestRelease; }
  // The objects of all that are on the node.
  virtual std::vector<api::Value> ListPods() const = 0;
  // Of the container's present run or the one before.
  virtual api::ApiResult<ContainerLog> FindLog(const std::string& ns, const std::string& pod,
                                               const std::string& container, bool previous) = 0;
  // The runtime's name for a container that runs now.
  virtual api::ApiResult<std::string> FindContainer(const std::string& ns, const std::string& pod,
                                                    const std::string& container) = 0;
  // And for the pod.
  virtual api::ApiResult<std::string> FindSandbox(const std::string& ns, const std::string& pod) = 0;
  virtual ContainerRuntime& runtime() = 0;
  // `then` comes when it is known how much room volumes have.
  virtual void MeasureVolumes(std::function<void()> then) { then(); }
  // A list of VolumeStats; null when there are none.
  virtual api::Value VolumesOf(const std::string& /*pod_uid*/) const { return {}; }
};

}  // namespace kp::kubelet
