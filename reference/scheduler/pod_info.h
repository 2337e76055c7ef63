// A pod as the scheduler reads it: parsed once, used for every node.
#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "reference/api/policy/host_port.h"
#include "reference/api/value.h"
#include "reference/base/time.h"
#include "reference/scheduler/devices/pod_devices.h"
#include "reference/scheduler/neighbours.h"
#include "reference/scheduler/resources.h"

namespace kp::scheduler {

using api::HostPort;

// What decisions ask of every pod of a node.
struct PodSummary {
  static constexpr int64_t kNotStarted = std::numeric_limits<int64_t>::max();

  int32_t priority = 0;
  bool is_mirror = false;           // of a static pod, which its kubelet would bring back
  bool has_more = false;            // it requests more than processor time and memory, or has host ports
  int64_t started_s = kNotStarted;  // since 1970
  int64_t milli_cpu = 0;            // of its requests
  int64_t memory = 0;               // likewise
  // With the defaults that scoring assumes for containers without requests:
  // 100m and 200 MB.
  int64_t scored_milli_cpu = 0;
  int64_t scored_memory = 0;
};

struct PodInfo : PodSummary {
  explicit PodInfo(api::Value pod);

  api::Value pod;
  std::string key;  // "namespace/name"
  std::string ns;
  api::Value labels;
  api::Value labels_text;  // as JSON; null without labels
  std::string uid;
  std::string node;  // spec.nodeName
  Resources requests;
  std::vector<HostPort> host_ports;
  std::shared_ptr<const Neighbours> neighbours;  // null when it demands none
  std::vector<std::string> claims;               // of its volumes, by name
  std::shared_ptr<const PodDevices> devices;  // as of the decision that is being made; null without claims of devices
  mutable Time attempted_at{};                // when that decision began
};

// A pod of a node. Its summary is kept with the pointer: to follow thousands of those costs more than all else that a
// decision does, because most of a large cluster is in no cache.
struct PlacedPod : PodSummary {
  PlacedPod(std::shared_ptr<const PodInfo> pod) : PodSummary(*pod), info(std::move(pod)) {}  // NOLINT: implicit
  const PodInfo& operator*() const { return *info; }
  const PodInfo* operator->() const { return info.get(); }

  std::shared_ptr<const PodInfo> info;
};
static_assert(sizeof(PlacedPod) == 64);

// Takes resources on its node: bound or assumed, and not ended.
bool OccupiesNode(const api::Value& pod);

}  // namespace kp::scheduler
