#include "reference/kubelet/pods/pod_conditions.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "reference/api/deduplicate.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/resize.h"
#include "reference/kubelet/pods/restart_rules.h"

namespace kp::kubelet {

using api::ConditionView;
using api::ContainerView;
using api::Obj;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

constexpr char kRestartingAll[] = "AllContainersRestarting";
constexpr char kDisrupted[] = "DisruptionTarget";
constexpr char kEndedByKubelet[] = "TerminationByKubelet";

const ContainerState& StateOf(const PodWorker& worker, const ContainerView& container) {
  return worker.state().containers.find(container.Name())->second;
}

std::string Names(const std::vector<std::string>& names) { return "[" + Join(names, " ") + "]"; }

struct Verdict {
  bool holds = true;
  std::string reason;
  std::string message;
};

Verdict ContainersReady(const PodWorker& worker, const std::string& phase) {
  if (phase == "Succeeded") return {false, "PodCompleted", ""};
  if (phase == "Failed") return {false, "PodFailed", ""};
  std::vector<std::string> unready;
  for (std::string_view list : {"initContainers", "containers"}) {
    for (ContainerView spec : worker.view().Spec()[list].items()) {
      const bool counts = list == "containers" || spec.IsSidecar();
      if (counts && !StateOf(worker, spec).ready) unready.emplace_back(spec.Name());
    }
  }
  if (unready.empty()) return {};
  return {false, "ContainersNotReady", "containers with unready status: " + Names(unready)};
}

Verdict Initialized(const PodWorker& worker, Init init, const std::string& phase) {
  if (init == Init::kDone) return {true, phase == "Succeeded" ? "PodCompleted" : "", ""};
  std::vector<std::string> left;
  for (ContainerView spec : worker.view().InitContainers()) {
    const ContainerState& state = StateOf(worker, spec);
    if (state.phase != Phase::kExited || state.exit->exit_code != 0) left.emplace_back(spec.Name());
  }
  return {false, "ContainersNotInitialized", "containers with incomplete status: " + Names(left)};
}

// Source: kubernetes pkg/kubelet/status/generate.go, GeneratePodReadyCondition.
Verdict Ready(const PodWorker& worker, const Verdict& containers) {
  if (!containers.holds) return containers;
  std::vector<std::string> closed;
  for (const Value& gate : worker.view().ReadinessGates()) {
    const std::string_view type = gate["conditionType"].AsString();
    const std::string name = "pod readiness gate " + Quote(type);
    const std::string status(ConditionView(worker.view().Condition(type)).Status());
    if (status.empty()) {
      closed.push_back("corresponding condition of " + name + " does not exist.");
    } else if (status != "True") {
      closed.push_back("the status of " + name + " is not \"True\", but " + status);
    }
  }
  if (closed.empty()) return {};
  return {false, "ReadinessGatesNotReady", Join(closed, ", ")};
}

Verdict RestartingAll(const PodWorker& worker, const std::string& phase) {
  if (phase == "Succeeded") return {false, "PodCompleted", ""};
  if (phase == "Failed") return {false, "PodFailed", ""};
  if (!worker.RestartsAll()) return {false, "", ""};
  return {true, "RestartAllContainersStarted", "container exited with restart policy rule"};
}

class Conditions {
 public:
  // `generation` is that of the pod; 0 where the API counts none.
  Conditions(api::View<Value> before, int64_t generation, WallTime now)
      : before_(before), generation_(generation), now_(now) {}

  void Put(std::string_view type, const Verdict& verdict) { Put(type, verdict, generation_); }

  void Put(std::string_view type, const Verdict& verdict, int64_t generation) {
    const auto same_type = [type](const Value& old) { return old["type"].AsString() == type; };
    const Value* last = std::ranges::find_if(before_, same_type);
    if (last != before_.end() && IsUpToDate(*last, verdict, generation)) return own_.push_back(*last);
    Value condition = Obj({{"type", type}, {"status", verdict.holds ? "True" : "False"}});
    if (!verdict.reason.empty()) condition = condition.With("reason", verdict.reason);
    if (!verdict.message.empty()) condition = condition.With("message", verdict.message);
    if (generation > 0) condition = condition.With("observedGeneration", generation);
    Value since = FormatRfc3339(now_);
    for (const Value& old : before_) {
      if (old["type"].AsString() == type && old["status"] == condition["status"]) since = old["lastTransitionTime"];
    }
    own_.push_back(api::Deduplicate(condition.With("lastTransitionTime", since)));
  }

  Value All() {
    const size_t count = own_.size();
    for (const Value& old : before_) {
      if (std::ranges::any_of(own_, [&old](const Value& each) { return each.SameNode(old); })) continue;
      const auto own = own_.begin() + static_cast<ptrdiff_t>(count);
      // Somebody else may have said before that the pod has to go.
      const bool replaced =
          std::any_of(own_.begin(), own, [&old](const Value& each) { return each["type"] == old["type"]; });
      if (!replaced && !IsOwnCondition(old)) own_.push_back(old);
    }
    return api::Deduplicate(Value::Array(std::move(own_)));
  }

 private:
  // Most conditions stay as Put has made them before.
  static bool IsUpToDate(const Value& old, const Verdict& verdict, int64_t generation) {
    const size_t fields = size_t{3} + !verdict.reason.empty() + !verdict.message.empty() + (generation > 0);
    return old.size() == fields && old.Has("lastTransitionTime") &&
           old["status"].AsString() == (verdict.holds ? "True" : "False") &&
           old["reason"].AsString() == verdict.reason && old["message"].AsString() == verdict.message &&
           old["observedGeneration"].AsInt() == generation;
  }

  api::View<Value> before_;
  int64_t generation_;
  WallTime now_;
  std::vector<Value> own_;
};

}  // namespace

bool IsOwnCondition(const ConditionView& condition) {
  static const std::set<std::string, std::less<>> kOwn = {"PodReadyToStartContainers",
                                                          "Initialized",
                                                          "Ready",
                                                          "ContainersReady",
                                                          "PodScheduled",
                                                          kRestartingAll,
                                                          kResizePending,
                                                          kResizeInProgress};
  return kOwn.contains(condition.Type()) || (condition.Type() == kDisrupted && condition.Reason() == kEndedByKubelet);
}

Value PodConditions(const PodWorker& worker, const std::string& phase, Init init, WallTime now) {
  const PodState& state = worker.state();
  Conditions conditions(worker.view().Conditions(), worker.view().Generation(), now);
  const Verdict containers = ContainersReady(worker, phase);
  conditions.Put("PodReadyToStartContainers",
                 {state.sandbox == PodState::SandboxPhase::kReady && !state.awaits_volumes, "", ""});
  conditions.Put("Initialized", Initialized(worker, init, phase));
  conditions.Put("Ready", Ready(worker, containers));
  conditions.Put("ContainersReady", containers);
  conditions.Put("PodScheduled", {true, "", ""});
  if (MayRestartAll(worker.view().Spec())) conditions.Put(kRestartingAll, RestartingAll(worker, phase));
  // These two are only there while they hold.
  if (state.resize_trouble)
    conditions.Put(kResizePending, {true, state.resize_trouble->reason, state.resize_trouble->message});
  if (const auto& resize = state.resize_progress)
    conditions.Put(kResizeInProgress, {true, resize->error.empty() ? "" : "Error", resize->error}, resize->generation);
  if (state.disrupted) conditions.Put(kDisrupted, {true, kEndedByKubelet, state.final_message.str()});
  return conditions.All();
}

}  // namespace kp::kubelet
