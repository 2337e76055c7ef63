// How a pod ends: by its deletion, its deadline, an eviction, or because its work is done.
#include <algorithm>
#include <utility>

#include "reference/kubelet/pods/container_stop.h"
#include "reference/kubelet/pods/pod_worker.h"
#include "reference/kubelet/pods/retry.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;
using Phase = ContainerState::Phase;
using SandboxPhase = PodState::SandboxPhase;

namespace {

constexpr char kEvicted[] = "Evicted";
// A container that has run for this long is forgiven its earlier failures.
constexpr Duration kBackoffReset = 600s;

}  // namespace

// spec.activeDeadlineSeconds counts from status.startTime.
void PodWorker::CheckDeadline(Turn& turn) {
  const Value& seconds = pod_.Spec()["activeDeadlineSeconds"];
  if (seconds.is_null()) return;
  const auto start = ParseRfc3339(pod_.StartTime());
  if (!start.ok() || !state_.final_reason.empty() || IsTerminal()) return;
  const Duration left = *start + std::chrono::seconds(seconds.AsInt()) - turn.clock.wall;
  if (left > Duration(0)) return turn.WakeAt(turn.clock.now + left);
  state_.final_reason = "DeadlineExceeded";
  state_.final_message = "Pod was active on the node longer than the specified deadline";
  turn.Do(Action::Normal("DeadlineExceeded", state_.final_message));
}

bool PodWorker::Evict(const std::string& message) {
  if (!state_.final_reason.empty() || IsTerminal()) return false;
  state_.final_reason = kEvicted;
  state_.final_message = message;
  return true;
}

bool PodWorker::EvictForNode(const std::string& message, Duration grace) {
  if (!Evict(message)) return false;
  state_.disrupted = true;
  state_.eviction_grace = grace;
  return true;
}

// Source: kubernetes pkg/kubelet/kubelet.go, rejectPod.
void PodWorker::Reject(const std::string& reason, const std::string& message) {
  state_.final_reason = reason;
  state_.final_message = "Pod was rejected: " + message;
}

bool PodWorker::IsTerminal() const {
  const auto has_exited = [](const auto& entry) { return entry.second.phase == Phase::kExited; };
  if (!state_.containers.empty() && std::ranges::none_of(state_.containers, has_exited)) return false;
  for (const Value& spec : pod_.InitContainers()) {
    const ContainerState& state = At(ContainerView(spec).Name());
    if (state.phase == Phase::kExited && state.exit->exit_code != 0 && !WillRestart(spec, state)) return true;
  }
  for (const Value& spec : pod_.Containers()) {
    const ContainerState& state = At(ContainerView(spec).Name());
    if (state.phase != Phase::kExited || WillRestart(spec, state)) return false;
  }
  return true;
}

bool PodWorker::AllStopped() const {
  return std::none_of(state_.containers.begin(), state_.containers.end(), [](const auto& entry) {
    return entry.second.phase == Phase::kRunning || entry.second.phase == Phase::kStarting;
  });
}

// The containers go first, then devices and the sandbox, then the object of a pod that was deleted.
void PodWorker::End(Turn& turn) {
  StopAll(turn);
  if (!AllStopped() || state_.holds_devices) return;
  if (state_.sandbox == SandboxPhase::kReady) {
    state_.sandbox = SandboxPhase::kRemoving;
    turn.Do(Action::RemoveSandbox());
  }
  const bool gone = state_.sandbox == SandboxPhase::kRemoved || state_.sandbox == SandboxPhase::kNone;
  if (gone && IsTerminating() && !std::exchange(state_.reported_gone, true)) turn.Do(Action::Finish());
}

// The containers first, all at once, then the sidecars, the last one first. Hooks do not wait for that.
// Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_termination_order.go.
void PodWorker::StopAll(Turn& turn) {
  const Time by = turn.clock.now + GraceOf();
  // Earlier when a second deletion asks for less time.
  state_.stop_deadline = std::min(state_.stop_deadline.value_or(by), by);
  bool others_run = false;
  for (ContainerView spec : pod_.Containers()) {
    ContainerState& state = At(spec.Name());
    others_run |= state.phase == Phase::kRunning || state.phase == Phase::kStarting;
    // Whether it serves is reported to the last: traffic may go on to it while there is nothing better.
    if (state.started) RunProbe(spec, state, "readinessProbe", turn);
    StopContainer(spec, state, *state_.stop_deadline, turn);
  }
  for (ContainerView spec : pod_.EphemeralContainers())
    StopContainer(spec, At(spec.Name()), *state_.stop_deadline, turn);
  const auto init_containers = pod_.InitContainers();
  for (size_t i = init_containers.size(); i-- > 0;) {
    const ContainerView spec(init_containers[i]);
    ContainerState& state = At(spec.Name());
    state.waits_its_turn = others_run && spec.IsSidecar();
    StopContainer(spec, state, *state_.stop_deadline, turn);
    others_run |= spec.IsSidecar() && (state.phase == Phase::kRunning || state.phase == Phase::kStarting);
  }
}

Duration PodWorker::GraceOf() const {
  const int64_t own = pod_.TerminationGracePeriodSeconds();
  const Duration grace = std::chrono::seconds(IsTerminating() ? pod_.DeletionGracePeriodSeconds().value_or(own) : own);
  return state_.final_reason == kEvicted ? std::min(grace, state_.eviction_grace) : grace;
}

bool PodWorker::OnExit(const ContainerExit& exit, const Clock& clock) {
  for (auto& [name, state] : state_.containers) {
    if (state.id != exit.id || state.phase != Phase::kRunning) continue;
    state.phase = Phase::kExited;
    state.up = state.started = state.ready = state.post_start_due = false;
    state.exit = Termination{exit.exit_code, exit.reason, exit.message, exit.id, state.started_at, clock.wall};
    if (!state.post_start_error.empty()) {
      state.start_error = std::exchange(state.post_start_error, BoxedString());
      state.start_error_reason = "PostStartHookError";
      state.start_error_until = clock.now + kStartErrorShown;
    }
    if (clock.wall - state.started_at > kBackoffReset) state.backoff = Duration(0);
    if (!RestartsAll()) RetryRun(pod(), name, state, clock);  // else all start again at once
    return true;
  }
  return false;
}

bool PodWorker::OnSandboxLost(const std::string& id) {
  if (state_.sandbox_id != id) return false;
  state_.sandbox = SandboxPhase::kNone;
  return true;
}

}  // namespace kp::kubelet
