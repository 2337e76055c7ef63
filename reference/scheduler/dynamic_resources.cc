// Nodes that have the devices a pod claims.
// Source: kubernetes pkg/scheduler/framework/plugins/dynamicresources, Filter.
#include <algorithm>

#include "reference/api/selectors/node_selector.h"
#include "reference/scheduler/devices/pod_devices.h"
#include "reference/scheduler/profile.h"

namespace kp::scheduler {
namespace {

class DeviceFilter : public FilterState {
 public:
  explicit DeviceFilter(std::shared_ptr<const PodDevices> devices) : devices_(std::move(devices)) {}

  std::string Problem() const override { return error_.empty() ? devices_->problem : error_; }
  std::vector<std::string> Filter(const NodeInfo& node) const override {
    const auto is_there = [&](const api::Value& place) { return api::MatchesNodeSelector(place, node.node); };
    if (!std::ranges::all_of(devices_->places, is_there)) return {"resourceclaim not available on the node"};
    if (devices_->waiting.empty()) return {};
    const auto allocated = AllocateDevices(devices_->waiting, devices_->offer, node.node);
    if (!allocated.ok()) {
      // A pool that is being updated concerns only its nodes.
      if (allocated.status().code() != Code::kUnavailable) error_ = allocated.status().message();
      return {allocated.status().message()};
    }
    return allocated->has_value() ? std::vector<std::string>() : std::vector<std::string>{"cannot allocate all claims"};
  }

 private:
  std::shared_ptr<const PodDevices> devices_;
  mutable std::string error_;  // a selector that fails on one node keeps the pod from all nodes
};

class DynamicResources : public Plugin {
 public:
  std::string_view name() const override { return "DynamicResources"; }
  std::unique_ptr<FilterState> PrepareFilter(const PodInfo& pod, const ClusterState&) const override {
    return pod.devices == nullptr ? nullptr : std::make_unique<DeviceFilter>(pod.devices);
  }
};

}  // namespace

Result<std::unique_ptr<Plugin>> MakeDynamicResources(const api::Value&) { return Made<DynamicResources>(); }

}  // namespace kp::scheduler
