// The rules of --baseline: a run fails on what is newly broken or no longer runs, and tolerates the failures that an
// earlier run had too.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "reference/base/status.h"
#include "reports/acceptance.h"
#include "reports/results.h"

namespace kp::conformance {

class RunBaseline {
 public:
  // The baseline of a job's first run. It tolerates nothing, and the verdict says that there is none.
  RunBaseline() = default;

  // `run` has the tool, backends, mutant and behaviours of the run that is about to start. The error says why a
  // comparison with `earlier` would mean nothing.
  static Result<RunBaseline> Of(const reports::RunRecord& earlier, const reports::RunRecord& run);

  // A line for the start of the run.
  std::string Introduction() const;
  // Whether this is a failure that the baseline had too, with the same cause.
  bool Tolerates(const reports::TestResult& result) const;
  // Sets the `change` of the results, and turns tolerated failures into expected ones.
  void Mark(reports::RunRecord& run) const;
  // Adds to the claim of a run whose results are marked.
  void AddToClaim(reports::RunRecord& run) const;

 private:
  using Key = std::tuple<std::string, std::string, std::string>;  // ID, backend and test
  struct Test {
    bool should_run = false;              // it had a verdict, in the baseline or in one before that
    reports::AcceptanceEntries failures;  // each accepts one cause
    std::string failure;                  // the first line of one of them
  };

  static Key KeyOf(const reports::TestResult& result) { return {result.id, result.backend, result.test}; }
  void Add(const reports::TestResult& result);
  const Test* FindFailed(const reports::TestResult& result) const;
  bool ShouldRun(const reports::TestResult& result) const;
  void MarkFailure(reports::TestResult& result) const;
  void AddCoverage(reports::RunRecord& run) const;

  std::map<Key, Test> tests_;
  std::set<std::string> ids_;
  std::string tool_;
  std::string server_;
  WallTime started_{};
};

// Whether --rerun-failed selects the test: it failed, had no verdict, no longer ran, or was not reached.
bool IsUnsettled(const reports::TestResult& result);

}  // namespace kp::conformance
