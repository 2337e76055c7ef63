// Which containers of a pod start again, when, and how all of them start again together.
#include <algorithm>
#include <string_view>
#include <utility>

#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/pod_worker.h"
#include "reference/kubelet/pods/restart_rules.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

constexpr Duration kRestartAllPeriod = 2s;

// As if it had never been started, but for what its status goes on saying: not how it ended, even if that is why all
// restart. Source: kubernetes pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses.
ContainerState BeforeItsStart(const ContainerState& state) {
  ContainerState next;
  next.restarts = state.restarts + (state.exit ? 1 : 0);
  next.last = state.last;
  if (state.exit) {
    next.last = Termination{.exit_code = 137,
                            .reason = "RestartingAllContainers",
                            .message = "The container is removed because RestartAllContainers in place",
                            .id = ""};
  }
  next.backoff = state.backoff;
  return next;
}

bool Lists(api::View<Value> containers, const Value& spec) {
  return std::any_of(containers.begin(), containers.end(),
                     [&spec](const Value& other) { return other["name"] == spec["name"]; });
}

}  // namespace

bool PodWorker::WillRestart(const Value& spec, const ContainerState& state) const {
  if (IsTerminating() || !state_.final_reason.empty() || Lists(pod_.EphemeralContainers(), spec)) return false;
  if (RestartsAll() || state.needs_restart) return true;
  // An init container has done its work once it succeeds.
  const bool done =
      state.exit->exit_code == 0 && Lists(pod_.InitContainers(), spec) && !ContainerView(spec).IsSidecar();
  return !done && AfterExitOf(spec, pod_.Spec(), state.exit->exit_code) != AfterExit::kNothing;
}

// Whatever its restart policy says. An init container runs to its end, and a sidecar until it has started.
// Source: kubernetes pkg/kubelet/kuberuntime, computePodActions and computeInitContainerActions.
bool PodWorker::RestartsForImage(const ContainerView& spec, const ContainerState& state) const {
  if (state.started_image == spec.Image()) return false;
  return Lists(pod_.InitContainers(), spec.value()) ? spec.IsSidecar() && state.started : state.up;
}

// A container that has ended starts again once its back-off is over, or at once with another image.
void PodWorker::DriveRestart(const ContainerView& spec, ContainerState& state, Turn& turn) {
  if (!WillRestart(spec.value(), state)) return;
  if (!state.start_error.empty() && turn.clock.now < state.start_error_until)
    return turn.WakeAt(state.start_error_until);
  state.start_error.clear();
  if (turn.clock.now < state.retry_at && state.tried_image == spec.Image()) {
    if (!std::exchange(state.wait_told, true)) {
      turn.Do(Action::Warning("BackOff", "Back-off restarting failed container " + std::string(spec.Name()) +
                                             " in pod " + FullNameOf(pod()))
                  .About(spec.Name()));
    }
    return turn.WakeAt(state.retry_at);
  }
  state.wait_told = false;
  ++state.restarts;
  state.last = std::exchange(state.exit, std::nullopt);
  Pull(spec, state, turn);
}

bool PodWorker::RestartsAll() const {
  if (IsTerminating()) return false;
  for (std::string_view list : {"initContainers", "containers"}) {
    for (const Value& spec : pod_.Spec()[list].items()) {
      const ContainerState& state = At(ContainerView(spec).Name());
      if (state.phase != Phase::kExited) continue;
      if (AfterExitOf(spec, pod_.Spec(), state.exit->exit_code) == AfterExit::kRestartAll) return true;
    }
  }
  return false;
}

// Those that run are killed without their hooks; the sandbox and its volumes stay.
// Source: kubernetes pkg/kubelet/kuberuntime, ContainersToReset.
bool PodWorker::ClearForRestart(Turn& turn) {
  bool cleared = true;
  for (std::string_view list : {"initContainers", "containers"}) {
    for (ContainerView spec : pod_.Spec()[list].items()) {
      ContainerState& state = At(spec.Name());
      cleared &= state.phase != Phase::kPulling && state.phase != Phase::kStarting && state.phase != Phase::kRunning;
      if (state.phase != Phase::kRunning || state.kill_sent) continue;
      state.kill_sent = true;
      turn.Do(Action::Normal("Killing", "killing").About(spec.Name()));
      turn.Do(Action::Stop(std::string(spec.Name()), Duration(0)));
    }
  }
  const bool too_soon = turn.clock.now < state_.restart_all_after;
  if (too_soon) turn.WakeAt(state_.restart_all_after);
  if (!cleared || too_soon) return false;
  state_.restart_all_after = turn.clock.now + kRestartAllPeriod;
  for (std::string_view list : {"initContainers", "containers"}) {
    for (ContainerView spec : pod_.Spec()[list].items()) {
      ContainerState& state = At(spec.Name());
      state = BeforeItsStart(state);
    }
  }
  state_.initialized = false;
  return true;
}

}  // namespace kp::kubelet
