// The input and the output of a conformance run. See conform_run.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conformance/engine/backend_host.h"
#include "conformance/engine/fault_tally.h"
#include "reports/runs/run_folder.h"

namespace kp::conformance {

struct ConformOptions {
  std::vector<fixtures::Backend> backends;  // at least one; kRemote must be the only one
  ClusterShape shape;
  Selection selection;
  std::vector<std::string> tests;  // files and directories of tests in Python
  std::string rerun_from;          // run folder; "" for no rerun
  std::string worlds;              // file of kept worlds: these alone
  uint64_t seed = 1;
  int seeds = 1;
  Duration duration{};  // further seeds are started for this long; 0: none
  bool strict = false;  // known contradictions fail
  int jobs = 0;         // 0: the backend decides
  Duration job_timeout = 120s;
  std::string out;                      // run folder; "": runs/<time>
  std::string expected_failures;        // file; "": the ones we know of the server's version
  std::string extra_expected_failures;  // file; "": none
  std::string messages;                 // "exact" or "any"; "": as Job has it
  std::string baseline;                 // a run's directory or its results.json; "": none
  int retries = 0;
  std::string tool;     // "kubeproof 0.1.0", for the report
  std::string command;  // as typed, for the report
};

struct ConformResult {
  reports::RunRecord run;       // reports::VerdictOf decides its claim.
  std::string directory;        // The run's checkpoints are there, and the final report belongs there.
  bool leaves_objects = false;  // The cluster has objects of the run until its clean-up has ended.
  // A checkpoint does not have the following details.
  reports::OwnFiles own = {};
  std::optional<HealthReport> health = {};  // of a quick run
  std::string load = {};                    // see ClusterFacts
  FaultTally faults = {};
  int tls_worlds = 0;               // The number of simulated clusters that used real TLS.
  bool covers_whole_pages = false;  // The counts of `run.documentation` describe the cluster.
};

// Receives the progress of a run. All methods are called in the process that started it, and do nothing by default.
class ConformObserver {
 public:
  virtual ~ConformObserver() = default;

  // These two get text for the user, without a final newline.
  virtual void OnMessage(const std::string& /*text*/) {}
  virtual void OnWarning(const std::string& /*text*/) {}
  // The number of tests that the run is going to finish has grown by `count`.
  virtual void OnTestsQueued(int64_t /*count*/) {}
  virtual void OnTestEnded(bool /*failed*/, Duration /*since_start*/) {}
  // The results so far have been written, so that they survive if the process is killed.
  virtual void OnCheckpoint(const ConformResult& /*so_far*/) {}
  // No further test will run. Between these two calls, the run computes its result and waits for nothing. The clean-up
  // follows.
  virtual void OnTestsEnded() {}
  virtual void OnJudged(const ConformResult& /*result*/) {}
  // Is polled between the steps of the run, and after SIGINT or SIGTERM. Any text but "" aborts the run, as its reason.
  virtual std::string ReasonToStop() { return ""; }
};

}  // namespace kp::conformance
