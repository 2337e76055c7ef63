// Other resources for containers that run already.
// Source: kubernetes pkg/kubelet/allocation/allocation_manager.go, pkg/kubelet/kuberuntime (computePodResizeAction).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/kubelet/pods/pod_state.h"

namespace kp::kubelet {

// Conditions of a pod. The node lacks what the containers are to get; it has it, and they do not have it yet.
inline constexpr char kResizePending[] = "PodResizePending";
inline constexpr char kResizeInProgress[] = "PodResizeInProgress";

bool HaveSameResources(const api::Value& pod, const api::Value& other);
// `pod` with the resources that its containers have in `other`.
api::Value WithResourcesOf(const api::Value& pod, const api::Value& other);

// Why the node cannot give them: never, or not beside the `others`.
std::optional<ResizeTrouble> WhyNotResized(const api::Value& pod, const std::vector<api::Value>& others,
                                           const std::map<std::string, std::string>& node_resources);

// The order in which a node tries pending resizes, the lowest first.
struct ResizeRank {
  bool grows = false;
  int64_t negated_priority = 0;
  bool is_burstable = false;
  WallTime since{};

  auto operator<=>(const ResizeRank&) const = default;  // NOLINT(modernize-use-nullptr): a bug of clang-tidy 14
};
ResizeRank RankOfResize(const api::Value& pod, const api::Value& wanted, WallTime since);

// What a container needs to get what it has in `after`.
enum class ResizeWay : unsigned char { kNone, kInPlace, kRestart };
ResizeWay WayOfResize(const api::Value& before, const api::Value& after);

}  // namespace kp::kubelet
