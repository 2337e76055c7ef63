#include "reference/kubelet/pods/container_status.h"

#include <algorithm>

#include "reference/api/views/volume.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/container_lists.h"

namespace kp::kubelet {

using api::ContainerStatusView;
using api::ContainerView;
using api::Obj;
using api::Value;
using api::VolumeMountView;
using Phase = ContainerState::Phase;

namespace {

// What the termination messages of a pod's containers may have together.
// Source: kubernetes pkg/kubelet/status/status_manager.go, normalizeStatus.
constexpr size_t kMostMessageBytes = 12 * 1024;

size_t LongestMessage(const api::PodView& pod) {
  return kMostMessageBytes / std::max<size_t>(pod.AllContainers().size(), 1);
}

Value TerminatedValue(const PodWorker& worker, const Termination& exit) {
  Value value = Obj({{"exitCode", exit.exit_code}, {"reason", exit.reason}});
  if (!exit.message.empty()) value = value.With("message", exit.message.substr(0, LongestMessage(worker.view())));
  if (exit.started_at != WallTime{}) value = value.With("startedAt", FormatRfc3339(exit.started_at));
  if (exit.finished_at != WallTime{}) value = value.With("finishedAt", FormatRfc3339(exit.finished_at));
  const bool prefixed = exit.id.find("://") != std::string::npos || exit.id.empty();
  return value.With("containerID", prefixed ? exit.id : worker.state().runtime + "://" + exit.id);
}

Value Waiting(std::string_view reason, const std::string& message) {
  Value waiting = Obj({{"reason", reason}});
  if (!message.empty()) waiting = waiting.With("message", message);
  return Obj({{"waiting", waiting}});
}

// What waits without a reason of its own says whether the pod has init containers, done or not.
// Source: kubernetes pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses.
Value StateValue(const PodWorker& worker, const ContainerView& spec, const ContainerState& state) {
  const std::string none = worker.view().InitContainers().empty() ? "ContainerCreating" : "PodInitializing";
  switch (state.phase) {
    case Phase::kRunning:
      if (!state.up) return Waiting(none, "");
      return Obj({{"running", Obj({{"startedAt", FormatRfc3339(state.started_at)}})}});
    case Phase::kExited:
      // Source: kubernetes pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses.
      if (!state.start_error.empty() && worker.WillRestart(spec.value(), state))
        return Waiting(state.start_error_reason.str(), state.start_error.str());
      // Between two runs it either waits out its back-off or has just ended.
      if (state.waiting_reason == "CrashLoopBackOff" && worker.WillRestart(spec.value(), state))
        return Waiting(state.waiting_reason.str(), state.waiting_message.str());
      return Obj({{"terminated", TerminatedValue(worker, *state.exit)}});
    case Phase::kPullFailed:
      return Waiting(state.waiting_reason.empty() ? none : state.waiting_reason.str(), state.waiting_message);
    default: return Waiting(none, "");
  }
}

// Of a container that an earlier kubelet has started, what that one reported. Source: kubernetes
// pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses, and containerd internal/cri/server/container_status.go.
std::string ImageIdOf(const PodWorker& worker, const ContainerView& spec, const ContainerState& state) {
  if (state.id.empty() || !state.image.empty()) return state.image;
  const std::string id = worker.state().runtime + "://" + state.id;
  for (std::string_view list : kStatusLists) {
    for (ContainerStatusView known : worker.view().PodStatus()[list].items()) {
      if (known.ContainerId() == id) return std::string(known.ImageId());
    }
  }
  return std::string(spec.Image());
}

Value MountStatuses(const PodState& pod, const ContainerView& spec) {
  std::vector<Value> mounts;
  for (VolumeMountView mount : spec.VolumeMounts()) {
    Value status = Obj({{"name", mount.Name()}, {"mountPath", mount.MountPath()}});
    if (mount.ReadOnly()) {
      const bool all = pod.has_recursive_read_only && WantsRecursiveReadOnly(mount.value());
      status = status.With("readOnly", true).With("recursiveReadOnly", all ? "Enabled" : "Disabled");
    }
    mounts.push_back(status);
  }
  return Value::Array(std::move(mounts));
}

// A waiting container is still the one that ended last, and has that one's count. A restart of all containers counts at
// once. Source: kubernetes pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses.
int64_t RestartCountOf(const ContainerState& state, const Value& now) {
  const bool is_prepared = now.Has("waiting") && !state.exit && state.last;
  return is_prepared && state.last->reason != "RestartingAllContainers" ? state.restarts - 1 : state.restarts;
}

}  // namespace

Value ContainerStatusOf(const PodWorker& worker, const ContainerView& container) {
  const ContainerState& state = worker.state().containers.find(container.Name())->second;
  const Value now = StateValue(worker, container, state);
  Value status = Obj({{"name", container.Name()},
                      {"image", state.started_image.empty() ? container.Image() : state.started_image},
                      {"imageID", ImageIdOf(worker, container, state)},
                      {"ready", state.ready},
                      {"started", state.started},
                      {"restartCount", RestartCountOf(state, now)},
                      {"state", now}});
  if (!container.VolumeMounts().empty()) status = status.With("volumeMounts", MountStatuses(worker.state(), container));
  if (!state.id.empty()) {
    const bool resizes = state.phase == Phase::kRunning && state.actual_resources;
    Value resources = resizes ? *state.actual_resources : container.Resources();
    if (resizes && container.Limits().empty()) resources = resources.Without("limits");  // they are the pod's
    status = status.With("containerID", worker.state().runtime + "://" + state.id)
                 .With("resources", resources.is_null() ? Value::EmptyObject() : resources);
    if (!container.Requests().empty()) status = status.With("allocatedResources", container.Requests());
  }
  if (!state.user.is_null()) status = status.With("user", state.user);
  if (!state.devices.is_null()) status = status.With("allocatedResourcesStatus", state.devices);
  const Boxed<Termination>& last = now.Has("waiting") && state.exit ? state.exit : state.last;
  if (last) status = status.With("lastState", Obj({{"terminated", TerminatedValue(worker, *last)}}));
  return status;
}

}  // namespace kp::kubelet
