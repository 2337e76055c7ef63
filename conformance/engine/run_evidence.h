// The evidence that a run of the catalogue needs beyond passing tests, depending on what its flags asked for.
#pragma once

#include "conformance/engine/backend_host.h"
#include "reports/results.h"

namespace kp::conformance {

class RunEvidence {
 public:
  // `shape` must outlive it.
  explicit RunEvidence(const ClusterShape& shape) : shape_(shape) {}

  // Takes the result of a test that has run, with its whole timeline.
  void Count(const reports::TestResult& result);
  // `run` has all results, including those of tests that were left out. `settings` are those that the tests had.
  reports::Claim ClaimOf(const reports::RunRecord& run, const TestSettings& settings = {}) const;

 private:
  const ClusterShape& shape_;
  int64_t passed_ = 0;
  int64_t passed_under_faults_ = 0;
};

}  // namespace kp::conformance
