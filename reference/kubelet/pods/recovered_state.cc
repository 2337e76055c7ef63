#include "reference/kubelet/pods/recovered_state.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/api/quantity.h"
#include "reference/kubelet/pods/container_lists.h"

namespace kp::kubelet {

using api::ContainerStatusView;
using api::ContainerView;
using api::PodView;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

Termination TerminationOf(const Value& ended) {
  Termination exit{.exit_code = static_cast<int>(ended["exitCode"].AsInt()),
                   .reason = ended["reason"].str(),
                   .message = ended["message"].str(),
                   .id = ended["containerID"].str()};
  for (auto [name, time] : {std::pair("startedAt", &exit.started_at), std::pair("finishedAt", &exit.finished_at)}) {
    const auto parsed = ParseRfc3339(ended[name].AsString());
    if (parsed.ok()) *time = *parsed;
  }
  return exit;
}

// Waits for its restart; else it is being started already.
bool WaitsAfterItsEnd(const Value& waiting) {
  const std::string_view reason = waiting["reason"].AsString();
  return reason == "CrashLoopBackOff" || reason == "RunContainerError";
}

void RecoverContainer(const ContainerStatusView& status, ContainerState& state) {
  state.restarts = status.RestartCount();
  state.tried_image = state.started_image = status.Image();
  if (!status.LastTerminated().is_null()) state.last = TerminationOf(status.LastTerminated());
  if (!status.Waiting().is_null() && state.last) {
    if (!WaitsAfterItsEnd(status.Waiting())) {
      ++state.restarts;  // the status does not count a run that is being prepared
      return;
    }
    state.exit = std::exchange(state.last, std::nullopt);
  } else {
    state.exit = !status.Terminated().is_null()
                     ? TerminationOf(status.Terminated())
                     : Termination{.exit_code = 137,
                                   .reason = "ContainerStatusUnknown",
                                   .message = "The container could not be located when the pod was terminated",
                                   .id = std::string(status.ContainerId())};
  }
  state.phase = Phase::kExited;
}

bool IsListed(api::View<Value> containers, std::string_view name) {
  return std::any_of(containers.begin(), containers.end(),
                     [name](const Value& container) { return ContainerView(container).Name() == name; });
}

ContainerView SpecOf(const PodView& pod, std::string_view name) {
  for (ContainerView container : pod.AllContainers()) {
    if (container.Name() == name) return container;
  }
  return Value();
}

// Absent and empty resources are the same.
bool Differ(const Value& a, const Value& b) { return !(a.empty() && b.empty()) && a != b; }

// The totals in the status include the overhead.
Value WithActualTotals(const Value& pod) {
  const Value& totals = pod["status"]["resources"];
  if (totals.empty()) return pod;
  Value actual = pod;
  for (const char* part : {"requests", "limits"}) {
    for (const api::Member& wanted : pod["spec"]["resources"][part].members()) {
      const std::string_view name = wanted.key.text();
      const auto has = api::Quantity::OrZero(totals[part][name]) - api::Quantity::OrZero(pod["spec"]["overhead"][name]);
      if (has == api::Quantity::OrZero(wanted.value)) continue;
      actual = has.Sign() > 0 ? actual.With({"spec", "resources", part, name}, has.ToString())
                              : actual.Without({"spec", "resources", part, name});
    }
  }
  return actual;
}

}  // namespace

void RecoverContainers(const PodView& pod, PodState& state) {
  for (std::string_view list : kStatusLists) {
    for (ContainerStatusView status : pod.PodStatus()[list].items()) {
      const auto at = state.containers.find(status.Name());
      if (at != state.containers.end() && !status.ContainerId().empty()) RecoverContainer(status, at->second);
    }
  }
}

void AdoptPod(const PodView& pod, const FoundPod& found, PodState& state) {
  state.sandbox = PodState::SandboxPhase::kReady;
  state.sandbox_id = found.sandbox.id;
  state.ip = found.sandbox.ip;
  state.second_ip = found.sandbox.second_ip;
  if (!found.containers.empty()) state.awaits_volumes = false;
  for (const FoundContainer& each : found.containers) {
    const auto at = state.containers.find(each.name);
    if (at == state.containers.end()) continue;
    ContainerState& container = at->second;
    state.initialized |= IsListed(pod.Containers(), each.name);
    container.id = each.exit.id;
    container.restarts = each.attempt;
    container.started_at = each.started_at;
    const ContainerView spec = SpecOf(pod, each.name);
    if (!each.spec_image.empty()) container.started_image = each.spec_image;
    if (container.started_image.empty()) container.started_image = spec.Image();
    container.tried_image = container.started_image;
    if (!each.running) {
      container.phase = Phase::kExited;
      container.exit = Termination{each.exit.exit_code, each.exit.reason, each.exit.message,
                                   each.exit.id,        each.started_at,  each.exit.finished_at};
      continue;
    }
    container.phase = Phase::kRunning;
    container.up = true;
    container.exit.reset();
    // As it was last reported; the probes go on from there.
    for (std::string_view list : kStatusLists) {
      for (ContainerStatusView status : pod.PodStatus()[list].items()) {
        if (status.Name() != each.name) continue;
        container.started = status.Started();
        container.ready = status.Ready();
      }
    }
    container.started |= spec.StartupProbe().is_null();
    container.ready |= container.started && spec.ReadinessProbe().is_null();
  }
}

Value WithActualResources(const Value& pod) {
  Value actual = WithActualTotals(pod);
  for (const auto& [list, statuses] :
       {std::pair("initContainers", "initContainerStatuses"), {"containers", "containerStatuses"}}) {
    const Value containers = actual["spec"][list];
    for (size_t i = 0; i < containers.size(); ++i) {
      const Value& container = containers[i];
      for (const Value& status : pod["status"][statuses].items()) {
        const bool has_run = status["name"] == container["name"] && !status["containerID"].empty();
        if (!has_run || !Differ(status["resources"], container["resources"])) continue;
        const Value changed = container.With("resources", status["resources"]);
        actual = actual.With({"spec", list}, actual["spec"][list].WithItem(i, changed));
      }
    }
  }
  return actual;
}

}  // namespace kp::kubelet
