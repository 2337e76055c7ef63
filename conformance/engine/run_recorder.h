// The results of a conformance run, from its first checkpoint to its claim. All excuses for failures are applied here.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/engine/run_evidence.h"
#include "conformance/engine/run_inputs.h"
#include "conformance/engine/selected_tests.h"
#include "reports/acceptance.h"
#include "reports/pass_trimmer.h"

namespace kp::conformance {

class RunRecorder {
 public:
  // All arguments must outlive the recorder. The caller may change `plan` until it calls BeginTests, and later only
  // adds seeds to it.
  RunRecorder(runtime::Env& env, const ConformOptions& options, const SelectedTests& tests, const Hosts& hosts,
              const Plan& plan, reports::Acceptance& acceptance, ConformObserver& observer);

  // Reads the files of excuses, creates the report's directory, and writes the first checkpoint. It has the errors of
  // ConformRun::Run.
  Status Open();
  // The plan exists now, so from here on an external cluster may have objects of the run.
  void NotePlan();
  void AddServer(const std::string& identity);
  // The clusters have been started, and the plan has only the jobs that they can run.
  void BeginTests();
  // Records the result of an attempt of this job of the plan. It aborts the run if the cluster is lost.
  void Take(size_t index, reports::TestResult result);
  // Returns the host's jobs that another attempt could change, and announces them to the observer.
  JobScheduler::Jobs TestsToRepeat(const BackendHost& host);
  bool IsKnownBug(const reports::TestResult& result) const;
  // Writes the results so far. It ignores errors, which the final report will meet again.
  void Checkpoint();

  // Records why the run ends early. Only the first reason counts.
  void Abort(const std::string& why);
  // Aborts the run because of this failure of a component.
  void StopFor(reports::TestResult outage);
  // One of these two is the last call. The first records that the run could not start, and returns `error`.
  Status GiveUp(const Status& error);
  ConformResult Judge();

  const std::string& directory() const { return directory_; }
  const std::string& aborted() const { return aborted_; }
  Duration Elapsed() const { return env_.Now() - started_; }

 private:
  reports::RunRecord Judged(reports::RunRecord run) const;
  void CheckpointSoon();
  bool IsTolerated(const reports::TestResult& result) const;
  bool MayLeaveObjects() const { return is_planned_ && hosts_.front()->Facts().is_external; }

  runtime::Env& env_;
  const ConformOptions& options_;
  const SelectedTests& tests_;
  const Hosts& hosts_;
  const Plan& plan_;
  reports::Acceptance& acceptance_;
  ConformObserver& observer_;
  const Time started_ = env_.Now();
  bool is_planned_ = false;
  bool has_begun_ = false;  // `run_` has the settled results of the plan
  std::string aborted_;
  std::string directory_;
  reports::RunRecord run_;               // the results of finished tests, in the order of their ends
  std::vector<int> ended_;               // for each of the plan's jobs, how many seeds have a result
  std::map<size_t, size_t> repeatable_;  // the position of a job's result, if its first attempt did not pass
  runtime::Timer checkpoint_timer_{env_};
  Duration checkpoint_period_{};
  std::optional<ClusterRelease> release_;  // of a user's cluster
  ExpectedFailures lists_;
  reports::AcceptanceEntries expected_;
  std::optional<RunBaseline> baseline_;
  std::vector<reports::TestResult> left_out_late_;  // by the tests themselves, on a user's cluster
  FaultTally faults_;
  RunEvidence evidence_{options_.shape};
  int tls_worlds_ = 0;
  reports::PassTrimmer trimmer_;
};

}  // namespace kp::conformance
