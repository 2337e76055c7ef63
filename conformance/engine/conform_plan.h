// From what was asked for to a list of jobs. Pure.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conformance/catalogue.h"
#include "conformance/engine/backend_host.h"
#include "conformance/runner.h"
#include "reports/results.h"

namespace kp::conformance {

struct PlannedJob {
  Job job;
  const Entry* entry = nullptr;
  BackendHost* host = nullptr;
};

// Its size does not depend on the number of seeds.
struct Plan {
  // Counts the jobs of all seeds; those of one seed come before those of the next.
  size_t size() const { return jobs.size() * static_cast<size_t>(seeds); }
  PlannedJob At(size_t index) const;

  std::vector<PlannedJob> jobs;  // of the first seed
  int seeds = 1;
  std::optional<bool> exact_messages;  // of all jobs
  bool tolerates_contradictions = true;
  // Not applicable, or without a test: results that need no run.
  std::vector<reports::TestResult> settled;
};

// The behaviours that have jobs on this host, each of them once.
std::vector<const Entry*> EntriesOf(const Plan& plan, const BackendHost& host);

// The host's jobs of one seed, which is counted from 0.
JobScheduler::Jobs JobsOf(const Plan& plan, const BackendHost& host, int seed);

// Removes the jobs that the host's cluster cannot run, and appends their results to the settled ones. Once
// `is_stopped`, all further jobs stay.
void SettleWhatLacks(Plan& plan, BackendHost& host, const std::function<bool()>& is_stopped);

struct SeedRange {
  uint64_t first = 1;
  int count = 1;
};

// Seeds vary simulated worlds; on real ones each behaviour runs once a seed all the same, as asked.
Plan MakePlan(const std::vector<const Entry*>& entries, const std::vector<Behaviour>& behaviours, const Hosts& hosts,
              SeedRange seeds);

}  // namespace kp::conformance
