// The policy that decides when the jobs of one backend start, and the message in which a worker reports on a job.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/catalogue.h"
#include "reports/results.h"

namespace kp::conformance {

// Only `result` becomes part of the run's report. The other fields are for the scheduler.
struct JobReport {
  JobReport() = default;
  JobReport(reports::TestResult own) : result(std::move(own)) {}  // NOLINT(google-explicit-constructor)

  reports::TestResult result;
  std::string spare_namespace;  // The test has emptied this namespace, and the next one may use it.
  // The periods from each injected fault until the recovery. A worker has the clock of its parent.
  std::vector<std::pair<Time, Time>> disturbances;
  std::string lost_recovery;  // The evidence that the cluster has not recovered from the faults, or "".
  // The parent sets these two if the worker has sent no report. `result` is a failure then.
  bool crashed = false;
  bool was_killed = false;  // The job reached its deadline.
};

// A scheduler lives in the parent process. Jobs are identified by their indexes in the plan.
class JobScheduler {
 public:
  using Jobs = std::map<size_t, const Entry*>;

  virtual ~JobScheduler() = default;

  // Queues jobs, which are those of one seed or those that are to be repeated.
  virtual void Add(const Jobs& jobs) = 0;
  // Removes and returns a job that may start now. The caller must fork its worker before the next call.
  virtual std::optional<size_t> Next() = 0;
  // Returns the final result of a job that has ended, or nothing if the job had no verdict and was queued again.
  virtual std::optional<reports::TestResult> Judge(size_t /*job*/, JobReport report) {
    return std::move(report.result);
  }
  // Looks for an outage that explains the failures so far. The caller must wait until no job is running.
  virtual void CheckFailures() {}
  // Returns whether a component of the cluster is broken. Further seeds and retries would show nothing then.
  virtual bool has_outage() const { return false; }
  // Is called once, after the last job.
  virtual void Finish() {}
};

}  // namespace kp::conformance
