#include "chaos/kubernetes/search.h"

#include "chaos/kubernetes/generator.h"
#include "chaos/kubernetes/sweep.h"
#include "chaos/kubernetes/triage.h"

namespace kp::hunt {
namespace {

constexpr size_t kTrialsPerRound = 32;
// One kubelet starts all of their pods, and reports them after a second or two.
constexpr size_t kRealTrialsPerRound = 12;
constexpr Duration kRealPause = 2500ms;
// Rounds are compared only if each step waits for the controllers.
constexpr Duration kComparingPause = 1200ms;
// Until the sweep has ended, only one round in so many is random.
constexpr int kRandomEvery = 4;
constexpr Duration kSearchPatience = 6s;
// A signature that never shows again is mostly impatience, and must not use up the time.
constexpr int kMostAttempts = 3;

class Searcher {
 public:
  Searcher(const SearchOptions& options, const SearchEvents& events, Progress& progress)
      : options_(options),
        events_(events),
        progress_(progress),
        rounds_(options.arena, options.peer),
        scenarios_(options.focus.empty() ? ScenarioNames() : options.focus),
        generator_(options.arena.seed + (static_cast<uint64_t>(options.start.progress.rounds) << 32U), scenarios_),
        sweep_(options.arena.seed,
               {options.with_faults, !options.arena.stock.next.directory.empty(), options.arena.real_containers}),
        found_(options.start.found) {
    progress_ = options.start.progress;
    generator_.Load(options.start);
    sweep_.Load(options.start);
    progress_.planned = sweep_.size();
    progress_.states = generator_.states();
  }

  Status Run() {
    Status status;
    while (status.ok() && events_.goes_on(progress_)) status = PlayRound();
    return status;
  }

 private:
  bool IsWanted(const Symptom& symptom) {
    const std::string group = GroupOf(symptom);
    return !found_.contains(group) && !options_.ignored.contains(group) && attempts_[group] < kMostAttempts;
  }

  size_t RoundSize() const { return options_.arena.real_containers ? kRealTrialsPerRound : kTrialsPerRound; }

  void Adapt(Trial& trial) const {
    Duration& pause = trial.conditions.pause;
    trial.real_containers = options_.arena.real_containers;
    if (trial.real_containers) pause = std::max(pause, kRealPause);
    if (options_.peer && trial.conditions.fault.empty()) pause = std::max(pause, kComparingPause);
  }

  // Returns no trials if the round is to be random.
  std::vector<Trial> SweepRound(Arena& arena) {
    if (options_.independent_rounds || progress_.rounds % kRandomEvery == 0) return {};
    for (const std::string& name : scenarios_) {
      if (progress_.rounds > 1 || name == kSamples) continue;
      const Trial plain = TrialOfScenario(name);
      sweep_.Plan(plain, generator_.EditsOf(arena, plain.objects[0].manifest));
    }
    std::vector<Trial> trials = sweep_.NextRound(RoundSize());
    for (Trial& trial : trials) trial = generator_.Harmless(trial);
    return trials;
  }

  Status PlayRound() {
    const Result<Arena*> arena = rounds_.arena();
    if (!arena.ok()) return arena.status();
    progress_.server = rounds_.server();
    std::vector<Trial> trials = SweepRound(**arena);
    const bool is_sweep = !trials.empty();
    const uint64_t seed = options_.arena.seed + static_cast<uint64_t>(progress_.rounds);
    if (options_.independent_rounds) generator_.Reseed(seed);
    if (!is_sweep) trials = generator_.DrawRound(**arena, RoundSize(), options_.with_faults);
    if (options_.independent_rounds) rounds_.Reset(seed);
    for (Trial& trial : trials) Adapt(trial);
    const auto result = rounds_.Play(
        trials,
        {.patience = kSearchPatience, .is_wanted = std::bind_front(&Searcher::IsWanted, this), .compares = true});
    if (!result.ok()) return result.status();
    for (size_t i = 0; i < trials.size() && !result->crashed; ++i) {
      generator_.Learn(trials[i], result->outcomes[i].seen);
      if (is_sweep && result->outcomes[i].symptoms.empty()) sweep_.Learn(trials[i], result->outcomes[i].seen);
    }
    progress_.planned = sweep_.size();
    progress_.trials += static_cast<int>(trials.size());
    progress_.faults += result->fault_had_effect ? 1 : 0;
    progress_.states = generator_.states();
    const Status status =
        result->crashed ? ExamineCrash(trials, result->outcomes[0].symptoms[0]) : Examine(trials, *result);
    ++progress_.rounds;
    if (!status.ok()) return status;
    // After an interruption, the last checkpoint still has this round's trials.
    saved_ = {};
    saved_.progress = progress_;
    sweep_.Save(saved_);
    return Save();
  }

  Status Save() {
    saved_.progress.findings = progress_.findings;
    saved_.found = found_;
    generator_.Save(saved_);
    return events_.on_checkpoint(saved_);
  }

  Status Examine(const std::vector<Trial>& trials, const RoundResult& result) {
    for (size_t i = 0; i < trials.size(); ++i) {
      for (const Symptom& symptom : result.outcomes[i].symptoms) {
        if (!IsWanted(symptom)) continue;
        events_.on_suspicion(symptom);
        if (Status status = Confirm(trials[i], symptom); !status.ok()) return status;
        break;  // the other symptoms of this trial mostly have the same cause
      }
    }
    return Status::Ok();
  }

  Status ExamineCrash(const std::vector<Trial>& trials, const Symptom& crash) {
    if (!IsWanted(crash)) return Status::Ok();
    events_.on_suspicion(crash);
    const Result<Trial> suspect = FindCrashingTrial(rounds_, trials, crash.signature);
    return suspect.ok() ? Confirm(*suspect, crash) : suspect.status();
  }

  Status Confirm(const Trial& trial, const Symptom& suspicion) {
    const std::string& signature = suspicion.signature;
    ++attempts_[GroupOf(suspicion)];
    const auto confirmed = Reproduce(rounds_, trial, signature);
    if (!confirmed.ok() && confirmed.status().code() != Code::kFailedPrecondition) return confirmed.status();
    if (!confirmed.ok() || !*confirmed) {
      ++progress_.unconfirmed;
      return Status::Ok();
    }
    found_.insert({GroupOf(suspicion), GroupOf((*confirmed)->symptom)});
    ++progress_.findings;
    // The track record already has a small trial for a known finding. A crash must be shrunk to be avoided.
    const bool is_known = MatchKnown(**confirmed) != nullptr && !signature.starts_with("alive/");
    const Result<Finding> shrunk = is_known ? **confirmed : Shrink(rounds_, **confirmed);
    // What else a minimal trial shows has the same cause.
    for (const Symptom& other : shrunk.ok() && !is_known ? shrunk->companions : Symptoms())
      found_.insert(GroupOf(other));
    if (shrunk.ok() && signature.starts_with("alive/")) generator_.Avoid(shrunk->trial);
    const Status reported = events_.on_finding(shrunk.ok() ? *shrunk : **confirmed);
    const Status saved = reported.ok() ? Save() : reported;
    return shrunk.ok() ? saved : shrunk.status();
  }

  const SearchOptions& options_;
  const SearchEvents& events_;
  Progress& progress_;
  Rounds rounds_;
  const std::vector<std::string> scenarios_;
  Generator generator_;
  Sweep sweep_;
  std::set<std::string> found_;
  Checkpoint saved_ = options_.start;
  std::map<std::string, int> attempts_;
};

}  // namespace

Status Search(const SearchOptions& options, const SearchEvents& events, Progress& progress) {
  return Searcher(options, events, progress).Run();
}

}  // namespace kp::hunt
