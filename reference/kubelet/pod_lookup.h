// Finds pods, their containers and their logs by name, for the kubelet's port.
#pragma once

#include <string>
#include <vector>

#include "reference/kubelet/node_pods.h"
#include "reference/kubelet/server/served_pods.h"
#include "reference/kubelet/volumes/volume_meter.h"

namespace kp::kubelet {

class PodLookup final : public ServedPods {
 public:
  PodLookup(const Context& context, const PodWatch& watch, const NodePods& pods)
      : context_(context), watch_(watch), pods_(pods), meter_(context) {}

  const std::string& NodeName() const override { return context_.options.node.name; }
  std::vector<RunningPod> ListRunning() const override;
  std::map<std::string, int64_t> CountExits() const override { return pods_.exits(); }
  std::map<std::string, int64_t> CountProbes() const override;
  int Release() const override { return context_.options.node.release; }
  std::vector<api::Value> ListPods() const override;
  api::ApiResult<ContainerLog> FindLog(const std::string& ns, const std::string& name, const std::string& container,
                                       bool previous) override;
  api::ApiResult<std::string> FindContainer(const std::string& ns, const std::string& name,
                                            const std::string& container) override;
  api::ApiResult<std::string> FindSandbox(const std::string& ns, const std::string& name) override;
  ContainerRuntime& runtime() override { return context_.runtime; }
  void MeasureVolumes(std::function<void()> then) override;
  api::Value VolumesOf(const std::string& pod_uid) const override { return meter_.StatsOf(pod_uid); }

 private:
  // Null when the pod does not run here.
  const PodWorker* FindWorker(const std::string& ns, const std::string& name) const;
  api::Value FindPod(const std::string& ns, const std::string& name) const;

  const Context& context_;
  const PodWatch& watch_;
  const NodePods& pods_;
  VolumeMeter meter_;
};

}  // namespace kp::kubelet
