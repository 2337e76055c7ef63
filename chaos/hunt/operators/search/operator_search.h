// The parts that the searches with faults and with changes share: the runs, the findings and the summary.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/operators/search/run_pool.h"
#include "chaos/hunt/operators/trials/trial.h"
#include "chaos/hunt/search/campaign.h"

namespace kp::chaos::operators {

// The part of a hunt that the user has named. In that part, even a minor finding is a failure.
enum class Selection : unsigned char { kAll, kSteps, kTrials };

struct OperatorHunt {
  HuntedOperator hunted;
  // Either the lists of --objects, or samples.
  std::vector<std::vector<api::Value>> objects;
  std::vector<Sample> samples;
  std::vector<Sample> all_samples;  // also those that --scenario leaves out
  std::string scenario;             // the name of the only one to run; "": all
  uint64_t seed = 1;
  int jobs = 0;  // see RunPoolOptions
  // Of the trials, this hunt makes those whose names hash to `shard`.
  int shard = 0;
  int shards = 1;
  Selection selection = Selection::kAll;
};

// The problems of one run, and what it takes to see them again.
struct Reproducer {
  std::string scenario;
  std::vector<TimedApiFault> plan;  // the fewest faults that it takes
  std::string change;               // "Note hello spec.size: 0"; with neither, it happens by itself
  std::vector<std::string> steps;   // the texts of those up to the problems
  Findings problems;
  std::vector<std::string> story = {};
};

Reproducer ReproducerAt(const Scenario& scenario, int step, Findings problems);

// The ID of the counterexample among `earlier` that these problems show again, or "" if any of them is new.
std::string KnownAmong(const std::vector<search::Counterexample>& earlier, const Findings& problems);

struct HuntListener {
  std::function<void(const std::string& line)> say;
  std::function<std::string(const Reproducer&)> replay_command;
  // `same_as` is the ID of the counterexample that it shows again, or "".
  std::function<void(const Reproducer&, const std::string& same_as)> on_finding;
};

// The likely reason why a trial has no verdict.
enum class Hindrance : unsigned char { kTime, kAnswers, kVariation };
// Begins with a verb in the imperative.
std::string AdviceFor(Hindrance hindrance);

class OperatorSearch {
 public:
  OperatorSearch(const OperatorHunt& hunt, search::Campaign& campaign, const HuntListener& listener);

  const OperatorHunt& hunt() const { return hunt_; }
  search::Campaign& campaign() const { return campaign_; }
  RunPool& pool() { return pool_; }
  RunPlan PlanOf(const Scenario& scenario) const { return {hunt_.hunted, host_, scenario}; }
  void Say(const std::string& line) const { listener_.say(line); }
  // Returns false if there have been too many such lines.
  bool SayUndecided(const std::string& line);
  bool IsInShard(const std::string& trial) const;

  // The scenario and the reference of the plan must outlive the run.
  void Start(const RunPlan& plan, std::function<void(const RunRecord&, Duration)> done);
  // Makes the runs, and then adds what they have shown about the operator to the claim.
  Status Run(const std::function<void()>& add_more);
  // Ends the search with an error.
  void Abort(const Status& status);
  bool is_aborted() const { return !status_.ok(); }
  bool has_default_answers() const { return !unscripted_.empty(); }
  void NoteRun(const RunRecord& record);

  std::string KnownAs(const Findings& problems) const { return KnownAmong(campaign_.ledger().findings, problems); }
  // Returns KnownAs. Only a new finding is stored.
  std::string Report(Reproducer found);
  // Reports it, and records its trial.
  void Fail(const std::string& trial, const Reproducer& found, Duration duration);
  // Leaves out the problems that the user has accepted.
  Findings Unaccepted(Findings problems, const std::string& moment);
  // It ends the search if all trials so far have lacked a verdict for one reason.
  void Record(search::Trial trial, Hindrance hindrance = Hindrance::kTime);
  // Returns false if another trial is confirming the same cause. `retry` is then called after its EndConfirmation.
  bool BeginConfirmation(const Findings& problems, std::function<void()> retry);
  void EndConfirmation(const Findings& problems);
  // For a run that differs from the reference before anything was done to it. The first attempt learns its variation,
  // and later ones leave its objects out.
  void NoteSurprise(Reference& reference, const RunRecord& run, int attempt);

 private:
  Findings WithSeverity(const Reproducer& found) const;
  void StopIfAllAlike(Hindrance hindrance);
  void Summarize();
  void SummarizePermissions();

  const OperatorHunt& hunt_;
  search::Campaign& campaign_;
  const HuntListener& listener_;
  const HostAbilities host_;
  RunPool pool_;
  Status status_;
  bool has_described_ = false;
  bool has_said_overtime_ = false;
  int undecided_ = 0;
  int64_t minutes_ = 0;  // at the last line of progress
  std::set<std::string> used_;
  std::set<std::string> denied_;
  std::set<std::string> unscripted_;
  bool is_cut_off_ = false;
  std::map<std::vector<std::string>, std::vector<std::function<void()>>> confirming_;  // by causes
  std::set<std::string> left_out_;
};

}  // namespace kp::chaos::operators
