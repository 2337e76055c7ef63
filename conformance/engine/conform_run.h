// The engine of `kubeproof conform`. For example, this checks one area in the simulator:
//
//   const ConformOptions options{.backends = {fixtures::Backend::kSim}, .selection = {.areas = {"apps"}}};
//   reports::Acceptance nothing_accepted;
//   ConformObserver silent;
//   const Result<ConformResult> result = ConformRun(options, nothing_accepted, silent).Run();
#pragma once

#include <optional>

#include "conformance/engine/run_options.h"
#include "conformance/engine/run_recorder.h"
#include "conformance/engine/selected_tests.h"
#include "fixtures/host/processes/job_pool.h"

namespace kp::conformance {

// Call either Run or DryRun, once. The clusters that the run has started stop when it is destroyed, so that the caller
// can show the verdict first. Each test runs in a fork of this process.
class ConformRun {
 public:
  // `acceptance` and `observer` must outlive the run.
  ConformRun(ConformOptions options, reports::Acceptance& acceptance, ConformObserver& observer)
      : options_(std::move(options)), acceptance_(acceptance), observer_(observer) {}

  // Returns a result also if tests fail, if the cluster is broken, or if SIGINT, SIGTERM or the observer stops the run.
  // The directory of the result has a checkpoint, which the caller replaces by the final report. The error is
  // kInvalidArgument for a mistake in the options or their files, and kUnavailable if the run could not start.
  Result<ConformResult> Run();

  // Returns the jobs that Run would start, as far as that shows without creating anything. The plan refers to this
  // object. The errors are those of Run.
  Result<Plan> DryRun();

 private:
  Status Select();
  Status SurveyAndPlan(const std::string& directory);
  Status StartClusters();
  Status Start(BackendHost& host);
  bool BlameCluster(const Status& error);
  void RunJobs(BackendHost& host);
  bool AddSeed();
  void CleanUp();
  void Abort(const std::string& why);
  bool IsStopped();

  ConformOptions options_;
  reports::Acceptance& acceptance_;
  ConformObserver& observer_;
  SelectedTests tests_;
  Hosts hosts_;
  std::vector<BackendHost*> started_;
  Plan plan_;
  runtime::posix::PosixEnv env_{{.name = "kubeproof"}};
  std::optional<RunRecorder> recorder_;
  fixtures::JobPool* pool_ = nullptr;  // while jobs run
};

}  // namespace kp::conformance
