#include "reference/controllers/job/sync.h"

#include <algorithm>
#include <tuple>

#include "reference/client/resources.h"
#include "reference/controllers/framework/deletion_order.h"
#include "reference/controllers/framework/pod_control.h"
#include "reference/controllers/job/job_conditions.h"
#include "reference/controllers/job/job_pods.h"

namespace kp::controllers {

using api::JobView;
using api::PodView;
using api::Value;

namespace {

// So many pods are created or deleted at once, and so many are in the lists of the status.
// Source: MaxPodCreateDeletePerSync and MaxUncountedPods of Kubernetes.
constexpr int64_t kBurst = 500;
constexpr size_t kMostUncounted = 500;

// Upstream looks at a Job so long after a change of its pods. Here only the number of those that are ready waits: many
// pods have ended by then, and that is reported in any case.
// Source: SyncJobBatchPeriod of Kubernetes.
constexpr Duration kReadyDelay = 1s;

// How long the number of ready pods still has to wait.
Duration ReadyDelay(const std::vector<PodView>& pods, WallTime now) {
  Duration delay{};
  for (const PodView& pod : pods) {
    const Result<WallTime> since = ParseRfc3339(pod.Condition("Ready")["lastTransitionTime"].AsString());
    // Nodes whose clocks are ahead do not count.
    if (since.ok() && now >= *since) delay = std::max(delay, kReadyDelay - (now - *since));
  }
  return delay;
}

// Zero is left out, as the server stores it.
Value WithCount(const Value& status, std::string_view name, int64_t count) {
  return count == 0 ? status.Without(name) : status.With(name, count);
}

}  // namespace

JobSync::JobSync(const JobView& job, const std::vector<PodView>& pods, WallTime now, Plan& plan)
    : job_(job),
      pods_(pods),
      progress_(job, pods),
      counted_indexes_(IndexSet::Parse(job.CompletedIndexes(), job.Completions().value_or(0))),
      now_(now),
      plan_(plan) {
  for (const PodView& pod : pods_) {
    if (pod.HasEnded()) continue;
    if (pod.IsBeingDeleted()) {
      ++terminating_count_;
    } else if (IsTracked(pod) || job_.IsBeingDeleted()) {
      // Those of a Job that is being deleted are let go, and may stay without it.
      active_.push_back(pod);
      ready_count_ += pod.IsReady();
    } else {
      // It could not be counted. Pods lose the finalizer like this when there are too many.
      plan_.writes.push_back(DeletePod(job_.object(), pod));
      has_released_pods_ = true;
      ++terminating_count_;
    }
  }
  active_count_ = static_cast<int64_t>(active_.size());
}

void JobSync::Run(Retries& retries) {
  if (job_.BackoffLimitPerIndex()) {
    FindPodsToReplace();
  } else {
    std::vector<PodView> ended;
    for (const PodView& pod : pods_) {
      if (IsTracked(pod) && (pod.HasEnded() || HasFailed(job_, pod))) ended.push_back(pod);
    }
    retry_delay_ = retries.DelayOf(job_, ended, now_);
  }
  std::optional<JobOutcome> outcome = DecideOutcome(job_, pods_, progress_, now_, plan_);
  if (outcome) {
    for (const PodView& pod : active_) Delete(pod);
  } else {
    if (!job_.IsBeingDeleted()) ManagePods();
    const int64_t needed = job_.Completions().value_or(1);
    // The pods that a suspension releases are deleted in the next turn, and are not waited for.
    if ((active_count_ == 0 || job_.IsSuspended()) && progress_.succeeded >= needed) {
      outcome = {
          .succeeded = true, .reason = "CompletionsReached", .message = "Reached expected number of succeeded pods"};
    }
  }
  WriteStatus(outcome);
  CleanUpIfRefused(plan_);
}

void JobSync::ManagePods() {
  const auto active = static_cast<int64_t>(active_.size());
  const int64_t wanted = WantedPods();
  const std::vector<PodView> surplus = Surplus(active - wanted);
  if (!surplus.empty()) {
    // They are deleted in the next turn. With the finalizer they would count as failed.
    for (const PodView& pod : surplus) plan_.writes.push_back(StopTracking(pod));
    return;
  }
  const int64_t missing = wanted - active - (job_.ReplacesOnlyEnded() ? terminating_count_ : 0);
  // Until they are deleted, released pods run, and count against the parallelism.
  if (missing > 0 && !has_released_pods_) CreatePods(std::min(missing, kBurst));
}

int64_t JobSync::WantedPods() const {
  if (job_.IsSuspended()) return 0;
  if (job_.Completions()) {
    return std::clamp<int64_t>(*job_.Completions() - progress_.succeeded, 0, job_.Parallelism());
  }
  // After the first success the others finish their work, but none is replaced.
  return progress_.succeeded > 0 ? static_cast<int64_t>(active_.size()) : job_.Parallelism();
}

// At least `count` pods, and all with an index that another pod has or that is not needed.
std::vector<PodView> JobSync::Surplus(int64_t count) const {
  std::vector<PodView> ordered = InJobDeletionOrder(active_, now_);
  std::ranges::reverse(ordered);
  std::vector<PodView> surplus;
  std::vector<PodView> others;  // those to be deleted first at the end
  std::set<int64_t> indexes;
  for (const PodView& pod : ordered) {
    const std::optional<int64_t> index = IndexOf(job_, pod);
    const bool is_needed = !job_.IsIndexed() || (index && indexes.insert(*index).second);
    (is_needed ? others : surplus).push_back(pod);
  }
  while (!others.empty() && static_cast<int64_t>(surplus.size()) < count) {
    surplus.push_back(others.back());
    others.pop_back();
  }
  if (surplus.size() > static_cast<size_t>(kBurst)) surplus.resize(kBurst, PodView(Value()));
  return surplus;
}

void JobSync::CreatePods(int64_t count) {
  std::vector<std::optional<int64_t>> indexes(static_cast<size_t>(count));
  if (retry_delay_ > Duration(0)) return plan_.RequeueAfter(retry_delay_);
  if (job_.IsIndexed()) {
    const std::vector<int64_t> free = IndexesToCreate(count);
    indexes.assign(free.begin(), free.end());
  }
  for (const std::optional<int64_t>& index : indexes) {
    const auto replaced = index ? to_replace_.find(*index) : to_replace_.end();
    const Value pod = NewJobPod(job_, index, replaced == to_replace_.end() ? PodView(Value()) : replaced->second);
    plan_.writes.push_back(CreatePod(job_.object(), pod));
    ++active_count_;
  }
}

// The first ones that have neither succeeded nor failed for good, nor a pod.
std::vector<int64_t> JobSync::IndexesToCreate(int64_t count) {
  IndexSet taken = progress_.completed_indexes;
  taken.Add(progress_.failed_indexes);
  for (const PodView& pod : pods_) {
    const std::optional<int64_t> index = IndexOf(job_, pod);
    if (!index || pod.HasEnded()) continue;
    if (!pod.IsBeingDeleted() || job_.ReplacesOnlyEnded()) taken.Add(*index);
  }
  std::vector<int64_t> free = taken.Missing(count, job_.Completions().value_or(0));
  std::erase_if(free, [&](int64_t index) {
    const auto last = to_replace_.find(index);
    if (last == to_replace_.end()) return false;
    const Duration delay = DelayAfter(FormerFailures(last->second) + 1, EndOf(last->second), now_);
    if (delay > Duration(0)) plan_.RequeueAfter(delay);
    return delay > Duration(0);
  });
  return free;
}

void JobSync::FindPodsToReplace() {
  IndexSet decided = progress_.completed_indexes;
  decided.Add(progress_.failed_indexes);
  for (const PodView& pod : active_) {
    if (const auto index = IndexOf(job_, pod)) decided.Add(*index);
  }
  const auto order = [](const PodView& pod) { return std::tuple(FormerFailures(pod), EndOf(pod)); };
  for (const PodView& pod : pods_) {
    const std::optional<int64_t> index = IndexOf(job_, pod);
    if (!IsTracked(pod) || !index || !HasFailed(job_, pod) || decided.Has(*index)) continue;
    const auto last = to_replace_.try_emplace(*index, pod).first;
    if (order(last->second) < order(pod)) last->second = pod;
  }
}

void JobSync::Delete(const PodView& pod) {
  plan_.writes.push_back(DeletePod(job_.object(), pod));
  --active_count_;
  ready_count_ -= pod.IsReady();
  ++terminating_count_;
}

// Whether the status may take the pod into account, and let it go.
bool JobSync::MayEnd(const PodView& pod, const std::optional<JobOutcome>& outcome) const {
  if (outcome || job_.IsBeingDeleted() || pod.Phase() == "Succeeded") return true;
  if (!HasFailed(job_, pod)) return false;
  const auto last = to_replace_.find(IndexOf(job_, pod).value_or(-1));
  return last == to_replace_.end() || last->second.Uid() != pod.Uid();
}

// Nothing when the status has it already.
JobSync::Count JobSync::WhatCounts(const PodView& pod, const std::optional<JobOutcome>& outcome) const {
  const std::optional<int64_t> index = IndexOf(job_, pod);
  if (IsListed(job_.UncountedFailed(), pod) || (job_.IsIndexed() && !index)) return Count::kNothing;
  if (pod.Phase() == "Succeeded") {
    const bool is_known = job_.IsIndexed() ? counted_indexes_.Has(*index) : IsListed(job_.UncountedSucceeded(), pod);
    return is_known ? Count::kNothing : Count::kSuccess;
  }
  // With a failed Job all of its pods fail. The pods that a success policy ends do not.
  const bool is_lingering = outcome && !job_.SuccessRules().empty() && !pod.HasEnded();
  const bool has_failed = (outcome && !outcome->succeeded) || (HasFailed(job_, pod) && !is_lingering);
  return has_failed && RuleFor(job_, pod).counts() ? Count::kFailure : Count::kNothing;
}

void JobSync::CountPods(Value& status, const std::optional<JobOutcome>& outcome) {
  std::set<std::string_view> tracked;
  for (const PodView& pod : pods_) {
    if (IsTracked(pod)) tracked.insert(pod.Uid());
  }
  // The third step: counters take the place of the uids of pods that have lost the finalizer.
  const auto take_over = [&](const api::View<Value>& uids, int64_t& count) {
    std::vector<Value> left;
    for (const Value& uid : uids) {
      if (tracked.contains(uid.AsString())) left.push_back(uid);
    }
    count += static_cast<int64_t>(uids.size() - left.size());
    return left;
  };
  int64_t succeeded_count = job_.Succeeded();
  int64_t failed_count = job_.Failed();
  std::vector<Value> succeeded = take_over(job_.UncountedSucceeded(), succeeded_count);
  std::vector<Value> failed = take_over(job_.UncountedFailed(), failed_count);
  IndexSet completed = counted_indexes_;
  size_t noted = succeeded.size() + failed.size();
  for (const PodView& pod : pods_) {
    if (!IsTracked(pod) || !MayEnd(pod, outcome)) continue;
    const Count what = WhatCounts(pod, outcome);
    if (what == Count::kNothing) {
      // The second step. Everybody shall see why pods go before they do.
      if (!outcome || outcome->recorded) plan_.writes.push_back(StopTracking(pod));
      continue;
    }
    if (noted++ >= kMostUncounted) continue;
    if (what == Count::kFailure) {
      failed.emplace_back(pod.Uid());
    } else if (job_.IsIndexed()) {
      completed.Add(*IndexOf(job_, pod));
    } else {
      succeeded.emplace_back(pod.Uid());
    }
  }
  if (job_.IsIndexed()) {
    succeeded_count = completed.size();
    status =
        completed.empty() ? status.Without("completedIndexes") : status.With("completedIndexes", completed.ToString());
    if (job_.BackoffLimitPerIndex()) status = status.With("failedIndexes", progress_.failed_indexes.ToString());
  }
  status = WithCount(WithCount(status, "succeeded", succeeded_count), "failed", failed_count);
  Value uncounted = Value::EmptyObject();
  if (!succeeded.empty()) uncounted = uncounted.With("succeeded", Value::Array(std::move(succeeded)));
  if (!failed.empty()) uncounted = uncounted.With("failed", Value::Array(std::move(failed)));
  status = status.With("uncountedTerminatedPods", uncounted);
}

void JobSync::WriteStatus(const std::optional<JobOutcome>& outcome) {
  Value status = job_.WorkloadStatus();
  if (job_.StartTime().empty() && !job_.IsSuspended()) status = status.With("startTime", FormatRfc3339(now_));
  CountPods(status, outcome);
  status =
      WithCount(status, "active", active_count_).With("ready", ready_count_).With("terminating", terminating_count_);
  NotedStatus noted{status};
  if (outcome) {
    // The Job has ended when its last pod has.
    const bool has_pods = active_count_ + terminating_count_ > 0 || std::ranges::any_of(pods_, IsTracked);
    noted = WithOutcome(job_, status, *outcome, has_pods, now_);
  } else if (!job_.IsBeingDeleted()) {
    noted = WithSuspension(job_, status, now_);
  }
  if (const auto existing = static_cast<int64_t>(active_.size()); active_count_ > existing) {
    // The Job starts, and its deadline runs, even if the new pods are refused.
    const Value without_new = WithCount(noted.status, "active", existing);
    if (without_new != job_.WorkloadStatus()) {
      plan_.if_refused = RefusalReport{Write::UpdateStatus(client::kJobs, job_.object(), without_new), ""};
    }
  }
  if (noted.status == job_.WorkloadStatus()) return;
  if (noted.status.With("ready", job_.WorkloadStatus()["ready"]) == job_.WorkloadStatus()) {
    const Duration delay = ReadyDelay(active_, now_);
    if (delay > Duration(0)) return plan_.RequeueAfter(delay);
  }
  Write write = Write::UpdateStatus(client::kJobs, job_.object(), noted.status);
  write.event = std::move(noted.event);
  plan_.writes.push_back(std::move(write));
}

}  // namespace kp::controllers
