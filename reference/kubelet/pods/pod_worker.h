// Decides everything that a kubelet does about one pod: (pod, its state, now) -> actions. No effects, no clock.
//
// The caller carries out the actions and reports by the On... methods, then asks again. Sources: core/v1
// PodSpec field documentation; https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/views/pod.h"
#include "reference/kubelet/pods/action.h"
#include "reference/kubelet/pods/container_probes.h"
#include "reference/kubelet/pods/pod_state.h"
#include "reference/kubelet/runtime/containers.h"

namespace kp::kubelet {

class PodWorker {
 public:
  // `pod` as first seen; its status says what an earlier kubelet left.
  // `runtime` is what the ids of its containers begin with.
  explicit PodWorker(api::Value pod, std::string runtime = "simulated");

  void SetPod(api::Value pod);
  const api::Value& pod() const { return pod_.object(); }
  const api::PodView& view() const { return pod_; }
  const PodState& state() const { return state_; }
  // Of any of its lists; absent when the pod has no such container.
  api::ContainerView SpecOf(std::string_view container) const;

  // What to do now. `wake` is when to ask again if nothing happens.
  std::vector<Action> Step(const Clock& clock, std::optional<Time>& wake);

  // What became of the actions on the way up.
  void OnSandbox(const Sandbox& sandbox);
  void OnSandboxFailed(const Clock& clock);
  // The container's volumes are there; its image is next.
  void OnMounted(const std::string& container);
  void OnMountFailed(const std::string& container, const Clock& clock);
  void OnPulled(const std::string& container);
  // It cannot be created yet, and is tried again later. `why`: "ErrImagePull: not found".
  void OnNotCreated(const std::string& container, const std::string& why, const Clock& clock);
  // `image` is what it runs from, by its digest; "" when that is not known.
  void OnStarted(const std::string& container, const std::string& id, const std::string& image, const Clock& clock);
  void OnStartFailed(const std::string& container, const std::string& error, const Clock& clock);
  // `error` is "" for a hook that went well.
  void OnPostStart(const std::string& container, const std::string& error);

  // And while it runs, and on the way down.
  void OnProbe(const std::string& container, const std::string& probe, ProbeOutcome outcome);
  void OnPreStop(const std::string& container) { At(container).in_pre_stop = false; }
  // False: it is none of the pod's containers.
  bool OnExit(const ContainerExit& exit, const Clock& clock);
  // It ended by itself; its containers' exits were reported before. False: it is another pod's.
  bool OnSandboxLost(const std::string& id);
  void OnSandboxRemoved() { state_.sandbox = PodState::SandboxPhase::kRemoved; }

  // What still runs, or ended while no kubelet looked.
  void Adopt(const FoundPod& found);
  // It takes more than it may: it fails for good. False: it has ended already.
  bool Evict(const std::string& message);
  // The same because its node is short of something, which is no fault of the pod's.
  bool EvictForNode(const std::string& message, Duration grace);
  // The node does not take it: it fails before it has begun.
  void Reject(const std::string& reason, const std::string& message);

  // Why its containers do not get the resources that its spec wants; nothing when they do.
  void SetResizeTrouble(std::optional<ResizeTrouble> trouble) {
    state_.resize_trouble = trouble ? Boxed(*std::move(trouble)) : std::nullopt;
  }
  // A running container has these instead of what its spec says, until OnResized or its next start.
  void SetActualResources(const std::string& container, const api::Value& resources);
  // It gets what its spec says by being started again.
  void RestartForResources(const std::string& container);
  void OnResized(const std::string& container) { At(container).actual_resources.reset(); }
  void SetResizeProgress(Boxed<ResizeProgress> progress) { state_.resize_progress = std::move(progress); }

  void SetUser(const std::string& container, const std::optional<ContainerUser>& user);
  void SetDevices(const std::string& container, api::Value status) { At(container).devices = std::move(status); }
  void SetRecursiveReadOnly(bool supported) { state_.has_recursive_read_only = supported; }
  // Upstream creates the sandbox after it has mounted the volumes. Here some volumes need the sandbox, so the status
  // omits the sandbox until the first container has its volumes.
  void AwaitVolumes() { state_.awaits_volumes = true; }
  // From before its drivers are asked for any until they have taken all back.
  void SetHoldsDevices(bool holds) { state_.holds_devices = holds; }

  // Its work has ended for good. Sidecars may be left to stop.
  bool IsTerminal() const;
  bool IsTerminating() const { return pod_.IsBeingDeleted(); }
  // Some containers are yet to run for the first time, and nothing has gone wrong or ended.
  bool IsStarting() const;
  // A container has been stopped for another image, and its successor has neither started nor failed yet.
  bool IsReplacingContainer() const;
  bool AllStopped() const;
  // Nothing runs any more, and nothing will.
  bool HasStopped() const { return AllStopped() && (IsTerminating() || IsTerminal() || !state_.final_reason.empty()); }
  // `state` is of a container that has ended.
  bool WillRestart(const api::Value& spec, const ContainerState& state) const;
  // A container ended in such a way that all start again, its siblings and the init containers too.
  bool RestartsAll() const;

 private:
  ContainerState& At(std::string_view container) { return state_.containers.find(container)->second; }
  const ContainerState& At(std::string_view container) const { return state_.containers.find(container)->second; }
  void KnowContainers();

  void CheckDeadline(Turn& turn);
  void RunPostStartHooks(Turn& turn);
  void Run(Turn& turn);
  bool InitDone(Turn& turn);
  void Drive(const api::ContainerView& spec, Turn& turn);
  void DrivePull(const api::ContainerView& spec, ContainerState& state, Turn& turn);
  void DriveRestart(const api::ContainerView& spec, ContainerState& state, Turn& turn);
  void DriveRunning(const api::ContainerView& spec, ContainerState& state, Turn& turn);
  void Pull(const api::ContainerView& spec, ContainerState& state, Turn& turn);

  // pod_worker_restart.cc
  bool RestartsForImage(const api::ContainerView& spec, const ContainerState& state) const;
  // Whether nothing runs any more, the last such restart is not too recent, and all are as before their first start.
  bool ClearForRestart(Turn& turn);

  // pod_worker_end.cc
  void End(Turn& turn);
  void StopAll(Turn& turn);
  Duration GraceOf() const;

  api::PodView pod_;
  PodState state_;
};

}  // namespace kp::kubelet
