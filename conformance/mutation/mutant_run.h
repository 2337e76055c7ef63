// Runs tests under one deliberate bug after the other and notes which of them notice.
//
// First each mutant meets the tests that are named for it, all of them: that is what makes a test proven.
// A mutant that they leave alive meets the other behaviours until one notices. A mutant that shows only under
// faults must go unnoticed by the same tests without. A test counts when it passes without the mutant: that
// is checked for those that failed, once each.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "chaos/mutants.h"
#include "conformance/engine/conform_plan.h"
#include "conformance/engine/job_results.h"
#include "conformance/engine/kill_matrix.h"
#include "conformance/engine/progress.h"
#include "fixtures/host/processes/job_pool.h"

namespace kp::conformance {

struct MutantRunOptions {
  std::vector<std::string> ids;  // behaviours to which it is confined
  int seeds = 20;                // of faulted runs; without faults one seed tells as much as twenty
  int jobs = 2;
  bool full = false;        // every behaviour under every mutant
  bool likely = false;      // none but the tests that are named for a mutant
  bool crashes = false;     // a crash or a hang is a kill, too
  bool statements = false;  // further mutants for the citations that none has failed yet
};

class MutantRun {
 public:
  MutantRun(const MutantRunOptions& options, std::vector<chaos::Mutant> mutants);

  // False when it was interrupted: the matrix then has the killed mutants alone, since the others have no verdict. An
  // error when the options name no behaviour.
  Result<bool> Run();
  const KillMatrix& matrix() const { return matrix_; }

 private:
  // A job as it is told from others: a test in one simulated world.
  using JobKey = std::tuple<std::string, uint64_t, const BackendHost*>;
  struct Trial {
    size_t mutant = 0;
    PlannedJob planned;
    bool without_faults = false;  // it must not notice
    bool for_statements = false;
  };
  // With the mutant on, or the sound reference: to be compared with, or to see which mutants it would meet.
  struct Task {
    PlannedJob planned;
    std::optional<size_t> trial;
  };
  // What failed with its mutant and waits for the verdict without.
  struct Suspicion {
    size_t trial;
    std::string message;
    std::vector<std::string> statements;
  };

  // `first_seed` counts under faults alone.
  std::vector<PlannedJob> JobsOf(const std::vector<std::string>& ids, bool faults, uint64_t first_seed = 1);
  void PlanNamed(size_t mutant);
  // False when it was interrupted.
  bool FindReached();
  void PlanOthers(size_t mutant);
  void PlanForStatements(const Entry& entry, const std::map<std::string_view, int>& reach);
  bool HasUnprovenCitations(std::string_view behaviour) const;
  bool Wanted(const Trial& trial) const;
  std::optional<size_t> Next();
  std::string Work(size_t task) const;
  void Take(size_t task, fixtures::JobEnd end);
  void TakeTrial(size_t trial, const JobReport& ended);
  void TakeComparison(const PlannedJob& planned, const JobReport& ended);
  void Note(const Suspicion& suspicion);
  void NameIdle();
  bool IsKilled(const MutantRow& row) const;

  const MutantRunOptions& options_;
  std::vector<chaos::Mutant> mutants_;
  runtime::posix::PosixEnv env_;
  fixtures::JobPool pool_;
  Progress progress_;
  Hosts plain_;
  Hosts faulted_;
  std::unique_ptr<BackendHost> properties_;
  std::unique_ptr<BackendHost> one_seed_;  // of a property, to see it hold without the mutant
  std::vector<const Entry*> entries_;
  std::vector<Trial> trials_;
  size_t next_trial_ = 0;
  std::vector<Task> tasks_;
  std::deque<PlannedJob> comparisons_;  // to be run before any further trial
  std::map<JobKey, bool> sound_;        // verdicts of comparisons
  std::map<JobKey, std::vector<Suspicion>> suspicions_;
  std::map<std::string, std::set<std::string>, std::less<>> reached_;  // by behaviour: mutants whose code it runs
  std::map<std::string, std::set<std::string>, std::less<>> proven_;   // by behaviour: statements that have failed
  KillMatrix matrix_;
};

}  // namespace kp::conformance
