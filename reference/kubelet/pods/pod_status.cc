#include "reference/kubelet/pods/pod_status.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/kubelet/pods/container_lists.h"
#include "reference/kubelet/pods/container_status.h"
#include "reference/kubelet/pods/pod_conditions.h"
#include "reference/kubelet/pods/pod_ips.h"
#include "reference/kubelet/pods/pod_totals.h"
#include "reference/kubelet/pods/resize.h"

namespace kp::kubelet {

using api::ConditionView;
using api::ContainerView;
using api::Obj;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

bool HasEnded(std::string_view phase) { return phase == "Succeeded" || phase == "Failed"; }

struct Tally {
  int waiting = 0;
  int running = 0;
  int stopped = 0;
  int succeeded = 0;
};

Tally Count(const PodWorker& worker) {
  Tally tally;
  for (ContainerView spec : worker.view().Containers()) {
    const ContainerState& state = worker.state().containers.find(spec.Name())->second;
    if (state.up) {
      ++tally.running;
    } else if (state.exit || state.last) {
      ++tally.stopped;
      tally.succeeded += state.exit && state.exit->exit_code == 0;
    } else {
      ++tally.waiting;
    }
  }
  return tally;
}

Init InitOf(const PodWorker& worker) {
  for (ContainerView spec : worker.view().InitContainers()) {
    const ContainerState& state = worker.state().containers.find(spec.Name())->second;
    if (spec.IsSidecar()) {
      if (!worker.state().initialized && !state.started && !state.exit) return Init::kPending;
      continue;
    }
    if (state.phase != Phase::kExited) return Init::kPending;
    if (state.exit->exit_code == 0) continue;
    return worker.WillRestart(spec.value(), state) ? Init::kPending : Init::kFailed;
  }
  return Init::kDone;
}

// Upstream's rules (kubernetes pkg/kubelet getPhase). An ended pod stays ended.
std::string PhaseOf(const PodWorker& worker, Init init) {
  const std::string_view before = worker.view().Phase();
  if (HasEnded(before)) return std::string(before);
  if (!worker.state().final_reason.empty()) return "Failed";
  if (init == Init::kFailed) return "Failed";
  if (init == Init::kPending) return "Pending";
  const Tally tally = Count(worker);
  if (tally.waiting > 0) return "Pending";
  if (tally.running > 0) return "Running";
  if (!worker.IsTerminal() && !worker.IsTerminating()) return "Running";
  return tally.succeeded == tally.stopped ? "Succeeded" : "Failed";
}

Value ContainerStatuses(const PodWorker& worker, std::string_view list) {
  std::vector<Value> statuses;
  for (const Value& spec : worker.view().Spec()[list].items()) {
    Value status = ContainerStatusOf(worker, spec);
    // Of an init container it says that it has done its work.
    const Value& ended = status["state"]["terminated"];
    if (list == "initContainers" && ended.is_object()) status = status.With("ready", ended["exitCode"].AsInt() == 0);
    if (list == kEphemeral) status = status.With("ready", false);  // nothing waits for it
    statuses.push_back(std::move(status));
  }
  return Value::Array(std::move(statuses));
}

bool HasCondition(const Value& status, std::string_view type) {
  return std::ranges::any_of(status["conditions"].items(),
                             [type](const Value& each) { return ConditionView(each).Type() == type; });
}

}  // namespace

Value PodStatusOf(const PodWorker& worker, const std::string& host_ip, WallTime now,
                  const std::string& second_host_ip) {
  const Value& before = worker.view().PodStatus();
  const PodState& state = worker.state();
  const Init init = InitOf(worker);
  std::string phase = PhaseOf(worker, init);
  // Source: kubernetes pkg/kubelet/status/status_manager.go, TerminatePod.
  if (phase == "Pending" && worker.IsTerminating() && worker.AllStopped()) phase = "Failed";
  const Value conditions = PodConditions(worker, phase, init, now);
  // What still runs needs its room on the node: that the pod has ended is reported when nothing does.
  // So is it when others can have its devices: the control plane gives them away then.
  const bool held = HasEnded(phase) && (!worker.AllStopped() || state.holds_devices);
  if (held) phase = before["phase"].AsString("Pending");
  Value status = before.With("phase", phase).With("conditions", conditions);
  const std::vector<std::string> host_ips = BothIps(host_ip, second_host_ip);
  status = status.With("hostIP", host_ip).With("hostIPs", IpList(host_ips));
  if (!state.awaits_volumes) status = WithPodIps(status, PodIpsOf(worker, host_ips));
  if (const int64_t seen = worker.view().Generation(); seen > 0) status = status.With("observedGeneration", seen);
  if (!status.Has("startTime")) status = status.With("startTime", FormatRfc3339(now));
  if (!state.final_reason.empty() && !held) {
    status = status.With("reason", state.final_reason.str()).With("message", state.final_message.str());
  }
  for (size_t i = 0; i < kContainerLists.size(); ++i) {
    const Value statuses = ContainerStatuses(worker, kContainerLists[i]);
    if (!statuses.empty()) status = status.With(kStatusLists[i], statuses);
  }
  return status;
}

Value WithTotals(const Value& status, const PodWorker& worker) {
  const Value allocated = TotalsOf(worker.pod());
  const auto& resize = worker.state().resize_progress;
  const Value& actual = resize ? resize->totals : allocated;
  if (allocated["requests"].is_null() || actual.is_null()) return status;
  return status.With("allocatedResources", allocated["requests"]).With("resources", actual);
}

Value PodStatusPatch(const Value& status, const Value& served) {
  std::vector<Value> conditions;
  for (const char* passing : {kResizePending, kResizeInProgress}) {
    if (HasCondition(served, passing) && !HasCondition(status, passing))
      conditions.push_back(Obj({{"$patch", "delete"}, {"type", passing}}));
  }
  for (Value condition : status["conditions"].items()) {
    if (!IsOwnCondition(condition)) continue;
    // A merge keeps what is not named.
    for (std::string_view field : {"lastProbeTime", "reason", "message"}) {
      if (!condition.Has(field)) condition = condition.With(field, Value());
    }
    conditions.push_back(condition);
  }
  Value patch = status.With("conditions", Value::Array(std::move(conditions)));
  for (std::string_view list : {"podIPs", "hostIPs"}) {
    if (!status.Has(list)) continue;
    std::vector<Value> items = {Obj({{"$patch", "replace"}})};
    items.insert(items.end(), status[list].items().begin(), status[list].items().end());
    patch = patch.With(list, Value::Array(std::move(items)));
  }
  return patch;
}

Value WithConditionsOfOthers(const Value& status, const Value& served) {
  std::vector<Value> conditions;
  for (const Value& condition : status["conditions"].items()) {
    if (IsOwnCondition(condition)) conditions.push_back(condition);
  }
  for (const Value& condition : served["conditions"].items()) {
    if (!IsOwnCondition(condition)) conditions.push_back(condition);
  }
  if (std::ranges::equal(conditions, status["conditions"].items()) && status.Has("conditions")) return status;
  return status.With("conditions", Value::Array(std::move(conditions)));
}

Value WithPartsOf(const Value& status, const Value& served) {
  if (status == served) return served;
  Value shared = status;
  for (const auto& [name, part] : status.members()) {
    const Value& other = served[name.text()];
    if (part == other) {
      shared = shared.With(name.text(), other);
    } else if (part.is_array()) {
      // Conditions may come in another order.
      const api::View<Value> known = other.items();
      std::vector<Value> items;
      for (const Value& item : part.items()) {
        const Value* same = std::ranges::find(known, item);
        items.push_back(same == known.end() ? item : *same);
      }
      shared = shared.With(name.text(), Value::Array(std::move(items)));
    }
  }
  return shared;
}

bool IsAsTold(const Value& served, const Value& told) {
  if (HasEnded(served["phase"].AsString())) return true;
  const auto is_there = [&](const Value& own) {
    return !IsOwnCondition(own) || std::ranges::any_of(served["conditions"].items(), [&](const Value& condition) {
      return condition["type"] == own["type"] && condition["status"] == own["status"];
    });
  };
  return served["phase"] == told["phase"] && std::ranges::all_of(told["conditions"].items(), is_there);
}

}  // namespace kp::kubelet
