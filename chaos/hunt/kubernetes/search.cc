// tidy: allow-file file, because a finding is confirmed on the etcd of this machine if it has one
#include "chaos/hunt/kubernetes/search.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <span>

#include "chaos/hunt/kubernetes/derived/derived_trials.h"
#include "chaos/hunt/kubernetes/evidence.h"
#include "chaos/hunt/kubernetes/generator.h"
#include "chaos/hunt/kubernetes/request_trials.h"
#include "chaos/hunt/kubernetes/triage.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

constexpr size_t kTrialsPerRound = 32;
constexpr Duration kProgressPeriod = 30s;
constexpr char kSystemEtcd[] = "/usr/bin/etcd";
constexpr Duration kSearchPatience = 6s;
// A signature that never shows again is mostly impatience, and must not use up the time.
constexpr int kMostAttempts = 3;

enum class RoundKind : unsigned char { kEvents, kFeatures, kFields };

// The kinds of the rounds that follow scenarios. Beside another release, most are of the kinds that only a comparison
// can judge in full.
constexpr size_t kCycle = 12;
using enum RoundKind;
constexpr RoundKind kPlainRounds[kCycle] = {kEvents, kEvents, kEvents, kEvents, kFeatures, kEvents,
                                            kEvents, kEvents, kFields, kEvents, kEvents,   kEvents};
constexpr RoundKind kComparingRounds[kCycle] = {kFeatures, kFields,   kFeatures, kFields, kFeatures, kEvents,
                                                kFields,   kFeatures, kFeatures, kFields, kFeatures, kEvents};
// Trials of dry runs cost far less than the others.
constexpr size_t kFieldTrialsPerRound = 64;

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

// A bug of the bundled store must not be taken for one of Kubernetes.
std::string ConfirmationOnEtcd(ArenaOptions arena, const Reproducer& finding) {
  std::error_code error;
  if (!std::filesystem::exists(kSystemEtcd, error)) return "not tried on etcd; replay it with --etcd BINARY";
  arena.etcd = kSystemEtcd;
  Rounds rounds(arena);
  const auto again = Reproduce(rounds, finding.trial, finding.symptom.signature);
  if (search::IsInterrupted()) return "not tried on etcd, because the hunt was interrupted";
  if (!again.ok()) return "no verdict on " + arena.etcd + ": " + again.status().message();
  return (*again ? "confirmed on " : "NOT reproduced on ") + arena.etcd;
}

class Searcher {
 public:
  Searcher(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state, search::Campaign& campaign)
      : options_(options), observer_(observer), state_(state), campaign_(campaign) {
    generator_.Load(state);
    progress_.states = generator_.states();
  }

  Status Run() {
    Status status;
    while (status.ok() && GoesOn()) status = PlayRound();
    // Without a failure, the verdict depends on the suspects that are left.
    while (status.ok() && !suspects_.empty() && !HasFailed()) status = ExamineNext();
    std::set<std::string> left;
    for (const auto& [trial, symptom, timeline] : suspects_) {
      if (!IsWanted(symptom) || !left.insert(GroupOf(symptom)).second) continue;
      const std::string directory = campaign_.directory().UnusedPath("unexamined " + symptom.signature);
      const std::string again = observer_.replay_command(directory);
      observer_.on_result("not examined: " + symptom.signature);
      observer_.on_result("  to examine it: " + again);
      const Status saved = WriteFinding(directory, {symptom, trial, progress_.server, timeline}, again);
      if (status.ok()) status = saved;
    }
    progress_.unexamined = static_cast<int>(left.size());
    progress_.idle = evidence_.IdleScenarios(*options_.scenarios);
    return status;
  }

 private:
  Duration Elapsed() const { return campaign_.budget().Elapsed(); }
  void Note(const std::string& line) const { observer_.on_progress(HumanDuration(Elapsed()) + ": " + line); }
  bool HasFailed() const {
    return progress_.findings > std::ssize(campaign_.ledger().findings) || observer_.has_failed();
  }
  // In a hunt that is limited by time, confirming and shrinking get a third of it. Other suspects wait for their turn.
  bool RationsTriage() const { return options_.rounds == 0; }

  bool GoesOn() {
    if (Elapsed() >= next_summary_) {
      Note(SummaryOf(progress_));
      next_summary_ = Elapsed() + kProgressPeriod;
    }
    const int rounds = progress_.rounds - first_round_;
    if (search::IsInterrupted()) return false;
    return options_.rounds > 0 ? rounds < options_.rounds : rounds == 0 || campaign_.budget().Remains();
  }

  bool IsWanted(const Symptom& symptom) {
    // Two implementations word the refusal of an object with several mistakes differently in countless ways.
    const bool is_mixed = options_.peer && options_.peer->stock.any() != options_.arena.stock.any();
    // text of: a signature, which is the same in all releases
    if (is_mixed && symptom.signature.starts_with("differs/") && symptom.signature.find(" causes") != std::string::npos)
      return false;
    if (options_.skips_known && IsKnownSymptom(symptom)) return false;
    const std::string group = GroupOf(symptom);
    return !state_.found.contains(group) && attempts_[group] < kMostAttempts;
  }

  RoundKind KindOfRound(uint64_t number) const {
    const RoundKind kind = (options_.peer ? kComparingRounds : kPlainRounds)[number % kCycle];
    return HasTrials(kind) ? kind : HasTrials(kFeatures) ? kFeatures : kEvents;
  }

  bool HasTrials(RoundKind kind) const {
    if (kind == kEvents) return !PlainScenarios(scenarios_).empty();
    return kind == kFeatures ? !WeightedScenarios(scenarios_).empty() : std::ranges::contains(scenarios_, kSamples);
  }

  std::vector<Trial> FieldRound(Arena& arena, uint64_t number) {
    if (!fields_) fields_.emplace(arena.calls(), options_.independent_rounds ? 0 : options_.arena.seed);
    const auto among_first = [this](uint64_t rounds) {
      size_t count = 0;
      while (rounds-- > 0) count += KindOfRound(rounds) == kFields ? 1 : 0;
      return count;
    };
    const size_t earlier = number / kCycle * among_first(kCycle) + among_first(number % kCycle);
    return fields_->Take(earlier * kFieldTrialsPerRound, kFieldTrialsPerRound);
  }

  std::vector<Trial> ScenarioRound(Arena& arena, uint64_t seed) {
    const uint64_t number =
        options_.independent_rounds ? seed : static_cast<uint64_t>(progress_.rounds - progress_.derived);
    if (number == 1 && options_.arena.has_upgrade()) {
      if (std::vector<Trial> trials = generator_.UpgradeRound(); !trials.empty()) return trials;
    }
    const RoundKind kind = KindOfRound(number);
    if (kind == kFields) return FieldRound(arena, number);
    if (kind == kFeatures) return generator_.DrawFeatureRound(kTrialsPerRound);
    return generator_.DrawRound(arena, kTrialsPerRound, options_.with_faults);
  }

  // Two rounds in three are derived, and one in three beside another release.
  bool IsDerivedRound(uint64_t seed) const {
    if (!std::ranges::contains(scenarios_, kDerived)) return false;
    const uint64_t turn = (options_.independent_rounds ? seed : static_cast<uint64_t>(progress_.rounds)) % 3;
    const bool is_special = options_.peer || options_.arena.has_upgrade();
    return scenarios_.size() == 1 || turn == 2 || (turn == 1 && !is_special);
  }

  Status PrepareDerivedRounds(Arena& arena) {
    if (derived_) return Status::Ok();
    Result<Vocabulary> vocabulary = LoadVocabulary(arena);
    if (!vocabulary.ok()) return vocabulary.status();
    derived_.emplace(std::move(*vocabulary),
                     DerivedOptions{options_.with_faults, options_.peer.has_value(), options_.arena.has_upgrade()});
    return Status::Ok();
  }

  std::vector<Trial> DerivedRound(Arena& arena, uint64_t seed) {
    if (options_.independent_rounds) derived_->Forget();
    Random random(seed);
    std::vector<Trial> trials =
        derived_->DrawRound(options_.arena.simulated ? kTrialsPerRound : kRealDerivedTrials, random);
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
    std::vector<Trial> trials = is_derived ? DerivedRound(**arena, seed) : ScenarioRound(**arena, seed);
    if (options_.independent_rounds) rounds_.Reset(seed);
    for (Trial& trial : trials) {
      if (is_derived) trial = generator_.Harmless(trial);
      Duration& pause = trial.conditions.pause;
      if (options_.peer && trial.conditions.fault.empty()) pause = std::max(pause, kComparingPause);
    }
    const auto result = rounds_.Play(
        trials,
        {.patience = kSearchPatience, .is_wanted = std::bind_front(&Searcher::IsWanted, this), .compares = true});
    if (!result.ok()) return result.status();
    for (size_t i = 0; i < trials.size() && !result->crashed; ++i) {
      generator_.Learn(trials[i], result->outcomes[i].seen);
      if (is_derived) LearnDerived(trials[i], result->outcomes[i].seen);
    }
    CountRound(trials, *result);
    const Status status =
        result->crashed ? ExamineCrash(trials, result->outcomes[0].symptoms[0]) : Examine(trials, *result);
    ++progress_.rounds;
    progress_.derived += is_derived ? 1 : 0;
    return status.ok() ? Save() : status;
  }

  void CountRound(const std::vector<Trial>& trials, const RoundResult& result) {
    const std::string& fault = trials.front().conditions.fault;
    progress_.trials += static_cast<int>(trials.size());
    progress_.faults += result.fault_had_effect ? 1 : 0;
    progress_.states = generator_.states();
    for (size_t i = 0; i < trials.size(); ++i) {
      progress_.faulted += result.fault_had_effect && MetFault(trials[i].conditions, result.outcomes[i].seen) ? 1 : 0;
      evidence_.Add(trials[i], result.outcomes[i].seen);
    }
    if (result.crashed) {
      progress_.lost += static_cast<int>(trials.size());
    } else if (fault == "upgrade" && result.fault_had_effect) {
      ++progress_.upgrades;
    } else if (fault.empty() && options_.peer) {
      progress_.compared += static_cast<int>(std::ranges::count_if(trials, IsComparable));
    }
  }

  Status Save() {
    generator_.Save(state_);
    return SaveCheckpoint(state_, campaign_);
  }

  Status Report(const Reproducer& finding) {
    const std::string& signature = finding.symptom.signature;
    const std::string directory = campaign_.directory().UnusedPath(signature);
    const std::string again = observer_.replay_command(directory);
    observer_.on_finding(signature);
    Status written = campaign_.Report({search::UnusedId(campaign_.ledger(), signature), {FindingOf(finding)}, again});
    if (written.ok()) written = WriteFinding(directory, finding, again);
    const ArenaOptions& arena = options_.arena;
    if (MatchKnown(finding) == nullptr && arena.stock.any() && arena.etcd.empty() && !signature.starts_with("differs/"))
      observer_.on_result("  " + ConfirmationOnEtcd(arena, finding));
    return written.ok() ? Save() : written;
  }

  Status Examine(const std::vector<Trial>& trials, const RoundResult& result) {
    std::vector<Suspect> suspects;
    for (size_t i = 0; i < trials.size(); ++i) {
      // The other symptoms of a trial mostly have the same cause as the first.
      const Symptoms& symptoms = result.outcomes[i].symptoms;
      const auto first = std::ranges::find_if(symptoms, [&](const Symptom& each) {
        return IsWanted(each) && !(options_.skips_known && IsKnownSymptom(each, trials[i].conditions.fault));
      });
      if (first != symptoms.end())
        suspects.push_back({Trimmed(trials[i], *first), *first, result.outcomes[i].seen.Timeline()});
    }
    if (Status status = DropChanceDifferences(rounds_, suspects); !status.ok()) return status;
    for (const Suspect& suspect : suspects) {
      const auto is_alike = [&](const Suspect& other) { return GroupOf(other.symptom) == GroupOf(suspect.symptom); };
      if (!RationsTriage() || std::ranges::count_if(suspects_, is_alike) < kMostAttempts) suspects_.push_back(suspect);
    }
    while (!suspects_.empty() && (!RationsTriage() || 3 * triage_time_ <= Elapsed())) {
      if (Status status = ExamineNext(); !status.ok()) return status;
    }
    return Status::Ok();
  }

  Status ExamineNext() {
    const auto [trial, symptom, timeline] = suspects_.front();
    suspects_.pop_front();
    // Two releases may differ in so many ways that examining them all would go on long after the time is up.
    const bool can_wait = symptom.signature.starts_with("differs/") && HasFailed();
    if (!IsWanted(symptom) || (can_wait && !GoesOn())) return Status::Ok();
    Note("examining " + symptom.signature);
    const Duration start = Elapsed();
    Status status = Investigate(trial, symptom);
    triage_time_ += Elapsed() - start;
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
    Note("examining " + crash.signature);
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
    state_.found.insert({GroupOf(suspicion), GroupOf((*confirmed)->symptom)});
    ++progress_.findings;
    // What else a minimal trial shows has the same cause.
    for (const Symptom& other : shrunk.ok() && !is_known ? finding.companions : Symptoms())
      state_.found.insert(GroupOf(other));
    if (shrunk.ok() && signature.starts_with("alive/")) generator_.Avoid(finding.trial);
    const Status reported = Report(finding);
    return shrunk.ok() ? reported : shrunk.status();
  }

  const HuntOptions& options_;
  const HuntObserver& observer_;
  Checkpoint& state_;
  search::Campaign& campaign_;
  Progress& progress_ = state_.progress;
  const int first_round_ = progress_.rounds;
  const std::vector<std::string> scenarios_ = options_.scenarios->empty() ? ScenarioNames() : *options_.scenarios;
  Rounds rounds_{options_.arena, options_.peer};
  Generator generator_{options_.arena.seed + (static_cast<uint64_t>(first_round_) << 32U), scenarios_};
  std::optional<FieldTrials> fields_;
  Duration next_summary_ = kProgressPeriod;
  std::map<std::string, int> attempts_;
  std::optional<DerivedTrials> derived_;
  std::set<std::string> transitions_;  // that derived trials have shown
  std::deque<Suspect> suspects_;
  Duration triage_time_{};
  Evidence evidence_;
};

}  // namespace

Status SearchWithTrials(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state,
                        search::Campaign& campaign) {
  return Searcher(options, observer, state, campaign).Run();
}

}  // namespace kp::hunt
