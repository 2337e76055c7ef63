#include "reference/kubelet/runner/pod_resizer.h"

#include <algorithm>
#include <optional>

#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/resize.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

// So often a pod is looked at again that waits for others to go.
constexpr Duration kWaitPeriod = 3s;
constexpr Duration kStartPeriod = 100ms;
// As upstream's backOffPeriod.
constexpr Duration kRetryPeriod = 10s;

// The runtime has the resources of such a container already, and can change them once it runs.
bool IsAnyStarting(const PodState& pod) {
  return std::ranges::any_of(pod.containers, [](const auto& each) { return each.second.phase == Phase::kStarting; });
}

// With cgroup v2, the kernel would accept such a limit and kill the container.
// Source: kubernetes pkg/kubelet/kuberuntime, validateMemoryResizeAction.
bool LowersBelow(const Resources& actual, const Resources& wanted, uint64_t usage_bytes) {
  const bool lowers =
      wanted.memory_bytes > 0 && (actual.memory_bytes == 0 || wanted.memory_bytes < actual.memory_bytes);
  return lowers && usage_bytes >= static_cast<uint64_t>(wanted.memory_bytes);
}

}  // namespace

void PodResizer::Resume(const Value& wanted) {
  if (HaveSameResources(pod_.worker.pod(), wanted)) return;
  const Value& pending = api::ConditionOf(wanted, kResizePending);
  if (!pending.is_null())
    pod_.worker.SetResizeTrouble(ResizeTrouble{pending["reason"].str(), pending["message"].str()});
  // Not before the other pods of the node are known.
  TryLater(wanted, Duration(0));
}

void PodResizer::TryLater(const Value& wanted, Duration delay) {
  wait_.Start(delay, [this, wanted] {
    // Only the resources have waited: the pod may be about to end by now.
    SetPod(WithResourcesOf(pod_.worker.pod(), wanted));
    pod_.look_again();
  });
}

void PodResizer::SetPod(const Value& wanted) {
  PodWorker& worker = pod_.worker;
  wait_.Stop();
  const Value has = worker.pod();
  if (HaveSameResources(has, wanted)) {
    worker.SetResizeTrouble(std::nullopt);
    return worker.SetPod(wanted);
  }
  const auto trouble = WhyNotResized(wanted, pod_.owner.OtherPods(pod_.uid), pod_.kubelet.options.node.resources);
  worker.SetResizeTrouble(trouble);
  if (trouble || IsAnyStarting(worker.state())) {
    TryLater(wanted, trouble ? kWaitPeriod : kStartPeriod);
    return worker.SetPod(WithResourcesOf(wanted, has));
  }
  worker.SetPod(wanted);
  for (const char* list : {"initContainers", "containers"}) {
    for (size_t i = 0; i < wanted["spec"][list].size(); ++i) Resize(has["spec"][list][i], wanted["spec"][list][i]);
  }
}

void PodResizer::Resize(const ContainerView& before, const ContainerView& after) {
  const std::string name(after.Name());
  const ContainerState& state = pod_.worker.state().containers.at(name);
  if (state.phase != Phase::kRunning) return;  // it starts with them
  const Value actual = state.actual_resources.value_or(before.Resources());
  const ResizeWay way = WayOfResize(before.value().With("resources", actual), after.value());
  if (way == ResizeWay::kNone) {
    // Taken back. A change that is under way is looked at when it is done.
    if (!applying_.contains(name)) pod_.worker.OnResized(name);
    return;
  }
  pod_.worker.SetActualResources(name, actual);
  way == ResizeWay::kRestart ? pod_.worker.RestartForResources(name) : Apply(name);
}

void PodResizer::Apply(const std::string& container) {
  const ContainerState& state = pod_.worker.state().containers.at(container);
  if (state.phase != Phase::kRunning || !state.actual_resources || !applying_.insert(container).second) return;
  const Value spec = pod_.worker.SpecOf(container).value();
  const Resources wanted = ResourcesOf(pod_.worker.pod(), spec, pod_.kubelet.node);
  const Resources actual =
      ResourcesOf(pod_.worker.pod(), spec.With("resources", *state.actual_resources), pod_.kubelet.node);
  const Result<ContainerUsage> usage = pod_.kubelet.runtime.containers().Usage(state.id);
  if (usage.ok() && LowersBelow(actual, wanted, usage->memory_bytes)) {
    applying_.erase(container);
    return Fail(container, "cannot decrease memory limits: attempting to set container " + Quote(container) +
                               " memory limit (" + std::to_string(wanted.memory_bytes) + ") below current usage (" +
                               std::to_string(usage->memory_bytes) + ")");
  }
  pod_.kubelet.runtime.containers().UpdateContainer(
      state.id, wanted,
      alive_.Wrap([this, container, id = state.id, resources = spec["resources"]](const Status& status) {
        OnApplied(container, id, resources, status);
      }));
}

void PodResizer::OnApplied(const std::string& container, const std::string& id, const Value& resources,
                           const Status& status) {
  applying_.erase(container);
  PodWorker& worker = pod_.worker;
  const ContainerState& state = worker.state().containers.at(container);
  if (state.id != id || state.phase != Phase::kRunning) return Apply(container);  // that was about an earlier run
  if (status.ok()) {
    worker.OnResized(container);
    if (worker.SpecOf(container).Resources() != resources) {  // changed meanwhile
      worker.SetActualResources(container, resources);
      Apply(container);
    }
    const auto is_pending = [](const auto& each) { return each.second.actual_resources.has_value(); };
    if (std::ranges::none_of(worker.state().containers, is_pending)) {
      pod_.kubelet.events.Normal(worker.pod(), "ResizeCompleted", "Pod resize completed");
    }
    return pod_.look_again();
  }
  Fail(container, "container " + container + ": " + status.message());
}

void PodResizer::Fail(const std::string& container, const std::string& why) {
  PodWorker& worker = pod_.worker;
  if (worker.state().containers.at(container).resize_error != why) {
    pod_.kubelet.events.Warning(worker.pod(), "ResizeError", "Pod resize error: " + why);
  }
  worker.OnResizeFailed(container, why);
  retry_.Start(kRetryPeriod, [this] {
    for (const auto& [name, each] : pod_.worker.state().containers) {
      if (!each.resize_error.empty()) Apply(name);
    }
  });
  pod_.look_again();
}

}  // namespace kp::kubelet
