// Nodes that have the devices a pod claims. Those that satisfy earlier alternatives of its requests score higher.
// Source: kubernetes pkg/scheduler/framework/plugins/dynamicresources, Filter and Score.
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
    if (!devices_->failed.empty() || !std::ranges::all_of(devices_->places, is_there))
      return {"resourceclaim not available on the node"};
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

// Source: k8s.io/api/resource/v1, FirstAvailableDeviceRequestMaxSize.
constexpr int64_t kMostAlternatives = 8;

bool HasAlternatives(const api::Value& claim) {
  return std::ranges::any_of(claim["spec"]["devices"]["requests"].items(),
                             [](const api::Value& request) { return request.Has("firstAvailable"); });
}

int64_t ScoreOfAlternatives(const api::Value& claim, const api::Value& allocation) {
  std::set<std::string> chosen;
  for (const api::Value& result : allocation["devices"]["results"].items()) chosen.insert(result["request"].str());
  int64_t score = 0;
  for (const api::Value& request : claim["spec"]["devices"]["requests"].items()) {
    int64_t points = kMostAlternatives;
    for (const api::Value& alternative : request["firstAvailable"].items()) {
      if (chosen.contains(request["name"].str() + "/" + alternative["name"].str())) score += points;
      --points;
    }
  }
  return score;
}

class AlternativeScore : public ScoreState {
 public:
  explicit AlternativeScore(std::shared_ptr<const PodDevices> devices) : devices_(std::move(devices)) {}

  int64_t Score(const NodeInfo& node) const override {
    const auto allocated = AllocateDevices(devices_->waiting, devices_->offer, node.node);
    if (!allocated.ok() || !allocated->has_value()) return 0;
    int64_t score = 0;
    for (size_t i = 0; i < devices_->waiting.size(); ++i)
      score += ScoreOfAlternatives(devices_->waiting[i], (**allocated)[i]);
    return score;
  }
  void Normalize(std::vector<int64_t>& scores) const override { NormalizeToMax(scores, false); }

 private:
  std::shared_ptr<const PodDevices> devices_;
};

class DynamicResources : public Plugin {
 public:
  std::string_view name() const override { return "DynamicResources"; }
  std::unique_ptr<FilterState> PrepareFilter(const PodInfo& pod, const ClusterState&) const override {
    return pod.devices == nullptr ? nullptr : std::make_unique<DeviceFilter>(pod.devices);
  }
  std::unique_ptr<ScoreState> PrepareScore(const PodInfo& pod, const ClusterState&, const Nodes&) const override {
    if (pod.devices == nullptr || std::ranges::none_of(pod.devices->waiting, HasAlternatives)) return nullptr;
    return std::make_unique<AlternativeScore>(pod.devices);
  }
};

}  // namespace

Result<std::unique_ptr<Plugin>> MakeDynamicResources(const api::Value&) { return Made<DynamicResources>(); }

}  // namespace kp::scheduler
