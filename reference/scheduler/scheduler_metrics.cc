// What the scheduler reports at /metrics. Source: kubernetes v1.37.0 pkg/scheduler/metrics/metrics.go.
#include "reference/api/views/pod.h"
#include "reference/metrics/common.h"
#include "reference/scheduler/scheduler.h"

namespace kp::scheduler {

using metrics::Labels;

void Scheduler::CountAttempt(const PodInfo& pod, AttemptResult result) {
  DeskOf(pod).attempts.Count(result, env_.Now() - pod.attempted_at);
}

// They are in no queue, so they are looked for when somebody asks.
size_t Scheduler::CountGatedPods() const {
  if (!leading()) return 0;
  size_t gated = 0;
  for (const auto& [key, object] : watches_->pods.objects()) {
    const api::PodView pod(object);
    if (!pod.SchedulingGates().empty() && desks_.contains(pod.SchedulerName())) ++gated;
  }
  return gated;
}

void Scheduler::WriteMetrics(metrics::Page& page) const {
  const auto for_each_result = [this](const auto& add) {
    for (const auto& [profile, desk] : desks_) {
      for (const auto& [result, name] : {std::pair(AttemptResult::kScheduled, "scheduled"),
                                         {AttemptResult::kUnschedulable, "unschedulable"},
                                         {AttemptResult::kError, "error"}}) {
        add(desk->attempts.times(result), Labels({{"profile", profile}, {"result", name}}));
      }
    }
  };
  page.Counter("scheduler_schedule_attempts_total", "Attempts to schedule a pod, by their result.");
  for_each_result([&](const metrics::Histogram& times, const std::string& labels) { page.Add(times.count(), labels); });
  page.Times("scheduler_scheduling_attempt_duration_seconds", "Time to choose a node and to bind the pod.");
  for_each_result([&](const metrics::Histogram& times, const std::string& labels) { page.Add(times, labels); });
  page.Gauge("scheduler_pending_pods", "Pods that wait for a node, by their queue.")
      .Add(queue_.due(), Labels({{"queue", "active"}}))
      .Add(queue_.backing_off(), Labels({{"queue", "backoff"}}))
      .Add(CountGatedPods(), Labels({{"queue", "gated"}}))
      .Add(queue_.unschedulable(), Labels({{"queue", "unschedulable"}}));
  if (elector_ != nullptr) metrics::AddLeadership(page, options_.lease.name, leading());
}

}  // namespace kp::scheduler
