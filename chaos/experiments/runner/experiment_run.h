// Carries an experiment out, and says what came of it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "chaos/api/broken_api.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/experiments/runner/probes/inquiry.h"
#include "chaos/experiments/runner/stop_listener.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reports/results.h"

namespace kp::chaos {

class Disruption;

struct ExperimentOptions {
  uint64_t seed = 1;
  ProbeReach reach;
  std::string program_kubeconfig;  // a file for the experiment's programs, which meet its faults of the API
  BrokenApi* api = nullptr;        // where clients go through doors; needed if the experiment BreaksApi()
  // On a cluster that others use as well: all is undone in the end, and written down before (experiment_journal.h).
  bool keep_journal = false;
  std::string by;  // who runs it, for the history of such a cluster: "jane of laptop"
  StopListener::Local stopped;
  std::string run_id;                  // its number in the journal; "": one is drawn
  std::string journal_namespace = {};  // empty for that of the experiment
  Disruption* disruption = nullptr;    // for an experiment without faults
  // Told each step as it happens.
  std::function<void(const reports::Step&)> on_step;
  // If set, the faults are held until it returns true. They must not end before.
  std::function<bool()> is_released = nullptr;
  // For a caller that steers the run by what it observes. A fault that is due waits until `may_begin` returns true for
  // its index, and is dropped if that never happens. All faults end with the first one, or on `has_seen_enough`.
  // Even an optional fault must then be injected, and the first one must last.
  std::function<bool(size_t)> may_begin = nullptr;
  std::function<bool()> has_seen_enough = nullptr;
  // The caller has more evidence than the probes, and gives the history its verdict with RecordOutcome.
  bool is_judged_later = false;
  // The cluster is destroyed after the run, so a run that is stopped need not wait until its faults are undone.
  bool is_disposable = false;
  // Marks a finding that the user has accepted. Such a finding neither fails the run nor ends its faults.
  std::function<void(reports::Finding&)> excuse = nullptr;
};

struct ExperimentResult {
  reports::Claim claim;
  reports::Outcome outcome = reports::Outcome::kInconclusive;  // as the claim decides it
  std::string message;                                         // the first reason why it did not pass
  int64_t effective_faults = 0;
  std::optional<Duration> recovery;  // from the end of the faults until the steady state held
  std::vector<reports::Step> steps;
  std::vector<reports::TimelineEntry> timeline;  // see experiment_timeline.h
  reports::Findings findings = {};               // those that fail are among the refutations of the claim
  bool is_idle = false;                          // the first reason why it did not pass is that no fault had an effect
  std::string left_behind = {};                  // the objects and faults that the cleanup could not remove
};

// Whether the cluster can do all of it: kUnimplemented says what it cannot. Nothing is changed.
Status CheckExperiment(const Experiment& experiment, fixtures::Cluster& cluster);

// Runs one seed on this cluster. The experiment must have passed CheckExperiment.
ExperimentResult PlayExperiment(const Experiment& experiment, fixtures::Cluster& cluster,
                                const ExperimentOptions& options);

}  // namespace kp::chaos
