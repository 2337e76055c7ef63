#include "chaos/hunt/kubernetes/rounds.h"

#include <algorithm>
#include <deque>
#include <span>

#include "chaos/hunt/kubernetes/oracles.h"
#include "chaos/hunt/kubernetes/player.h"
#include "chaos/hunt/kubernetes/rest.h"
#include "chaos/hunt/kubernetes/rules.h"
#include "reference/api/codecs/json.h"
#include "reference/base/mutant.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::hunt {
namespace {

constexpr int kRoundAttempts = 3;
// The Job controller collects events for a second before it acts.
constexpr Duration kFinalQuiet = 1300ms;
constexpr Duration kJudgingPeriod = 300ms;
// Steps by the clock avoid the full minute of schedules. Each is a little earlier in its minute, so that it does not
// race with a periodic timer that an earlier step has started.
constexpr Duration kFirstSecond = 50s;
constexpr Duration kDrift = 700ms;
constexpr Duration kShortRest = 6s;
constexpr Duration kTurn = 5ms;
constexpr size_t kMostKnownFacts = 2000;

// A controller whose writes are refused cannot finish its work, which is no second finding.
bool HasRefusal(const Symptoms& symptoms) {
  return std::ranges::any_of(symptoms, [](const Symptom& each) { return each.signature.starts_with("refused/"); });
}

class Round {
 public:
  Round(Arena& arena, const std::vector<Trial>& trials, const RoundOptions& options, bool keeps_states)
      : arena_(arena), trials_(trials), options_(options), keeps_states_(keeps_states) {
    for (const Trial& trial : trials) players_.emplace_back(arena, trial);
  }

  RoundResult Play() {
    RoundResult result;
    arena_.calls().Finish();
    const bool only_asks = std::ranges::all_of(trials_, &Trial::OnlyAsks);
    // The scheduler must know the new nodes before the first pod comes.
    if (!only_asks) arena_.Settle(kFinalQuiet);
    result.fault_had_effect = PerformSteps();
    for (Player& player : players_) player.EndSteps();
    const bool is_patient = options_.compares && options_.is_thorough && !only_asks;
    arena_.Settle(is_patient ? options_.patience : kFinalQuiet);
    const bool resyncs = trials_.front().conditions.resyncs;
    if (resyncs)
      Rest(options_.is_thorough ? std::max(kRest, options_.patience) : options_.is_hasty ? kShortRest : kRest);
    const bool has_waited = !AwaitHiddenWork() && resyncs && (options_.is_thorough || options_.is_hasty);
    std::vector<Symptoms> unfinished = AwaitWork(has_waited ? 0s : options_.patience);
    // The copy of a pending pod is no part of the trial.
    std::vector<Facts> facts;
    for (const Player& player : players_) {
      facts.push_back(player.facts());
      if (keeps_states_) facts.back().states = player.States();
    }
    Exemptions all;
    std::vector<Symptoms> found;
    if (!resyncs && options_.is_wanted({"converges/Pod pending", ""})) AddOverlookedPods(unfinished);
    for (size_t i = 0; i < players_.size(); ++i) {
      found.push_back(players_[i].Certain());
      std::ranges::copy(players_[i].Final(all), std::back_inserter(found[i]));
      std::ranges::copy(unfinished[i], std::back_inserter(found[i]));
    }
    std::vector<Symptoms> hidden;
    for (const Player& player : players_) hidden.push_back(options_.sought.empty() ? Symptoms() : HiddenIn(player));
    if (resyncs && GoesOn()) AddEffectsOfRestart(found, hidden);
    result.crashed = arena_.crash().has_value();
    for (size_t i = 0; i < players_.size(); ++i) {
      result.outcomes.push_back({result.crashed ? Symptoms{*arena_.crash()} : found[i], players_[i].seen(), facts[i],
                                 players_[i].unserved_kind(), players_[i].Futility(), hidden[i]});
      if (!arena_.IsWornOut()) players_[i].Close();
    }
    arena_.calls().Finish();
    arena_.calls().ForgetUsers();
    return result;
  }

 private:
  bool GoesOn() const { return !arena_.IsBroken() && !containers::IsInterrupted(); }
  // A trial that loops would slow the others down.
  void EndLoops() {
    for (Player& player : players_) {
      if (player.seen().IsEndless()) player.Close();
    }
  }
  Time Now() const { return arena_.cluster().env().Now(); }

  bool PerformSteps() {
    const Conditions& conditions = trials_.front().conditions;
    const bool has_fault = !conditions.fault.empty();
    const bool by_clock = conditions.pace == Pace::kClock;
    if (by_clock) arena_.AwaitSecond(kFirstSecond);
    bool had_effect = false;
    for (size_t step = 0; std::ranges::any_of(players_, &Player::HasSteps) && GoesOn(); ++step) {
      if (has_fault && step == conditions.from) arena_.BeginFault(conditions);
      // A fault needs all trials to be at the same step.
      if (!has_fault) std::ranges::for_each(players_, &Player::PerformDryRuns);
      arena_.calls().Finish();
      bool has_acted = false;
      for (Player& player : players_) has_acted |= player.PerformStep();
      if (!by_clock) arena_.AwaitSilentNodes();
      arena_.calls().Finish();
      if (has_acted || (has_fault && step == conditions.until)) arena_.Settle(conditions.pause);
      EndLoops();
      if (by_clock) arena_.AwaitSecond(kFirstSecond - kDrift * static_cast<int>(step + 1));
      if (has_fault && step == conditions.from) arena_.DeepenFault();
      if (has_fault && step == conditions.until) had_effect = arena_.EndFault();
    }
    return had_effect;
  }

  void Rest(Duration time) {
    for (const Time end = Now() + time; Now() < end && GoesOn(); EndLoops()) arena_.Settle(kFinalQuiet);
  }

  Symptoms HiddenIn(const Player& player) const {
    if (const std::string why = player.BlindSpot(options_.sought); !why.empty()) return {{options_.sought, why}};
    if (HasRefusal(player.Certain()) && FindSymptom(player.Unfinished(), options_.sought) != nullptr)
      return {{options_.sought, "the API server keeps refusing a write of a controller"}};
    return options_.sought.starts_with("converges/") ? player.HiddenWork()
                                                     : HiddenSymptoms(std::bind_front(&Player::Final, &player));
  }

  // The work may still be done, or its exemption may end. Returns whether there was any.
  bool AwaitHiddenWork() {
    const auto hides = [this](const Player& player) {
      return player.BlindSpot(options_.sought).empty() && FindSymptom(player.HiddenWork(), options_.sought) != nullptr;
    };
    if (!options_.sought.starts_with("converges/") || std::ranges::none_of(players_, hides)) return false;
    for (const Time deadline = Now() + options_.patience;
         Now() < deadline && GoesOn() && std::ranges::any_of(players_, hides);)
      arena_.Settle(kJudgingPeriod);
    return true;
  }

  void AddEffectsOfRestart(std::vector<Symptoms>& found, std::vector<Symptoms>& hidden) {
    Exemptions all;
    std::vector<Observation> before;
    for (const Player& player : players_) before.push_back(player.seen());
    arena_.RestartControllers();
    for (size_t i = 0; i < players_.size(); ++i) {
      // The restart would only repair what another oracle has reported.
      if (!found[i].empty() || players_[i].IsClosed() || trials_[i].HasPolicy() || trials_[i].ChangesSchema()) continue;
      found[i] = EndlessWrites(before[i]);
      if (!found[i].empty()) continue;
      const auto effects = [&](Exemptions& each) { return EffectsOfRestart(before[i], players_[i].seen(), each); };
      found[i] = effects(all);
      // This oracle reports only the first effect, which may stand in front of the one that is sought.
      for (const Symptom& effect : options_.sought.starts_with("resync/") ? HiddenSymptoms(effects) : Symptoms())
        hidden[i].push_back({options_.sought, effect.sentence});
    }
  }

  // Returns for each trial the work that was unfinished during the whole time of waiting.
  std::vector<Symptoms> AwaitWork(Duration patience) {
    std::vector<Symptoms> unfinished;
    for (const Player& player : players_) unfinished.push_back(player.Unfinished());
    for (const Time deadline = Now() + patience;; arena_.Settle(kJudgingPeriod)) {
      bool waits = false;
      for (size_t i = 0; i < players_.size(); ++i) {
        const Symptoms current = players_[i].Unfinished();
        const Symptoms certain = players_[i].Certain();
        const bool is_refused = HasRefusal(certain);
        std::erase_if(unfinished[i], [&](const Symptom& symptom) {
          return is_refused || !options_.is_wanted(symptom) || !FindSymptom(current, symptom.signature);
        });
        // The object that the sentence named at first may have caught up.
        for (Symptom& symptom : unfinished[i]) symptom = *FindSymptom(current, symptom.signature);
        waits |= !unfinished[i].empty();
        for (const Symptom& first : RepeatedRefusals(players_[i].seen(), 1)) {
          waits |=
              !players_[i].IsClosed() && options_.is_wanted(first) && FindSymptom(certain, first.signature) == nullptr;
        }
      }
      EndLoops();
      if (!waits || Now() >= deadline || !GoesOn()) return unfinished;
    }
  }

  void AddOverlookedPods(std::vector<Symptoms>& unfinished) {
    const auto has_pending_pod = [this] { return std::ranges::any_of(players_, &Player::HasPendingPod); };
    // The scheduler backs off for up to ten seconds. A long round waits for that, and a short one only raises
    // suspicion.
    const Time deadline = Now() + (options_.patience > 15s ? 15s : 1s);
    while (has_pending_pod() && Now() < deadline && GoesOn()) arena_.Settle(kJudgingPeriod);
    if (!has_pending_pod() || !GoesOn()) return;
    for (Player& player : players_) player.CopyPendingPod();
    arena_.Settle(kFinalQuiet);
    for (size_t i = 0; i < players_.size(); ++i) {
      const Symptoms current = players_[i].Unfinished();
      if (const Symptom* overlooked = FindSymptom(current, "converges/Pod pending"))
        unfinished[i].push_back(*overlooked);
    }
  }

  Arena& arena_;
  const std::vector<Trial>& trials_;
  const RoundOptions& options_;
  const bool keeps_states_;
  std::deque<Player> players_;
};

bool IsUsable(const std::unique_ptr<Arena>& arena) {
  return arena != nullptr && !arena->IsBroken() && !arena->IsWornOut();
}

std::string KeyOf(const Trial& trial) { return api::ToJson(ToValue(trial)); }

// A difference counts only if all copies of the trial show it with the same values, and if no other oracle explains it.
void AddDifferences(const std::vector<Trial>& trials, const std::map<size_t, Facts>& baselines,
                    const std::string& other_server, std::vector<Outcome>& outcomes) {
  std::map<std::string, std::vector<size_t>> copies;
  for (const auto& [index, baseline] : baselines) copies[KeyOf(trials[index])].push_back(index);
  for (const auto& [key, indexes] : copies) {
    const auto differences = [&](size_t index) {
      if (!outcomes[index].symptoms.empty()) return Symptoms();
      return FindDifferences(trials[index], outcomes[index].facts, baselines.at(index), other_server);
    };
    Symptoms steady = differences(indexes[0]);
    for (const size_t index : std::span(indexes).subspan(1)) {
      const Symptoms own = differences(index);
      std::erase_if(steady, [&own](const Symptom& each) {
        const Symptom* same = FindSymptom(own, each.signature);
        return same == nullptr || same->values != each.values;
      });
    }
    std::ranges::copy(steady, std::back_inserter(outcomes[indexes[0]].symptoms));
  }
}

}  // namespace

Rounds::Rounds(ArenaOptions options, const std::optional<ArenaOptions>& peer) : options_(std::move(options)) {
  if (!peer) return;
  peer_ = std::make_unique<Rounds>(*peer);
  peer_->options_.has_proxies = false;
  is_compared_ = peer_->is_compared_ = true;
  // The bundled control plane emulates the release with which it is compared.
  if (options_.stock.any()) peer_->options_.release = options_.stock.release.EmulatedMinor();
  if (peer->stock.any()) options_.release = peer->stock.release.EmulatedMinor();
}

Status Rounds::CanPlay(const Trial& trial, const std::string& signature) const {
  if (IsRetiredRule(signature)) {
    return {Code::kFailedPrecondition,
            "this rule is retired; models and histories check such promises now: kubeproof conform --only "
            "properties/,histories/"};
  }
  const auto needs = [](const std::string& what) { return Status(Code::kFailedPrecondition, "it needs " + what); };
  const bool needs_kubelet = trial.real_containers || trial.conditions.component == "kubelet";
  if (needs_kubelet && !options_.real_containers) return needs("--real-containers");
  if (!needs_kubelet && options_.real_containers) return needs("played kubelets, not --real-containers");
  if (trial.conditions.fault == "upgrade" && !options_.has_upgrade()) return needs("--upgrade-to");
  if (signature.starts_with("resync/") && !trial.conditions.resyncs) return needs("resync: true in its trial");
  if (signature.starts_with("recovers/") && trial.conditions.fault.empty()) return needs("a fault in its trial");
  if (signature.starts_with("differs/") && peer_ == nullptr) return needs("--compare-with");
  return Status::Ok();
}

Result<Arena*> Rounds::arena() {
  // A cluster with proxies would not survive the time in which a peer of real processes starts.
  if (peer_ != nullptr && peer_->arena_ == nullptr && !peer_->options_.simulated) {
    if (const Result<Arena*> other = peer_->arena(); !other.ok()) return other;
  }
  if (IsUsable(arena_)) return arena_.get();
  arena_.reset();
  auto started = Arena::Start(options_);
  if (!started.ok()) return Status(Code::kUnavailable, started.status().message());
  ++options_.seed;
  arena_ = std::move(*started);
  server_ = arena_->cluster().ServerIdentity();
  return arena_.get();
}

void Rounds::Reset(uint64_t seed) {
  arena_.reset();
  known_.clear();
  options_.seed = seed;
  if (peer_ != nullptr && peer_->options_.simulated) peer_->Reset(seed);
}

void Rounds::Renew() {
  arena_.reset();
  if (peer_ != nullptr) peer_->Renew();
}

Result<RoundResult> Rounds::PlayOnce(const std::vector<Trial>& trials, const RoundOptions& options) {
  for (int attempt = 1;; ++attempt) {
    options_.has_spares = options_.simulated && trials.front().conditions.NeedsSpare();
    if (options_.has_spares) arena_.reset();
    const Result<Arena*> working = arena();
    options_.has_spares = false;
    if (!working.ok()) return working.status();
    // Starting a simulated cluster costs less than deleting the objects of a round.
    if (options_.simulated && is_compared_) (*working)->Retire();
    runtime::Timer timer((*working)->cluster().env());
    const std::function<void()> take_turn = [&] {
      meanwhile_();
      timer.Start(kTurn, take_turn);
    };
    if (meanwhile_ && !options_.simulated) take_turn();
    RoundResult result =
        Round(**working, trials, options, options.compares && is_compared_ && trials.front().conditions.fault.empty())
            .Play();
    if (containers::IsInterrupted()) return Status(Code::kAborted, "interrupted");
    if (result.crashed || arena_->trouble().empty()) return result;
    if (attempt == kRoundAttempts) return Status(Code::kUnavailable, arena_->trouble());
  }
}

Result<RoundResult> Rounds::PlayOnPeer(const std::vector<Trial>& trials, const RoundOptions& options) {
  // With the same seed, two simulated clusters break most ties in the same way.
  if (options_.simulated && peer_->options_.simulated) {
    if (const Result<Arena*> own = arena(); !own.ok()) return own.status();
    peer_->options_.seed = arena_->options().seed;
  }
  // A mutant stands for a patch, which the peer does not have.
  const std::string mutant = ActiveMutant();
  SetActiveMutant("");
  if (!peer_->options_.simulated && !IsUsable(peer_->arena_)) arena_.reset();
  // The proxies of this cluster must go on, or its components lose their Leases.
  if (arena_ != nullptr && !options_.simulated) {
    peer_->meanwhile_ = [this] { arena_->cluster().Pump([] { return false; }, kTurn); };
  }
  Result<RoundResult> result = peer_->PlayOnce(trials, options);
  peer_->meanwhile_ = nullptr;
  SetActiveMutant(mutant);
  return result;
}

Result<std::map<size_t, Facts>> Rounds::Baselines(const std::vector<Trial>& trials, const RoundOptions& options) {
  const bool has_fault = !trials.front().conditions.fault.empty();
  std::map<size_t, Facts> baselines;
  if (!options.compares || (!has_fault && peer_ == nullptr)) return baselines;
  std::vector<size_t> indexes;
  std::vector<Trial> missing;
  for (size_t i = 0; i < trials.size(); ++i) {
    if (!IsComparable(trials[i])) continue;
    const auto known = known_.find(KeyOf(trials[i].WithoutFault()));
    if (has_fault && !options.is_thorough && known != known_.end()) {
      baselines[i] = known->second;
    } else {
      indexes.push_back(i);
      missing.push_back(trials[i].WithoutFault());
    }
  }
  if (missing.empty()) return baselines;
  const Result<RoundResult> result = has_fault ? PlayOnce(missing, options) : PlayOnPeer(missing, options);
  if (!result.ok()) return result.status();
  for (size_t i = 0; i < missing.size() && !result->crashed; ++i) baselines[indexes[i]] = result->outcomes[i].facts;
  return baselines;
}

Result<RoundResult> Rounds::Play(const std::vector<Trial>& trials, const RoundOptions& options) {
  // These come first, because an upgrade cannot be undone.
  const auto baselines = Baselines(trials, options);
  if (!baselines.ok()) return baselines.status();
  Result<RoundResult> result = PlayOnce(trials, options);
  if (!result.ok() || result->crashed) return result;
  const bool has_fault = !trials.front().conditions.fault.empty();
  if (!has_fault || result->fault_had_effect) {
    AddDifferences(trials, *baselines, peer_ == nullptr ? "" : peer_->server(), result->outcomes);
  }
  for (size_t i = 0; i < trials.size() && !has_fault && known_.size() < kMostKnownFacts; ++i) {
    if (!IsComparable(trials[i]) || trials[i].OnlyAsks() || trials[i].Has(Verb::kProbe)) continue;
    Facts& known = known_[KeyOf(trials[i])] = result->outcomes[i].facts;
    known.states.clear();
  }
  return result;
}

}  // namespace kp::hunt
