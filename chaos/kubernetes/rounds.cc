#include "chaos/kubernetes/rounds.h"

#include <algorithm>
#include <deque>

#include "chaos/kubernetes/oracles.h"
#include "chaos/kubernetes/player.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::hunt {
namespace {

constexpr int kRoundAttempts = 3;
// The Job controller collects events for a second before it acts.
constexpr Duration kFinalQuiet = 1300ms;
constexpr Duration kJudgingPeriod = 300ms;

class Round {
 public:
  Round(Arena& arena, const std::vector<Trial>& trials, const RoundOptions& options)
      : arena_(arena), trials_(trials), options_(options) {
    for (const Trial& trial : trials) players_.emplace_back(arena, trial);
  }

  RoundResult Play() {
    RoundResult result;
    arena_.calls().Finish();
    result.fault_had_effect = PerformSteps();
    arena_.Settle(kFinalQuiet);
    std::vector<Symptoms> unfinished = AwaitWork();
    if (options_.is_wanted("converges/Pod pending")) AddOverlookedPods(unfinished);
    result.crashed = arena_.crash().has_value();
    for (size_t i = 0; i < players_.size(); ++i) {
      Symptoms symptoms = players_[i].Certain();
      std::ranges::copy(unfinished[i], std::back_inserter(symptoms));
      result.outcomes.push_back({result.crashed ? Symptoms{*arena_.crash()} : symptoms, players_[i].seen()});
      players_[i].Close();
    }
    arena_.calls().Finish();
    return result;
  }

 private:
  bool GoesOn() const { return !arena_.IsBroken() && !containers::IsInterrupted(); }
  Time Now() const { return arena_.cluster().env().Now(); }

  bool PerformSteps() {
    const Conditions& conditions = trials_.front().conditions;
    const bool has_fault = !conditions.fault.empty();
    size_t steps = 0;
    for (const Trial& trial : trials_) steps = std::max(steps, trial.steps.size());
    bool had_effect = false;
    for (size_t step = 0; step < steps && GoesOn(); ++step) {
      if (has_fault && step == conditions.from) arena_.BeginFault(conditions);
      arena_.MarkStep();
      for (Player& player : players_) player.Perform(step);
      const bool only_waits = std::ranges::all_of(trials_, [step](const Trial& trial) {
        return step >= trial.steps.size() || trial.steps[step].verb == Verb::kWait;
      });
      if (!only_waits || (has_fault && step == conditions.until)) arena_.Settle(conditions.pause);
      if (has_fault && step == conditions.until) had_effect = arena_.EndFault();
    }
    return had_effect;
  }

  // Returns for each trial the work that was unfinished during the whole time of waiting.
  std::vector<Symptoms> AwaitWork() {
    std::vector<Symptoms> unfinished;
    for (const Player& player : players_) unfinished.push_back(player.Unfinished());
    for (const Time deadline = Now() + options_.patience;; arena_.Settle(kJudgingPeriod)) {
      bool waits = false;
      for (size_t i = 0; i < players_.size(); ++i) {
        const Symptoms current = players_[i].Unfinished();
        const Symptoms certain = players_[i].Certain();
        // A controller whose writes are refused cannot finish its work, which is no second finding.
        const bool is_refused = std::ranges::any_of(
            certain, [](const Symptom& symptom) { return symptom.signature.starts_with("refused/"); });
        std::erase_if(unfinished[i], [&](const Symptom& symptom) {
          return is_refused || !options_.is_wanted(symptom.signature) || !FindSymptom(current, symptom.signature);
        });
        waits |= !unfinished[i].empty();
        for (const Symptom& first : RepeatedRefusals(players_[i].seen(), 1)) {
          waits |= options_.is_wanted(first.signature) && FindSymptom(certain, first.signature) == nullptr;
        }
      }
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
  std::deque<Player> players_;
};

}  // namespace

Result<Arena*> Rounds::arena() {
  if (arena_ != nullptr && !arena_->IsBroken() && !arena_->IsWornOut()) return arena_.get();
  arena_.reset();
  auto started = Arena::Start(options_);
  if (!started.ok()) return Status(Code::kUnavailable, started.status().message());
  ++options_.seed;
  arena_ = std::move(*started);
  server_ = arena_->cluster().ServerIdentity();
  return arena_.get();
}

Result<RoundResult> Rounds::Play(const std::vector<Trial>& trials, const RoundOptions& options) {
  for (int attempt = 1;; ++attempt) {
    const Result<Arena*> working = arena();
    if (!working.ok()) return working.status();
    RoundResult result = Round(**working, trials, options).Play();
    if (containers::IsInterrupted()) return Status(Code::kAborted, "interrupted");
    if (result.crashed || arena_->trouble().empty()) return result;
    if (attempt == kRoundAttempts) return Status(Code::kUnavailable, arena_->trouble());
  }
}

}  // namespace kp::hunt
