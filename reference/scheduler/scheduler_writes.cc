// What the scheduler writes into the API: bindings, and why pods wait.
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/scheduler/scheduler.h"

namespace kp::scheduler {

using api::Obj;
using api::PodView;
using api::Value;
using client::kPods;

namespace {

// Before a binding is sent again of which it is not known whether it was made.
constexpr Duration kBindingPause = 1s;

// An event that says the same again is left out for this long: pods are tried whenever something may have helped them.
constexpr Duration kSilence = 5s;

}  // namespace

void Scheduler::Bind(const Pod& pod, const std::string& node) {
  cluster_.AddPod(pod, node);
  assumed_[pod->key] = pod->uid;
  if (pod->devices == nullptr) return ChooseBinder(pod, node);
  const auto nominate = [this, pod, node] { PatchStatus(*pod, Obj({{"nominatedNodeName", node}})); };
  devices_->Reserve(pod->pod, *pod->devices, cluster_.Find(node)->node, nominate,
                    alive_.Wrap([this, pod, node](const Status& reserved) { OnReserved(pod, node, reserved); }));
}

void Scheduler::OnReserved(const Pod& pod, const std::string& node, const Status& reserved) {
  const auto assumed = assumed_.find(pod->key);
  if (assumed == assumed_.end() || assumed->second != pod->uid) return;
  if (reserved.ok()) return ChooseBinder(pod, node);
  if (reserved.code() != Code::kFailedPrecondition)
    return OnBound(pod, node, api::ApiStatus::BadRequest(reserved.message()));
  TakeBack(pod);
  OnError(pod, "running PreBind plugin \"DynamicResources\": " + reserved.message());
}

void Scheduler::ChooseBinder(const Pod& pod, const std::string& node) {
  for (const auto& extender : extenders_) {
    if (extender->options().bind_verb.empty() || !extender->IsInterested(*pod)) continue;
    return BindByExtender(
        *extender, *pod, node,
        alive_.Wrap([this, pod, node, may_fail = extender->options().ignorable](const Status& status) {
          if (status.ok()) return OnBound(pod, node, Value());
          if (may_fail) return SendBinding(pod, node);
          if (!assumed_.contains(pod->key)) return;
          TakeBack(pod);
          OnError(pod, status.message());
        }));
  }
  SendBinding(pod, node);
}

void Scheduler::SendBinding(const Pod& pod, const std::string& node) {
  auto [ns, name] = client::SplitKey(pod->key);
  ++unanswered_bindings_;
  auto done = alive_.Wrap([this, pod, node](const api::ApiResult<Value>& result) {
    --unanswered_bindings_;
    OnBound(pod, node, result);
    Wake();
  });
  if (options_.bind_by_patch) {
    client_->Patch({kPods, ns, name, ""}, client::PatchType::kStrategic,
                   Obj({{"metadata", Obj({{"uid", pod->uid}})}, {"spec", Obj({{"nodeName", node}})}}), {},
                   std::move(done));
    return;
  }
  Value binding = Obj({{"apiVersion", "v1"},
                       {"kind", "Binding"},
                       {"metadata", Obj({{"name", name}, {"namespace", ns}, {"uid", pod->uid}})},
                       {"target", Obj({{"apiVersion", "v1"}, {"kind", "Node"}, {"name", node}})}});
  client_->Create({kPods, ns, name, "binding"}, binding, {}, std::move(done));
}

void Scheduler::OnBound(const Pod& pod, const std::string& node, const api::ApiResult<Value>& result) {
  if (result.ok()) {
    ++bound_;
    CountAttempt(*pod, AttemptResult::kScheduled);
    DeskOf(*pod).recorder.Record(pod->pod, "Normal", "Scheduled", "Successfully assigned " + pod->key + " to " + node);
    return;
  }
  env_.Log(runtime::Severity::kDebug, "scheduler",
           "bind " + pod->key + " to " + node + ": " + result.error().ToString());
  // The watch may have shown the outcome already.
  const auto is_assumed = [this, pod] {
    const auto assumed = assumed_.find(pod->key);
    return assumed != assumed_.end() && assumed->second == pod->uid;
  };
  if (!is_assumed()) return;
  const int code = result.error().code();
  if (code >= 500 || code == 409) {
    // The binding may have been made. The pod keeps its room until a response or the watch says so.
    env_.After(kBindingPause, alive_.Wrap([this, pod, node, is_assumed] {
      if (is_assumed()) SendBinding(pod, node);
    }));
    return;
  }
  CountAttempt(*pod, AttemptResult::kError);
  TakeBack(pod);
  const Value& current = watches_->pods.Get(pod->key);
  if (IsOurs(current)) queue_.AddAfterError(std::make_shared<const PodInfo>(current), env_.Now());
}

// What the failed binding seemed to take is free again.
void Scheduler::TakeBack(const Pod& pod) {
  assumed_.erase(pod->key);
  cluster_.RemovePod(pod->key);
  Changed({Change::Kind::kPod, pod->pod, Value()});
}

// The pod is tried again after a while.
void Scheduler::OnError(const Pod& pod, const std::string& message) {
  CountAttempt(*pod, AttemptResult::kError);
  Report(*pod, "SchedulerError", message);
  const Value& current = watches_->pods.Get(pod->key);
  if (IsOurs(current)) queue_.AddAfterError(std::make_shared<const PodInfo>(current), env_.Now());
  Wake();
}

// As an event, and as a condition of the pod. Only a new nomination is written: the one that we know may be an old one
// whose end has not reached us yet, and writing it again would bring it back.
void Scheduler::Report(const PodInfo& pod, std::string_view reason, const std::string& message,
                       const std::optional<std::string>& nomination) {
  auto& [last, at] = told_[pod.key];
  if (last != message || env_.Now() - at >= kSilence) {
    DeskOf(pod).recorder.Record(pod.pod, "Warning", "FailedScheduling", message);
    last = message;
    at = env_.Now();
  }
  const PodView current(watches_->pods.Get(pod.key));
  const api::ConditionView known = current.Condition("PodScheduled");
  const Value& observed = api::ConditionOf(current.object(), "PodScheduled")["observedGeneration"];  // since 1.34
  const bool same = known.Status() == "False" && known.Reason() == reason && known.Message() == message &&
                    (observed.is_null() || observed.AsInt() == current.Generation());
  if (same && current.NominatedNodeName() == nomination.value_or(std::string(current.NominatedNodeName()))) return;
  Value condition = Obj({{"type", "PodScheduled"},
                         {"status", "False"},
                         {"reason", reason},
                         {"message", message},
                         {"observedGeneration", current.Generation()}});
  if (known.Status() != "False") condition = condition.With("lastTransitionTime", FormatRfc3339(env_.Wall()));
  Value status = Obj({{"conditions", api::Arr({condition})}});
  if (nomination) status = status.With("nominatedNodeName", nomination->empty() ? Value() : Value(*nomination));
  PatchStatus(pod, status);
}

void Scheduler::PatchStatus(const PodInfo& pod, const Value& status) {
  auto [ns, name] = client::SplitKey(pod.key);
  client_->Patch({kPods, ns, name, "status"}, client::PatchType::kStrategic,
                 Obj({{"metadata", Obj({{"uid", pod.uid}})}, {"status", status}}), {},
                 alive_.Wrap([this, key = pod.key](const api::ApiResult<Value>& result) {
                   // Nothing else says why the pod waits. If the write may be lost, the pod is decided on again.
                   if (!result.ok() && result.error().code() >= 500) Retry(key);
                 }));
}

}  // namespace kp::scheduler
