#include "chaos/hunt/kubernetes/search.h"

#include <algorithm>
#include <deque>
#include <span>

#include "chaos/hunt/kubernetes/derived/derived_trials.h"
#include "chaos/hunt/kubernetes/evidence.h"
#include "chaos/hunt/kubernetes/generator.h"
#include "chaos/hunt/kubernetes/request_trials.h"
#include "chaos/hunt/kubernetes/sweep.h"
#include "chaos/hunt/kubernetes/triage.h"

namespace kp::hunt {
namespace {

constexpr size_t kTrialsPerRound = 32;
// One kubelet starts all of their pods, and reports them after a second or two.
constexpr size_t kRealTrialsPerRound = 12;
constexpr Duration kRealPause = 2500ms;
// Until the sweep has ended, only one round in so many is random.
constexpr int kRandomEvery = 4;
constexpr Duration kSearchPatience = 6s;
// A signature that never shows again is mostly impatience, and must not use up the time.
constexpr int kMostAttempts = 3;

enum class RoundKind : unsigned char { kEvents, kFeatures, kFields, kSequences, kClock };

// Beside another release, most rounds are of the kinds that only a comparison can judge in full.
constexpr RoundKind kComparingRounds[] = {RoundKind::kFeatures, RoundKind::kFields,   RoundKind::kSequences,
                                          RoundKind::kFields,   RoundKind::kFeatures, RoundKind::kClock,
                                          RoundKind::kFields,   RoundKind::kFeatures, RoundKind::kSequences,
                                          RoundKind::kFields,   RoundKind::kFeatures, RoundKind::kEvents};
// Without another release, these take turns in the rounds that the sweep leaves.
constexpr RoundKind kRandomRounds[] = {RoundKind::kEvents, RoundKind::kFeatures, RoundKind::kFields};
// Trials of dry runs cost far less than the others.
constexpr size_t kFieldTrialsPerRound = 64;
constexpr size_t kCycle = std::size(kComparingRounds);
static_assert(kCycle == kRandomEvery * std::size(kRandomRounds));

// Each takes a minute. These are enough for a CronJob to be due twice.
constexpr size_t kRealClockSteps = 3;

// A derived round of real processes mostly waits.
constexpr size_t kRealDerivedTrials = 96;

// Whether the trial changed an object that the fault concerned, while the fault lasted.
bool MetFault(const Conditions& conditions, const Observation& seen) {
  const std::vector<size_t>& steps = seen.changes_before_step;
  if (conditions.until + 1 >= steps.size()) return false;  // the trial was ended early
  const size_t first = conditions.Restarts() ? 0 : steps[conditions.from];
  return std::ranges::any_of(
      std::span(seen.changes).subspan(first, steps[conditions.until + 1] - first), [&](const Change& change) {
        const api::Value& object = change.after.is_null() ? change.before : change.after;
        return conditions.resource.empty() || ResourceOfKind(object["kind"].AsString()) == conditions.resource;
      });
}

class Searcher {
 public:
  Searcher(const SearchOptions& options, const SearchEvents& events, Progress& progress)
      : options_(options),
        events_(events),
        progress_(progress),
        rounds_(options.arena, options.peer),
        scenarios_(options.focus.empty() ? ScenarioNames() : WithClockScenarios(options.focus)),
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
    // Without a failure, the verdict depends on the suspects that are left.
    while (status.ok() && !suspects_.empty() && !events_.has_failed()) status = ExamineNext();
    std::set<std::string> left;
    for (const Suspect& suspect : suspects_) {
      if (!IsWanted(suspect.symptom) || !left.insert(GroupOf(suspect.symptom)).second) continue;
      const Status saved = events_.on_unexamined({suspect.symptom, suspect.trial, progress_.server, suspect.timeline});
      if (status.ok()) status = saved;
    }
    progress_.unexamined = static_cast<int>(left.size());
    progress_.idle = evidence_.IdleScenarios(options_.focus.empty() ? scenarios_ : options_.focus);
    if (derived_)
      std::tie(coverage_.covered_pairs, coverage_.possible_pairs) =
          std::pair(derived_->covered_pairs(), derived_->possible_pairs());
    const Status reported = events_.on_coverage(coverage_);
    return status.ok() ? reported : status;
  }

 private:
  bool IsWanted(const Symptom& symptom) {
    // Two implementations word the refusal of an object with several mistakes differently in countless ways.
    const bool is_mixed = options_.peer && options_.peer->stock.any() != options_.arena.stock.any();
    // text of: a signature, which is the same in all releases
    if (is_mixed && symptom.signature.starts_with("differs/") && symptom.signature.find(" causes") != std::string::npos)
      return false;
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
    const int number = options_.peer ? ScenarioRounds() / static_cast<int>(kCycle) : ScenarioRounds();
    if (options_.independent_rounds || number % kRandomEvery == 0) return {};
    for (const std::string& name : PlainScenarios(scenarios_)) {
      if (number > 1 || progress_.planned > 0 || name == kSamples) continue;
      const Trial plain = TrialOfScenario(name);
      sweep_.Plan(plain, generator_.EditsOf(arena, plain.objects[0].manifest));
    }
    std::vector<Trial> trials = sweep_.NextRound(RoundSize());
    for (Trial& trial : trials) trial = generator_.Harmless(trial);
    return trials;
  }

  RoundKind KindOfRound(uint64_t number) const {
    if (options_.arena.real_containers) return RoundKind::kEvents;
    if (NeedsClock(options_.focus) && number % kCycle == 0) return RoundKind::kClock;
    const RoundKind other = number % kRandomEvery == 0 ? kRandomRounds[number / kRandomEvery % std::size(kRandomRounds)]
                                                       : RoundKind::kEvents;
    const RoundKind kind = options_.peer ? kComparingRounds[number % kCycle] : other;
    // With real processes, a round by the clock takes a quarter of an hour.
    const bool is_simulated = options_.arena.simulated && (!options_.peer || options_.peer->simulated);
    if (HasTrials(kind) && (kind != RoundKind::kClock || is_simulated)) return kind;
    if (HasTrials(RoundKind::kFeatures)) return RoundKind::kFeatures;
    return HasTrials(RoundKind::kEvents) ? RoundKind::kEvents : RoundKind::kClock;
  }

  bool HasTrials(RoundKind kind) const {
    if (kind == RoundKind::kEvents) return !PlainScenarios(scenarios_).empty();
    if (kind == RoundKind::kFeatures) return !WeightedScenarios(scenarios_, Pace::kQuiet).empty();
    if (kind == RoundKind::kClock) return !WeightedScenarios(scenarios_, Pace::kClock).empty();
    return std::ranges::count(scenarios_, kSamples) > 0;
  }

  std::vector<Trial> ClockRound() {
    std::vector<Trial> trials = generator_.DrawFeatureRound(RoundSize() / 2, Pace::kClock);
    if (options_.arena.simulated || !NeedsClock(options_.focus)) return trials;
    for (Trial& trial : trials) trial.steps.resize(std::min(trial.steps.size(), kRealClockSteps));
    return trials;
  }

  // Returns no trials for a round of events.
  std::vector<Trial> SpecialRound(Arena& arena, uint64_t seed) {
    const uint64_t number = options_.independent_rounds ? seed : static_cast<uint64_t>(ScenarioRounds());
    const RoundKind kind = KindOfRound(number);
    if (kind == RoundKind::kFeatures) return generator_.DrawFeatureRound(RoundSize());
    if (kind == RoundKind::kClock) return ClockRound();
    if (kind == RoundKind::kFields) {
      if (!fields_) fields_.emplace(arena.calls(), options_.independent_rounds ? 0 : options_.arena.seed);
      const auto among_first = [this](uint64_t rounds) {
        size_t count = 0;
        while (rounds-- > 0) count += KindOfRound(rounds) == RoundKind::kFields ? 1 : 0;
        return count;
      };
      const size_t earlier = number / kCycle * among_first(kCycle) + among_first(number % kCycle);
      return fields_->Take(earlier * kFieldTrialsPerRound, kFieldTrialsPerRound);
    }
    std::vector<Trial> trials;
    while (kind == RoundKind::kSequences && trials.size() < RoundSize()) {
      trials.push_back(SequenceTrial(seed * RoundSize() + trials.size()));
    }
    return trials;
  }

  int ScenarioRounds() const { return progress_.rounds - progress_.derived; }

  // Two rounds in three are derived, and one in three beside another release.
  bool IsDerivedRound(uint64_t seed) const {
    if (std::ranges::count(scenarios_, kDerived) == 0 || options_.arena.real_containers) return false;
    const uint64_t turn = (options_.independent_rounds ? seed : static_cast<uint64_t>(progress_.rounds)) % 3;
    const bool is_special = options_.peer || !options_.arena.stock.next.directory.empty();
    return scenarios_.size() == 1 || turn == 2 || (turn == 1 && !is_special);
  }

  Status PrepareDerivedRounds(Arena& arena) {
    if (derived_) return Status::Ok();
    Result<Vocabulary> vocabulary = LoadVocabulary(arena);
    if (!vocabulary.ok()) return vocabulary.status();
    derived_.emplace(std::move(*vocabulary), DerivedOptions{options_.with_faults, options_.peer.has_value(),
                                                            !options_.arena.stock.next.directory.empty()});
    return Status::Ok();
  }

  std::vector<Trial> DerivedRound(Arena& arena, uint64_t seed) {
    if (options_.independent_rounds) derived_->Forget();
    Random random(seed);
    std::vector<Trial> trials =
        derived_->DrawRound(options_.arena.simulated ? RoundSize() : kRealDerivedTrials, random);
    DropInvalidEdits(arena, trials);
    return trials;
  }

  void LearnDerived(const Trial& trial, const Observation& seen) {
    const size_t before = transitions_.size();
    transitions_.merge(seen.Transitions());
    if (transitions_.size() > before) derived_->Keep(trial);
  }

  Status PlayRound() {
    const Result<Arena*> arena = rounds_.arena();
    if (!arena.ok()) return arena.status();
    progress_.server = rounds_.server();
    const uint64_t seed = options_.arena.seed + static_cast<uint64_t>(progress_.rounds);
    if (options_.independent_rounds) generator_.Reseed(seed);
    const bool is_derived = IsDerivedRound(seed);
    if (Status prepared = is_derived ? PrepareDerivedRounds(**arena) : Status(); !prepared.ok()) return prepared;
    std::vector<Trial> trials = is_derived ? DerivedRound(**arena, seed) : SpecialRound(**arena, seed);
    const bool is_special = !trials.empty();
    if (!is_special) trials = SweepRound(**arena);
    const bool is_sweep = !is_special && !trials.empty();
    if (trials.empty()) trials = generator_.DrawRound(**arena, RoundSize(), options_.with_faults);
    if (options_.independent_rounds) rounds_.Reset(seed);
    for (Trial& trial : trials) {
      if (is_derived) trial = generator_.Harmless(trial);
      Adapt(trial);
    }
    const auto result = rounds_.Play(
        trials,
        {.patience = kSearchPatience, .is_wanted = std::bind_front(&Searcher::IsWanted, this), .compares = true});
    if (!result.ok()) return result.status();
    for (size_t i = 0; i < trials.size() && !result->crashed; ++i) {
      generator_.Learn(trials[i], result->outcomes[i].seen);
      if (is_derived) LearnDerived(trials[i], result->outcomes[i].seen);
      if (is_sweep && result->outcomes[i].symptoms.empty()) sweep_.Learn(trials[i], result->outcomes[i].seen);
    }
    CountRound(trials, *result);
    const Status status =
        result->crashed ? ExamineCrash(trials, result->outcomes[0].symptoms[0]) : Examine(trials, *result);
    ++progress_.rounds;
    progress_.derived += is_derived ? 1 : 0;
    if (!status.ok()) return status;
    // After an interruption, the last checkpoint still has this round's trials.
    saved_ = {};
    saved_.progress = progress_;
    sweep_.Save(saved_);
    return Save();
  }

  void CountRound(const std::vector<Trial>& trials, const RoundResult& result) {
    const std::string& fault = trials.front().conditions.fault;
    progress_.planned = sweep_.size();
    progress_.trials += static_cast<int>(trials.size());
    progress_.faults += result.fault_had_effect ? 1 : 0;
    progress_.states = generator_.states();
    for (size_t i = 0; i < trials.size(); ++i) {
      progress_.faulted += result.fault_had_effect && MetFault(trials[i].conditions, result.outcomes[i].seen) ? 1 : 0;
      evidence_.Add(trials[i], result.outcomes[i].seen);
      coverage_.exemptions.Add(result.outcomes[i].exemptions);
    }
    coverage_.offered = rounds_.calls().offered();
    for (const auto& [resource, verbs] : rounds_.calls().sent())
      coverage_.sent[resource].insert(verbs.begin(), verbs.end());
    if (result.crashed) {
      progress_.lost += static_cast<int>(trials.size());
    } else if (fault == "upgrade" && result.fault_had_effect) {
      ++progress_.upgrades;
    } else if (fault.empty() && options_.peer) {
      progress_.compared += static_cast<int>(std::ranges::count_if(trials, IsComparable));
    }
  }

  Status Save() {
    saved_.progress.findings = progress_.findings;
    saved_.found = found_;
    generator_.Save(saved_);
    return events_.on_checkpoint(saved_);
  }

  Status Examine(const std::vector<Trial>& trials, const RoundResult& result) {
    std::vector<Suspect> suspects;
    for (size_t i = 0; i < trials.size(); ++i) {
      // The other symptoms of a trial mostly have the same cause as the first.
      const Symptoms& symptoms = result.outcomes[i].symptoms;
      const auto first = std::ranges::find_if(symptoms, [&](const Symptom& each) {
        return IsWanted(each) &&
               !(options_.ignores_known_under_fault && IsKnownUnderFault(each, trials[i].conditions.fault));
      });
      if (first != symptoms.end())
        suspects.push_back({Trimmed(trials[i], *first), *first, result.outcomes[i].seen.Timeline()});
    }
    if (Status status = DropChanceDifferences(rounds_, suspects); !status.ok()) return status;
    for (const Suspect& suspect : suspects) {
      const auto is_alike = [&](const Suspect& other) { return GroupOf(other.symptom) == GroupOf(suspect.symptom); };
      if (!options_.rations_triage || std::ranges::count_if(suspects_, is_alike) < kMostAttempts)
        suspects_.push_back(suspect);
    }
    while (!suspects_.empty() && (!options_.rations_triage || 3 * triage_time_ <= events_.elapsed())) {
      if (Status status = ExamineNext(); !status.ok()) return status;
    }
    return Status::Ok();
  }

  Status ExamineNext() {
    const auto [trial, symptom, timeline] = suspects_.front();
    suspects_.pop_front();
    // Two releases may differ in so many ways that examining them all would go on long after the time is up.
    const bool can_wait = symptom.signature.starts_with("differs/") && events_.has_failed();
    if (!IsWanted(symptom) || (can_wait && !events_.goes_on(progress_))) return Status::Ok();
    events_.on_suspicion(symptom);
    const Duration start = events_.elapsed();
    Status status = Investigate(trial, symptom);
    triage_time_ += events_.elapsed() - start;
    // After Ctrl-C, it is saved with the others.
    if (!status.ok()) suspects_.push_front({trial, symptom, timeline});
    return status;
  }

  Status ExamineCrash(const std::vector<Trial>& trials, const Symptom& crash) {
    // A known crash that is not examined would otherwise spoil round after round.
    for (const Reproducer& known : KnownFindings()) {
      if (!IsWanted(crash) && known.symptom.signature == crash.signature) generator_.Avoid(known.trial);
    }
    if (!IsWanted(crash)) return Status::Ok();
    events_.on_suspicion(crash);
    const Result<Trial> suspect = FindCrashingTrial(rounds_, trials, crash.signature);
    return suspect.ok() ? Investigate(*suspect, crash) : suspect.status();
  }

  Status Investigate(const Trial& trial, const Symptom& suspicion) {
    const std::string& signature = suspicion.signature;
    ++attempts_[GroupOf(suspicion)];
    const auto confirmed = Confirm(rounds_, {trial, suspicion});
    if (!confirmed.ok() && confirmed.status().code() != Code::kFailedPrecondition) return confirmed.status();
    if (!confirmed.ok() || !*confirmed) {
      ++progress_.unconfirmed;
      return Status::Ok();
    }
    // The track record already has a small trial for a known finding. A crash must be shrunk to be avoided.
    const bool is_known = MatchKnown(**confirmed) != nullptr && !signature.starts_with("alive/");
    const auto shrunk = is_known ? confirmed : Shrink(rounds_, **confirmed);
    if (shrunk.ok() && !*shrunk) {
      ++progress_.unconfirmed;
      return Status::Ok();
    }
    const Reproducer& finding = shrunk.ok() ? **shrunk : **confirmed;
    found_.insert({GroupOf(suspicion), GroupOf((*confirmed)->symptom)});
    ++progress_.findings;
    // What else a minimal trial shows has the same cause.
    for (const Symptom& other : shrunk.ok() && !is_known ? finding.companions : Symptoms())
      found_.insert(GroupOf(other));
    if (shrunk.ok() && signature.starts_with("alive/")) generator_.Avoid(finding.trial);
    const Status reported = events_.on_finding(finding);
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
  std::optional<FieldTrials> fields_;
  std::set<std::string> found_;
  Checkpoint saved_ = options_.start;
  std::map<std::string, int> attempts_;
  std::optional<DerivedTrials> derived_;
  std::set<std::string> transitions_;  // that derived trials have shown
  std::deque<Suspect> suspects_;
  Duration triage_time_{};
  Coverage coverage_;
  Evidence evidence_;
};

}  // namespace

Status Search(const SearchOptions& options, const SearchEvents& events, Progress& progress) {
  return Searcher(options, events, progress).Run();
}

}  // namespace kp::hunt
