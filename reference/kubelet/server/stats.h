// What the containers of a node use, and the room that volumes have: /stats/summary, which `kubectl top` stands on, and
// in Prometheus' text form /metrics/resource and /metrics. A node uses what its containers and its own programs do.
// Source: k8s.io/kubelet/pkg/apis/stats/v1alpha1; kubernetes.io/docs/reference/instrumentation.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/kubelet/server/served_pods.h"
#include "reference/metrics/page.h"
#include "reference/runtime/env.h"

namespace kp::kubelet {

// What a node's own programs use, the kubelet above all. Null: it has none.
using OwnUsage = std::function<ContainerUsage()>;

class Stats {
 public:
  Stats(runtime::Env& env, ServedPods& pods, OwnUsage own = nullptr)
      : env_(env), pods_(pods), own_(std::move(own)), started_at_(env.Wall()) {}

  api::Value Summary();
  std::string ResourceMetrics();
  std::string ProbeMetrics() const;
  std::string Metrics() const;

 private:
  struct Sample {
    Time at{};
    uint64_t cpu_nanos = 0;
    uint64_t nano_cores = 0;  // of late
    uint64_t told_nanos = 0;
  };
  struct Measured {
    RunningContainer container;
    ContainerUsage usage;
    uint64_t nano_cores = 0;
  };
  struct MeasuredPod {
    RunningPod pod;
    std::vector<Measured> containers;
  };
  std::vector<MeasuredPod> Measure();
  void WriteVolumeMetrics(metrics::Page& page, const std::vector<RunningPod>& running) const;
  // Counted as if they were a container.
  Measured MeasureOwn();
  // Since the sample before; since the container's start for the first one.
  uint64_t NanoCores(const RunningContainer& container, uint64_t cpu_nanos);

  runtime::Env& env_;
  ServedPods& pods_;
  OwnUsage own_;
  WallTime started_at_;
  std::map<std::string, Sample> samples_;  // by container
  uint64_t ended_nanos_ = 0;               // of containers that have ended: a node's processor time only grows
};

}  // namespace kp::kubelet
