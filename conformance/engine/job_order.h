// The two ways to schedule the jobs of a backend: in the order of the plan, or at the pace of a real cluster.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "conformance/engine/conform_plan.h"
#include "conformance/guest/guest_run.h"
#include "fixtures/host/processes/job_pool.h"

namespace kp::conformance {

struct ScheduleRequest {
  const Plan& plan;
  const std::vector<const Entry*>& selection;
  int workers = 0;  // The number that the user has asked for, or 0.
  GuestRun::Hooks hooks;
};

struct Schedule {
  std::shared_ptr<JobScheduler> scheduler;
  fixtures::JobPoolOptions pool;             // Without `poll`, the scheduler holds no job back.
  std::function<void()> before_job = [] {};  // Renews what a worker inherits, such as credentials.
};

// Jobs run seed by seed, and within a seed grouped by the key of `shared`, because starting a simulated cluster takes
// twice as long as the average test.
Schedule InPlanOrder(const ScheduleRequest& request, const BackendHost& host, fixtures::SharedStart shared = {});

// `guest` decides when each job may start. This begins its measurements, and may check the cluster's health.
Schedule AtPaceOf(const std::shared_ptr<GuestRun>& guest, const ScheduleRequest& request, const BackendHost& host);

// Adds what `guest` has found out about the health of the host's cluster. It may be null.
ClusterFacts WithHealth(ClusterFacts facts, const std::shared_ptr<GuestRun>& guest, const BackendHost& host);

}  // namespace kp::conformance
