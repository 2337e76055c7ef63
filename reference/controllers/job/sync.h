// One reconciliation of a Job: which pods to create and delete, what has ended, and whether the Job has.
//
// Each pod counts exactly once, whenever this process stops. The finalizer kTracking holds a pod until three writes are
// done, each in a turn of its own: the status lists the pod's uid, the pod loses the finalizer, and the counter in the
// status takes the place of the uid. Source: kubernetes pkg/controller/job/job_controller.go.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/api/views/job.h"
#include "reference/api/views/pod.h"
#include "reference/controllers/framework/plan.h"
#include "reference/controllers/job/outcome.h"
#include "reference/controllers/job/retries.h"

namespace kp::controllers {

class JobSync {
 public:
  // `pods` are the Job's own, also those that have ended.
  JobSync(const api::JobView& job, const std::vector<api::PodView>& pods, WallTime now, Plan& plan);

  // Makes the plan.
  void Run(Retries& retries);

 private:
  void ManagePods();
  int64_t WantedPods() const;
  std::vector<api::PodView> Surplus(int64_t count) const;
  void CreatePods(int64_t count);
  std::vector<int64_t> IndexesToCreate(int64_t count);
  void Delete(const api::PodView& pod);

  // The last pod of each index that waits for a retry. It stays until the next one has taken over its count of
  // failures.
  void FindPodsToReplace();

  void CountPods(api::Value& status, const std::optional<JobOutcome>& outcome);
  enum class Count : unsigned char { kNothing, kSuccess, kFailure };
  Count WhatCounts(const api::PodView& pod, const std::optional<JobOutcome>& outcome) const;
  bool MayEnd(const api::PodView& pod, const std::optional<JobOutcome>& outcome) const;
  void WriteStatus(const std::optional<JobOutcome>& outcome);

  const api::JobView& job_;
  const std::vector<api::PodView>& pods_;
  const JobProgress progress_;
  const IndexSet counted_indexes_;  // of the status
  WallTime now_;
  Plan& plan_;
  std::vector<api::PodView> active_;                 // neither ended nor being deleted
  std::map<int64_t, api::PodView> to_replace_ = {};  // by index
  Duration retry_delay_{};
  // As they will be after this plan.
  int64_t active_count_ = 0;
  int64_t ready_count_ = 0;
  int64_t terminating_count_ = 0;
  bool has_released_pods_ = false;
};

}  // namespace kp::controllers
