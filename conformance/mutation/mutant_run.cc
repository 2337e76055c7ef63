#include "conformance/mutation/mutant_run.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "conformance/mutation/property_host.h"
#include "conformance/selection.h"
#include "conformance/statements.h"
#include "properties/property.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using chaos::Mutant;
using conformance::Entry;
using conformance::JobReport;
using reports::Outcome;

namespace {

// How many further mutants a test meets for its citations. A model takes a hundred times as long as an example.
constexpr size_t kMutantsOfTest = 24;
constexpr size_t kMutantsOfModel = 6;
// Nearly all tests run the code of these, but they fail most rows of a table of valid and invalid objects.
constexpr std::string_view kBroadMutants[] = {"creations-are-not-validated", "updates-are-not-validated",
                                              "schema-no-defaults", "kinds-have-no-own-defaults"};

bool Contains(const std::vector<std::string>& list, std::string_view text) {
  return std::ranges::find(list, text) != list.end();
}

void AddOnce(std::vector<std::string>& list, std::string_view text) {
  if (!Contains(list, text)) list.emplace_back(text);
}

// Some properties hold by stopping the process.
bool StopsAsItShould(const PlannedJob& planned, const JobReport& ended) {
  const properties::Property* property = properties::FindProperty(planned.job.behaviour.id);
  return property != nullptr && !property->stops.empty() && ended.crashed &&
         ended.result.message.find(property->stops) != std::string::npos;
}

std::string FirstLine(const std::string& text) { return text.substr(0, std::min<size_t>(text.find('\n'), 120)); }

}  // namespace

MutantRun::MutantRun(const MutantRunOptions& options, std::vector<Mutant> mutants)
    : options_(options),
      mutants_(std::move(mutants)),
      env_({.name = "kubeproof"}),
      pool_(env_, {.workers = options.jobs,
                   .deadline = options.crashes ? 20s : 120s,
                   .compute = true,
                   .batch = kWorldsOfAProcess}),
      progress_(isatty(STDERR_FILENO) != 0, env_.Now()),
      properties_(MakePropertyHost(0)),
      one_seed_(MakePropertyHost(1)) {
  plain_.push_back(MakeSimHost({}));
  faulted_.push_back(MakeSimHost({.members = 3, .faults = true}));
  for (const Mutant& mutant : mutants_) {
    MutantRow row;
    row.name = mutant.name;
    row.component = mutant.component;
    row.breaks = mutant.breaks;
    row.faults = mutant.faults;
    matrix_.rows.push_back(std::move(row));
  }
}

Result<bool> MutantRun::Run() {
  Selection selection;
  selection.ids = options_.ids;
  selection.is_complete = options_.statements;
  auto entries = Select(BuiltinCatalogue(), selection);
  if (!entries.ok()) return entries.error();
  entries_ = std::move(entries).value();
  env_.HandleSignals([this](int) { pool_.Stop(); });
  const auto run = [this] {
    progress_.Expect(static_cast<int>(trials_.size() - next_trial_));
    return pool_.Run([this] { return Next(); }, [this](size_t task) { return Work(task); },
                     [this](size_t task, fixtures::JobEnd end) { Take(task, std::move(end)); });
  };
  for (size_t i = 0; i < mutants_.size(); ++i) PlanNamed(i);
  bool completed = run();
  if (completed) NameIdle();
  if (completed && !options_.likely) completed = FindReached();
  if (completed && !options_.likely) {
    for (size_t i = 0; i < mutants_.size() && !options_.statements; ++i) PlanOthers(i);
    std::map<std::string_view, int> reach;
    for (const auto& [id, names] : reached_) {
      for (const std::string& name : names) ++reach[name];
    }
    for (const Entry* entry : entries_) PlanForStatements(*entry, reach);
    completed = run();
  }
  progress_.Finish();
  if (!completed || options_.statements) std::erase_if(matrix_.rows, [](const MutantRow& row) { return !row.killed; });
  for (MutantRow& row : matrix_.rows) {
    for (std::vector<std::string>* ids : {&row.by, &row.crashed, &row.without_faults}) std::ranges::sort(*ids);
  }
  return completed;
}

std::vector<PlannedJob> MutantRun::JobsOf(const std::vector<std::string>& ids, bool faults, uint64_t first_seed) {
  std::vector<const Entry*> entries;
  std::ranges::copy_if(entries_, std::back_inserter(entries), [&](const Entry* e) { return Contains(ids, e->id); });
  const Plan plan = MakePlan(entries, RegisteredBehaviours(), faults ? faulted_ : plain_,
                             faults ? SeedRange{first_seed, options_.seeds} : SeedRange{1, 1});
  std::vector<PlannedJob> jobs;
  for (size_t index = 0; index < plan.size(); ++index) jobs.push_back(plan.At(index));
  return jobs;
}

void MutantRun::PlanNamed(size_t mutant) {
  const Mutant& m = mutants_[mutant];
  for (PlannedJob& job : JobsOf(m.by, m.faults, m.seed)) trials_.push_back({mutant, std::move(job)});
  if (options_.ids.empty()) {
    for (const std::string& id : m.properties) trials_.push_back({mutant, PlanProperty(id, m.seed, *properties_)});
  }
  if (!m.faults) return;
  for (PlannedJob& job : JobsOf(m.by, false)) {
    // A test that breaks things itself is the same without a nemesis.
    if (!BreaksByItself(*job.entry)) trials_.push_back({mutant, std::move(job), true});
  }
}

// A test that runs none of a mutant's code in a world without faults cannot notice it there.
bool MutantRun::FindReached() {
  const auto is_open = [this](const Mutant& m) {
    const MutantRow& row = matrix_.rows[static_cast<size_t>(&m - mutants_.data())];
    return !m.faults && (options_.full || options_.statements || !IsKilled(row));
  };
  if (std::ranges::none_of(mutants_, is_open)) return true;
  std::vector<std::string> ids;
  for (const Entry* entry : entries_) ids.push_back(entry->id);
  const std::vector<PlannedJob> jobs = JobsOf(ids, false);
  progress_.Expect(static_cast<int>(jobs.size()));
  const auto work = [&](size_t job) {
    std::string names;
    ReportReachedMutants([&](std::string_view name) { names += std::string(name) + "\n"; });
    RunAndPrint(jobs[job]);
    ReportReachedMutants({});
    return names;
  };
  const auto take = [&](size_t job, const fixtures::JobEnd& end) {
    progress_.Ended(false, env_.Now());
    std::set<std::string>& names = reached_[std::string(jobs[job].job.behaviour.id)];
    for (std::string_view name : Split(end.output, '\n')) names.emplace(name);
  };
  size_t next = 0;
  return pool_.Run([&] { return next < jobs.size() ? std::optional(next++) : std::nullopt; }, work, take);
}

// The likely ones first, for a kill ends a mutant's trials: what noticed it in the last run, then what runs little
// code beside the mutant's.
void MutantRun::PlanOthers(size_t mutant) {
  const Mutant& m = mutants_[mutant];
  if (IsKilled(matrix_.rows[mutant]) && !options_.full) return;
  std::vector<std::string> earlier;
  if (const std::optional<KillMatrix> last = ReadKillMatrix()) {
    for (const MutantRow& row : last->rows) {
      if (row.name == m.name) earlier = row.by;
    }
  }
  std::vector<std::string> ids;
  for (const Entry* entry : entries_) {
    if (!Contains(m.by, entry->id) && (m.faults || reached_[entry->id].contains(m.name))) ids.push_back(entry->id);
  }
  std::vector<PlannedJob> jobs = JobsOf(ids, m.faults);
  std::ranges::stable_sort(jobs, {}, [&](const PlannedJob& job) { return reached_[job.entry->id].size(); });
  std::ranges::stable_partition(jobs, [&](const PlannedJob& j) { return Contains(earlier, j.job.behaviour.id); });
  for (PlannedJob& job : jobs) trials_.push_back({mutant, std::move(job)});
}

// The mutants whose code the fewest tests run are the most likely to be about the subject of this one. `reach` counts
// those tests.
void MutantRun::PlanForStatements(const Entry& entry, const std::map<std::string_view, int>& reach) {
  if (!options_.statements || !HasUnprovenCitations(entry.id)) return;
  std::vector<std::pair<int, size_t>> candidates;
  for (size_t i = 0; i < mutants_.size(); ++i) {
    const Mutant& m = mutants_[i];
    if (!m.faults && !Contains(m.by, entry.id) && reached_[entry.id].contains(m.name))
      candidates.emplace_back(std::ranges::count(kBroadMutants, m.name) > 0 ? 0 : reach.at(m.name), i);
  }
  std::ranges::sort(candidates);
  candidates.resize(std::min(candidates.size(), IsGenerated(entry.id) ? kMutantsOfModel : kMutantsOfTest));
  const std::vector<PlannedJob> jobs = JobsOf({entry.id}, false);
  for (const auto& [tests, mutant] : candidates) {
    for (const PlannedJob& job : jobs) trials_.push_back({.mutant = mutant, .planned = job, .for_statements = true});
  }
}

bool MutantRun::HasUnprovenCitations(std::string_view behaviour) const {
  const auto proven = proven_.find(behaviour);
  return std::ranges::any_of(Citations::Builtin().StatementsOf(behaviour), [&](std::string_view id) {
    return proven == proven_.end() || !proven->second.contains(std::string(id));
  });
}

bool MutantRun::Wanted(const Trial& trial) const {
  if (trial.for_statements) return HasUnprovenCitations(trial.planned.job.behaviour.id);
  const MutantRow& row = matrix_.rows[trial.mutant];
  if (trial.without_faults) return true;
  const std::string_view id = trial.planned.job.behaviour.id;
  if (Contains(row.by, id)) return false;  // one seed is enough
  const Mutant& m = mutants_[trial.mutant];
  return options_.full || !IsKilled(row) || Contains(m.by, id) || Contains(m.properties, id);
}

bool MutantRun::IsKilled(const MutantRow& row) const {
  return row.killed || (options_.crashes && !row.crashed.empty());
}

std::optional<size_t> MutantRun::Next() {
  if (!comparisons_.empty()) {
    tasks_.push_back({std::move(comparisons_.front()), std::nullopt});
    comparisons_.pop_front();
    return tasks_.size() - 1;
  }
  for (; next_trial_ < trials_.size() && !Wanted(trials_[next_trial_]); ++next_trial_) {
    progress_.Expect(-1);
  }
  if (next_trial_ == trials_.size()) return std::nullopt;
  tasks_.push_back({trials_[next_trial_].planned, next_trial_});
  ++next_trial_;
  return tasks_.size() - 1;
}

std::string MutantRun::Work(size_t task) const {
  const Task& t = tasks_[task];
  SetActiveMutant(t.trial ? mutants_[trials_[*t.trial].mutant].name : "");
  return RunAndPrint(t.planned);
}

void MutantRun::Take(size_t task, fixtures::JobEnd end) {
  const JobReport ended = ReportOfEnd(tasks_[task].planned.job, std::move(end));
  progress_.Ended(false, env_.Now());
  if (tasks_[task].trial) return TakeTrial(*tasks_[task].trial, ended);
  TakeComparison(tasks_[task].planned, ended);
}

void MutantRun::TakeTrial(size_t trial, const JobReport& ended) {
  MutantRow& row = matrix_.rows[trials_[trial].mutant];
  ++row.tried;
  if (ended.result.outcome != Outcome::kFail) return;
  // A crash, or a cluster that does not come up, is no verdict of the test.
  if (ended.crashed || ended.result.reason == reports::Reason::kSetupFailed)
    return AddOnce(row.crashed, ended.result.id);
  PlannedJob planned = trials_[trial].planned;
  if (planned.host == properties_.get()) planned = PlanProperty(ended.result.id, ended.result.seed, *one_seed_);
  const JobKey key = {planned.job.behaviour.name(), planned.job.seed, planned.host};
  const Suspicion suspicion{trial, ended.result.message, ended.result.failed_statements};
  if (const auto known = sound_.find(key); known != sound_.end()) {
    if (known->second) Note(suspicion);
    return;
  }
  std::vector<Suspicion>& waiting = suspicions_[key];
  waiting.push_back(suspicion);
  if (waiting.size() > 1) return;
  comparisons_.push_back(std::move(planned));
  progress_.Expect(1);
}

void MutantRun::TakeComparison(const PlannedJob& planned, const JobReport& ended) {
  const JobKey key = {planned.job.behaviour.name(), planned.job.seed, planned.host};
  const bool sound = sound_[key] = ended.result.outcome == Outcome::kPass || StopsAsItShould(planned, ended);
  const std::vector<Suspicion> waiting = std::exchange(suspicions_[key], {});
  if (!sound) {
    return progress_.Say("left out because it also fails without a mutant: " + planned.job.behaviour.name() +
                         " (seed " + std::to_string(planned.job.seed) +
                         (planned.host->shape().faults ? ", under faults)" : ")"));
  }
  for (const Suspicion& suspicion : waiting) Note(suspicion);
}

void MutantRun::Note(const Suspicion& suspicion) {
  const Trial& trial = trials_[suspicion.trial];
  const std::string_view id = trial.planned.job.behaviour.id;
  MutantRow& row = matrix_.rows[trial.mutant];
  if (trial.without_faults) return AddOnce(row.without_faults, id);
  AddOnce(row.by, id);
  for (const std::string& statement : suspicion.statements) {
    row.statements[std::string(id)].insert(statement);
    proven_[std::string(id)].insert(statement);
  }
  if (std::exchange(row.killed, true)) return;
  progress_.Say("killed  " + row.name + " by " + std::string(id) + ": " + FirstLine(suspicion.message));
}

void MutantRun::NameIdle() {
  for (size_t i = 0; i < mutants_.size(); ++i) {
    for (const auto* named : {&mutants_[i].by, &mutants_[i].properties}) {
      for (const std::string& id : *named) {
        const bool tried =
            options_.ids.empty() || std::ranges::any_of(entries_, [&](const Entry* e) { return e->id == id; });
        if (tried && !Contains(matrix_.rows[i].by, id)) matrix_.rows[i].idle.push_back(id);
      }
    }
  }
}

}  // namespace kp::conformance
