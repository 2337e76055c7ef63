#include "reference/controllers/deployment/status.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/framework/conditions.h"

namespace kp::controllers {

using api::ConditionView;
using api::DeploymentView;
using api::Obj;
using api::Value;
using api::WorkloadView;

namespace {

constexpr char kCreateError[] = "ReplicaSetCreateError";

// Those of a Deployment have a second time: that of the last update, from which the progress deadline is counted.
Value Condition(std::string_view type, std::string_view status, std::string_view reason, std::string message,
                WallTime now) {
  return NewCondition(type, status, reason, std::move(message), now).With("lastUpdateTime", FormatRfc3339(now));
}

// WithCondition, but an old condition with the same status and reason stays as it is, with its message and both times.
// Otherwise the status of a settled Deployment would change each time that it is looked at.
Value WithChanged(const Value& conditions, const Value& condition) {
  const ConditionView next(condition);
  const bool is_known = std::ranges::any_of(conditions.items(), [&](const ConditionView& old) {
    return old.Type() == next.Type() && old.Status() == next.Status() && old.Reason() == next.Reason();
  });
  return is_known ? conditions : WithCondition(conditions, condition);
}

// The largest value of the field disables the deadline, and with it the Progressing condition.
bool TracksProgress(const DeploymentView& deployment) {
  return deployment.HasProgressDeadline() && deployment.ProgressDeadlineSeconds() != INT32_MAX;
}

bool MadeProgress(const DeploymentView& before, const DeploymentView& now) {
  const auto old_pods = [](const DeploymentView& each) { return each.CurrentReplicas() - each.UpdatedReplicas(); };
  return now.UpdatedReplicas() > before.UpdatedReplicas() || old_pods(now) < old_pods(before) ||
         now.ReadyReplicas() > before.ReadyReplicas() || now.AvailableReplicas() > before.AvailableReplicas();
}

// What is left of the progress deadline, zero or less when it has passed. Nothing when it does not run.
std::optional<Duration> DeadlineLeft(const DeploymentView& deployment, const ConditionView& progressing, WallTime now) {
  if (progressing.IsAbsent() || progressing.Reason() == "NewReplicaSetAvailable") return std::nullopt;
  const auto since = ParseRfc3339(progressing.LastUpdateTime());
  if (!since.ok()) return std::nullopt;
  const std::chrono::seconds deadline(deployment.ProgressDeadlineSeconds());
  // Never more than all of it: the clock may have been set since.
  return std::min<Duration>(*since + deadline - now, deadline);
}

// A condition about another ReplicaSet, such as an exceeded deadline, does not apply to this one. Those of a paused or
// resumed Deployment are about no ReplicaSet.
bool IsAboutAnother(const ConditionView& progressing, std::string_view set_name) {
  return progressing.Status() != "Unknown" && progressing.Message().find(Quote(set_name)) == std::string_view::npos;
}

// The condition Progressing. `next` is the Deployment with its new counts. The first case that applies decides.
// Source: kubernetes pkg/controller/deployment/progress.go, syncRolloutStatus.
Value WithProgress(const DeploymentView& deployment, const DeploymentView& next, const WorkloadView& new_set,
                   const Value& conditions, WallTime now, Plan& plan) {
  const ConditionView progressing(deployment.Condition("Progressing"));
  const std::string_view reason = progressing.Reason();
  // The deadline does not run while a Deployment is paused. That it was exceeded before stays on record.
  if (deployment.Paused()) {
    if (reason == "ProgressDeadlineExceeded") return conditions;
    return WithChanged(conditions,
                       Condition("Progressing", "Unknown", "DeploymentPaused", "Deployment is paused", now));
  }
  // From here the deadline runs again, and in full.
  if (reason == "DeploymentPaused") {
    return WithChanged(conditions,
                       Condition("Progressing", "Unknown", "DeploymentResumed", "Deployment is resumed", now));
  }
  const bool is_new_set =
      !new_set.IsAbsent() && (reason == kCreateError || IsAboutAnother(progressing, new_set.Name()));
  // A roll-out that was completed stays so: pods that are replaced later are not a roll-out.
  const bool only_new_pods = next.CurrentReplicas() == next.UpdatedReplicas();
  if (only_new_pods && reason == "NewReplicaSetAvailable" && !is_new_set) return conditions;
  const std::string subject =
      new_set.IsAbsent() ? "Deployment " + Quote(deployment.Name()) : "ReplicaSet " + Quote(new_set.Name());
  if (IsComplete(next)) {
    return WithCondition(conditions, Condition("Progressing", "True", "NewReplicaSetAvailable",
                                               subject + " has successfully progressed.", now));
  }
  // Each ReplicaSet has the whole deadline, however late the one before it was.
  if (is_new_set) {
    return WithCondition(conditions, Condition("Progressing", "True", "NewReplicaSetCreated",
                                               "Created new replica set " + Quote(new_set.Name()), now));
  }
  // Any progress starts the deadline again.
  if (MadeProgress(deployment, next)) {
    return WithCondition(conditions,
                         Condition("Progressing", "True", "ReplicaSetUpdated", subject + " is progressing.", now));
  }
  const std::optional<Duration> left = DeadlineLeft(deployment, progressing, now);
  if (!left) return conditions;
  if (*left <= Duration(0)) {
    return WithChanged(conditions, Condition("Progressing", "False", "ProgressDeadlineExceeded",
                                             subject + " has timed out progressing.", now));
  }
  plan.RequeueAfter(*left + 1s);
  return conditions;
}

Value WithAvailability(const DeploymentView& next, const Value& conditions, WallTime now) {
  const int64_t least = next.Replicas() - BoundsOf(next).max_unavailable;
  if (next.AvailableReplicas() >= least) {
    return WithChanged(conditions, Condition("Available", "True", "MinimumReplicasAvailable",
                                             "Deployment has minimum availability.", now));
  }
  return WithChanged(conditions, Condition("Available", "False", "MinimumReplicasUnavailable",
                                           "Deployment does not have minimum availability.", now));
}

// Why a ReplicaSet gets no pods: the reason of the new one comes before those of old ones.
Value WithReplicaFailure(const ReplicaSetList& all, const WorkloadView& new_set, const Value& conditions,
                         WallTime now) {
  ConditionView failure(new_set.Condition("ReplicaFailure"));
  for (const WorkloadView& set : all) {
    if (failure.IsAbsent()) failure = ConditionView(set.Condition("ReplicaFailure"));
  }
  if (failure.IsAbsent()) return WithoutCondition(conditions, "ReplicaFailure");
  return WithChanged(
      conditions, Condition("ReplicaFailure", failure.Status(), failure.Reason(), std::string(failure.Message()), now));
}

// Null while no ReplicaSet reports the count, which a server before 1.35 drops.
Value TerminatingReplicas(const ReplicaSetList& all) {
  Value sum;
  for (const WorkloadView& set : all) {
    const Value& count = set.WorkloadStatus()["terminatingReplicas"];
    if (!count.is_null()) sum = Value(sum.AsInt() + count.AsInt());
  }
  return sum;
}

// Counts of zero are left out, as the server stores them.
Value CountsOf(const DeploymentView& deployment, const ReplicaSetList& all, const WorkloadView& new_set) {
  int64_t replicas = 0;
  int64_t ready = 0;
  int64_t available = 0;
  for (const WorkloadView& set : all) {
    replicas += set.CurrentReplicas();
    ready += set.ReadyReplicas();
    available += set.AvailableReplicas();
  }
  Value status = Obj({{"observedGeneration", deployment.Generation()}});
  const auto put = [&](std::string_view name, int64_t count) {
    if (count > 0) status = status.With(name, count);
  };
  put("replicas", replicas);
  put("updatedReplicas", new_set.CurrentReplicas());
  put("readyReplicas", ready);
  put("availableReplicas", available);
  put("unavailableReplicas", SumReplicas(all) - available);
  if (const Value terminating = TerminatingReplicas(all); !terminating.is_null()) {
    status = status.With("terminatingReplicas", terminating);
  }
  const Value& collisions = deployment.WorkloadStatus()["collisionCount"];
  return collisions.is_null() ? status : status.With("collisionCount", collisions);
}

}  // namespace

bool IsComplete(const DeploymentView& deployment) {
  const int64_t wanted = deployment.Replicas();
  return deployment.UpdatedReplicas() == wanted && deployment.CurrentReplicas() == wanted &&
         deployment.AvailableReplicas() == wanted && deployment.ObservedGeneration() >= deployment.Generation();
}

Value DeploymentStatus(const DeploymentView& deployment, const ReplicaSetList& all, const WorkloadView& new_set,
                       WallTime now, Plan& plan) {
  const Value counts = CountsOf(deployment, all, new_set);
  const DeploymentView next(deployment.object().With("status", counts));
  Value conditions = deployment.WorkloadStatus()["conditions"];
  conditions = WithAvailability(next, conditions, now);
  if (!TracksProgress(deployment)) {
    if (!deployment.Paused()) conditions = WithoutCondition(conditions, "Progressing");
  } else if (!deployment.IsBeingDeleted()) {
    conditions = WithProgress(deployment, next, new_set, conditions, now, plan);
  }
  conditions = WithReplicaFailure(all, new_set, conditions, now);
  return counts.With("conditions", conditions);
}

void ReportRefusedSet(const DeploymentView& deployment, Write& create, WallTime now, Plan& plan) {
  const std::string message = "Failed to create new replica set " + Quote(WorkloadView(create.body).Name()) + ": {why}";
  create.may_be_overtaken = true;
  create.refusal = EventNote{deployment.object(), "Warning", kCreateError, message};
  if (!TracksProgress(deployment)) return;
  const Value& status = deployment.WorkloadStatus();
  const Value failed = status.With(
      "conditions", WithChanged(status["conditions"], Condition("Progressing", "False", kCreateError, message, now)));
  if (failed == status) return;
  plan.if_refused =
      RefusalReport{Write::UpdateStatus(client::kDeployments, deployment.object(), failed), "Progressing"};
}

}  // namespace kp::controllers
