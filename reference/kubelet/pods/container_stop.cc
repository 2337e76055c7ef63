#include "reference/kubelet/pods/container_stop.h"

#include <algorithm>

#include "reference/kubelet/pods/restart_rules.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;

namespace {

// Every container has this time from SIGTERM on (upstream's minimumGracePeriodInSeconds).
constexpr Duration kLeastGrace = 2s;

}  // namespace

std::string WhyToStop(const ContainerView& container, const ContainerState& state, const Value& pod_spec) {
  const std::string name(container.Name());
  if (!state.post_start_error.empty()) return "FailedPostStartHook";
  if (state.needs_restart && state.started_image != container.Image()) {
    const auto init = pod_spec["initContainers"].items();
    return std::ranges::find(init, container.value()) != init.end()
               ? "Init container " + name + " definition changed"
               : "Container " + name + " definition changed, will be restarted";
  }
  if (state.needs_restart) return "Container " + name + " resize requires restart";
  if (state.unhealthy.empty()) return "";
  return "Container " + name + " failed " + (state.unhealthy == "startupProbe" ? "startup" : "liveness") + " probe" +
         (RestartsWhenUnhealthy(container.value(), pod_spec) ? ", will be restarted" : "");
}

void StopContainer(const ContainerView& container, ContainerState& state, Time by, Turn& turn, const std::string& why) {
  if (state.phase != ContainerState::Phase::kRunning) return;
  const std::string name(container.Name());
  const bool first = !state.stop_by;
  const bool sooner = state.stop_by && by < *state.stop_by;
  state.stop_by = std::min(state.stop_by.value_or(by), by);
  Duration grace = std::max(*state.stop_by - turn.clock.now, Duration(0));
  const Value& hook = container.PreStop();
  if (first) {
    turn.Do(Action::Normal("Killing", why.empty() ? "Stopping container " + name : why).About(name));
    if (!hook.is_null() && grace > Duration(0)) {
      state.in_pre_stop = true;
      turn.Do(Action::PreStop(name));
    }
  }
  if ((state.in_pre_stop || state.waits_its_turn) && grace > Duration(0)) return turn.WakeAt(*state.stop_by);
  const bool kill = grace <= Duration(0);
  if (state.term_sent && !sooner && (!kill || state.kill_sent)) return;
  state.kill_sent = kill || grace < kLeastGrace;
  // Else its time is over.
  if (!state.term_sent || sooner) grace = std::max(grace, kLeastGrace);
  state.term_sent = true;
  turn.Do(Action::Stop(name, grace));
}

}  // namespace kp::kubelet
