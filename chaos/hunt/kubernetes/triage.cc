#include "chaos/hunt/kubernetes/triage.h"

#include <algorithm>

#include "chaos/hunt/kubernetes/smaller_trials.h"
#include "properties/shrink/minimize.h"

namespace kp::hunt {
namespace {

constexpr size_t kCopies = 3;
// Controllers break some ties at random. All of so many copies hardly ever agree on one side and differ on the other.
constexpr size_t kComparedCopies = 8;
constexpr size_t kMostScreened = 10;  // their copies fill a round
// Longer than the first two backoffs of a Job, and than the period of the garbage collector's discovery.
constexpr Duration kLongPatience = 35s;
// During a fault, each event can double a controller's backoff. The one for Endpoints gives up after that of 82 s.
constexpr Duration kPatienceAfterFault = 100s;
constexpr Duration kShrinkingPatience = 5s;
// The controller of PersistentVolumes notices some changes only in its resync, which has a period of 15 s.
constexpr Duration kPauseForResyncs = 20s;
constexpr int kMostShrinkingRounds = 12;

RoundOptions LookingFor(const std::string& signature, Duration patience) {
  return {.patience = patience,
          .is_wanted = [signature](const Symptom& symptom) { return symptom.signature == signature; },
          .compares = signature.starts_with("recovers/") || signature.starts_with("differs/")};
}

bool IsDifference(const Symptom& symptom) { return symptom.signature.starts_with("differs/"); }

class Shrinker {
 public:
  Shrinker(Rounds& rounds, const Reproducer& finding)
      : rounds_(rounds), signature_(finding.symptom.signature), trial_(finding.trial) {}

  Result<Trial> Run() {
    const bool compares = LookingFor(signature_, {}).compares;
    if (trial_.conditions.resyncs && !signature_.starts_with("resync/")) {
      Trial shorter = trial_;
      shorter.conditions.resyncs = false;
      if (Shows({shorter})[0]) trial_ = shorter;
    }
    if (!compares && !trial_.conditions.fault.empty()) {
      const Trial calm = trial_.WithoutFault();
      if (Shows({calm})[0]) trial_ = calm;
    }
    if (!compares && !trial_.real_containers && !signature_.starts_with("alive/") &&
        trial_.conditions.pause > Conditions().pause) {
      Trial quick = trial_;
      quick.conditions.pause = Conditions().pause;
      if (Shows({quick})[0]) trial_ = quick;
    }
    const auto crashes = [this](const Trial& variant) -> bool { return Shows({variant})[0]; };
    trial_ = signature_.starts_with("alive/") ? ShrinkInTurn(trial_, crashes) : ShrinkSideBySide();
    return status_.ok() ? Result<Trial>(trial_) : status_;
  }

 private:
  std::vector<bool> Shows(const std::vector<Trial>& trials) {
    std::vector<bool> shows(trials.size());
    if (!status_.ok() || trials.empty()) return shows;
    RoundOptions options = LookingFor(signature_, kShrinkingPatience);
    options.is_hasty = true;
    const auto result = rounds_.Play(trials, options);
    status_ = result.status();
    for (size_t i = 0; i < trials.size() && result.ok(); ++i) {
      shows[i] = FindSymptom(result->outcomes[i].symptoms, signature_) != nullptr;
    }
    return shows;
  }

  Trial ShrinkSideBySide() {
    const auto first_showing = [this](const std::vector<std::vector<Part>>& candidates) {
      std::vector<Trial> variants;
      variants.reserve(candidates.size());
      for (const std::vector<Part>& parts : candidates) variants.push_back(WithOnly(trial_, parts));
      const std::vector<bool> shows = Shows(variants);
      return static_cast<size_t>(std::find(shows.begin(), shows.end(), true) - shows.begin());
    };
    return WithOnly(trial_, shrink::MinimizeInBatches(PartsOf(trial_), first_showing, kMostShrinkingRounds));
  }

  Rounds& rounds_;
  const std::string signature_;
  Trial trial_;
  Status status_;
};

// The same oracle may object under another name than the finding says. The search for an overlooked pod adds a pod.
bool IsSimilar(const Symptom& other, const std::string& signature) {
  return other.signature.starts_with(signature.substr(0, signature.find('/') + 1)) &&
         other.signature != "converges/Pod pending";
}

struct Reproduction {
  std::optional<Reproducer> finding;
  std::vector<Outcome> outcomes;  // if there is no finding
};

Result<Reproduction> PlayCopies(Rounds& rounds, const Trial& trial, const std::string& signature,
                                std::optional<Duration> patience, bool is_replay = false) {
  if (Status able = rounds.CanPlay(trial, signature); !able.ok()) return able;
  const bool may_back_off =
      !trial.conditions.fault.empty() && (signature.starts_with("converges/") || signature.starts_with("resync/"));
  RoundOptions options = LookingFor(signature, patience.value_or(may_back_off ? kPatienceAfterFault : kLongPatience));
  options.is_thorough = true;
  if (is_replay) {
    options.sought = signature;
    options.is_wanted = [signature](const Symptom& other) {
      return other.signature == signature || IsSimilar(other, signature);
    };
  }
  if (options.compares && !IsComparable(trial)) {
    return Status(Code::kFailedPrecondition, "its outcome depends on timing, so it cannot be compared");
  }
  const auto result = rounds.Play(std::vector<Trial>(options.compares ? kComparedCopies : kCopies, trial), options);
  if (!result.ok()) return result.status();
  for (const Outcome& outcome : result->outcomes) {
    const Symptom* symptom = FindSymptom(outcome.symptoms, signature);
    if (symptom == nullptr) continue;
    return Reproduction{
        Reproducer{*symptom, trial, rounds.server(), outcome.seen.Timeline(), rounds.Logs(), outcome.symptoms}, {}};
  }
  if (result->crashed) return Status(Code::kFailedPrecondition, result->outcomes[0].symptoms[0].sentence);
  if (!trial.conditions.fault.empty() && !result->fault_had_effect) {
    return Status(Code::kFailedPrecondition, "the fault " + trial.conditions.fault + " had no effect");
  }
  return Reproduction{std::nullopt, result->outcomes};
}

// Later creations may fail only because the first one did.
const Reply* FirstRefusedCreation(const Trial& trial, const Outcome& outcome) {
  for (const auto& [step, reply] : outcome.facts.replies) {
    if (trial.steps[step].verb == Verb::kCreate && reply.status >= 400 && reply.status != 409) return &reply;
  }
  return nullptr;
}

std::string Described(const Reply& reply) {
  return reply.request + " got the status " + std::to_string(reply.status) + ": " + reply.message;
}

std::string FirstRefusedChange(const Trial& trial, const Outcome& outcome) {
  for (const auto& [step, reply] : outcome.facts.replies) {
    if (reply.IsRefusal() && !trial.steps[step].IsDryRun()) return Described(reply);
  }
  return "";
}

// The trials of these findings may send malformed objects on purpose.
bool IsAboutResponses(const std::string& signature) {
  return signature.starts_with("status-code/") || signature.starts_with("answers/") ||
         signature.starts_with("verbs/") || signature.starts_with("differs/") ||
         signature.starts_with("response/message of the status");
}

bool IsAboutWork(const std::string& signature) {
  return signature.starts_with("converges/") || signature.starts_with("resync/") ||
         signature.starts_with("invariant/") || signature.starts_with("final/");
}

// Returns why the copies of a trial do not show that the rule of this signature holds, or "".
std::string ReasonForDoubt(const std::vector<Outcome>& outcomes, const std::string& signature) {
  for (const Outcome& outcome : outcomes) {
    if (const Symptom* hidden = FindSymptom(outcome.hidden, signature)) return hidden->sentence;
  }
  // These oracles leave a trial alone if another one has objected to it.
  const bool comes_last = signature.starts_with("resync/") || LookingFor(signature, {}).compares;
  if (comes_last && std::ranges::none_of(outcomes, [](const Outcome& each) { return each.symptoms.empty(); }))
    return "another oracle objects: " + outcomes[0].symptoms[0].signature + ": " + outcomes[0].symptoms[0].sentence;
  const bool compares_ends = signature.starts_with("recovers/");
  if (compares_ends && std::ranges::all_of(outcomes, [](const Outcome& each) { return each.facts.is_unfinished; }))
    return "a controller has not finished its work";
  return "";
}

}  // namespace

Result<std::optional<Reproducer>> Reproduce(Rounds& rounds, const Trial& trial, const std::string& signature,
                                            std::optional<Duration> patience) {
  const Result<Reproduction> played = PlayCopies(rounds, trial, signature, patience);
  if (!played.ok()) return played.status();
  return played->finding;
}

Result<std::optional<Reproducer>> Confirm(Rounds& rounds, const Suspect& suspect) {
  const std::string& signature = suspect.symptom.signature;
  Trial plain = suspect.trial.WithoutFault();
  plain.conditions.resyncs = signature.starts_with("resync/") || signature.starts_with("converges/endless");
  const bool is_simpler =
      !suspect.trial.conditions.fault.empty() || (suspect.trial.conditions.resyncs && !plain.conditions.resyncs);
  if (is_simpler && !LookingFor(signature, {}).compares) {
    const auto found = Reproduce(rounds, plain, signature, PatienceFor(plain, suspect.symptom));
    if (found.ok() ? found->has_value() : found.status().code() != Code::kFailedPrecondition) return found;
  }
  return Reproduce(rounds, suspect.trial, signature, PatienceFor(suspect.trial, suspect.symptom));
}

Result<Replay> ReplayFinding(Rounds& rounds, const Reproducer& finding, std::optional<Duration> patience) {
  const Result<Reproduction> played =
      PlayCopies(rounds, finding.trial, finding.symptom.signature, patience, /*is_replay=*/true);
  if (!played.ok()) return played.status();
  if (played->finding) return Replay{played->finding, "", played->finding->timeline};
  if (const std::string& kind = played->outcomes.front().unserved_kind; !kind.empty()) {
    return Status(Code::kFailedPrecondition, "the cluster does not serve the kind " + kind);
  }
  for (const Symptom& other : played->outcomes.front().symptoms) {
    if (IsSimilar(other, finding.symptom.signature))
      return Status(Code::kFailedPrecondition, "it shows " + other.signature + " instead: " + other.sentence);
  }
  const bool is_about_work = IsAboutWork(finding.symptom.signature);
  const auto acts_alone = [is_about_work](const Step& step) {
    return step.verb == Verb::kCreate || step.verb == Verb::kRequest || (step.verb > Verb::kRequest && !is_about_work);
  };
  if (std::ranges::none_of(finding.trial.steps, acts_alone))
    return Status(Code::kFailedPrecondition, "no step creates an object");
  Replay replay{.timeline = played->outcomes.front().seen.Timeline()};
  std::ranges::copy_if(played->outcomes.front().hidden, std::back_inserter(replay.hidden),
                       [&finding](const Symptom& each) { return IsSimilar(each, finding.symptom.signature); });
  replay.others = played->outcomes.front().symptoms;
  const auto unless_in_doubt = [&]() -> Result<Replay> {
    const std::string doubt = ReasonForDoubt(played->outcomes, finding.symptom.signature);
    if (!doubt.empty()) return Status(Code::kFailedPrecondition, "its rule was not judged: " + doubt);
    return replay;
  };
  const auto is_refused = [&](const Outcome& each) { return FirstRefusedCreation(finding.trial, each) != nullptr; };
  if (!std::ranges::all_of(played->outcomes, is_refused)) {
    const auto is_futile = [](const Outcome& each) { return !each.futility.empty(); };
    if (is_about_work && std::ranges::all_of(played->outcomes, is_futile))
      return Status(Code::kFailedPrecondition, played->outcomes.front().futility);
    replay.refusal = FirstRefusedChange(finding.trial, played->outcomes.front());
    return unless_in_doubt();
  }
  const Reply* refused = FirstRefusedCreation(finding.trial, played->outcomes.back());
  replay.refusal = Described(*refused);
  const bool is_forbidden =
      refused->status == 403 && std::ranges::none_of(played->outcomes.back().facts.replies,
                                                     [](const auto& each) { return each.second.status == 201; });
  if ((refused->status == 400 || refused->status == 404 || is_forbidden) &&
      !IsAboutResponses(finding.symptom.signature)) {
    return Status(Code::kFailedPrecondition, replay.refusal);
  }
  return unless_in_doubt();
}

std::optional<Duration> PatienceFor(const Trial& trial, const Symptom& symptom) {
  return symptom.step && *symptom.step < trial.steps.size() ? std::optional(kShrinkingPatience) : std::nullopt;
}

Trial Trimmed(Trial trial, const Symptom& symptom) {
  if (!symptom.step || *symptom.step >= trial.steps.size()) return trial;
  const Step last = trial.steps[*symptom.step];
  trial.steps.resize(*symptom.step);
  std::erase_if(trial.steps, std::mem_fn(&Step::IsDryRun));
  trial.steps.push_back(last);
  return trial;
}

Status DropChanceDifferences(Rounds& rounds, std::vector<Suspect>& suspects) {
  const auto differs = [](const Suspect& suspect) { return LookingFor(suspect.symptom.signature, {}).compares; };
  std::set<std::string> signatures;
  std::vector<Trial> copies;
  std::erase_if(suspects, [&](const Suspect& suspect) {
    if (!differs(suspect)) return false;
    if (signatures.size() == kMostScreened || !signatures.insert(suspect.symptom.signature).second) return true;
    copies.insert(copies.end(), kCopies, suspect.trial);
    return false;
  });
  if (copies.empty()) return Status::Ok();
  const auto result = rounds.Play(copies, {kShrinkingPatience, [](const auto&) { return false; }, true});
  if (!result.ok() || result->crashed) return result.status();
  size_t next = 0;
  std::erase_if(suspects, [&](const Suspect& suspect) {
    return differs(suspect) && !FindSymptom(result->outcomes[kCopies * next++].symptoms, suspect.symptom.signature);
  });
  return Status::Ok();
}

Result<Trial> FindCrashingTrial(Rounds& rounds, std::vector<Trial> trials, const std::string& signature) {
  while (trials.size() > 1) {
    const auto middle = trials.begin() + static_cast<ptrdiff_t>(trials.size() / 2);
    const auto result =
        rounds.Play({trials.begin(), middle},
                    {.patience = kShrinkingPatience, .is_wanted = [](const auto&) { return false; }, .is_hasty = true});
    if (!result.ok()) return result.status();
    const bool is_in_first_half = FindSymptom(result->outcomes[0].symptoms, signature) != nullptr;
    trials.erase(is_in_first_half ? middle : trials.begin(), is_in_first_half ? trials.end() : middle);
  }
  return trials.front();
}

Result<std::optional<Reproducer>> Shrink(Rounds& rounds, const Reproducer& finding) {
  if (IsDifference(finding.symptom)) {
    // In one cluster, the same component may win a race in all copies of a trial.
    rounds.Renew();
    const auto again =
        Reproduce(rounds, finding.trial, finding.symptom.signature, PatienceFor(finding.trial, finding.symptom));
    if (!again.ok() && again.status().code() != Code::kFailedPrecondition) return again.status();
    if (!again.ok() || !*again || (*again)->symptom.values != finding.symptom.values)
      return std::optional<Reproducer>();
  }
  const Result<Trial> shrunk = Shrinker(rounds, finding).Run();
  if (!shrunk.ok()) return shrunk.status();
  // Shrinking was less patient, so its result must be confirmed.
  Trial compact = Compacted(*shrunk);
  // After a short pause, one cluster may only have been slower than the other.
  const bool may_be_late = IsDifference(finding.symptom);
  if (may_be_late) compact.conditions.pause = std::max(compact.conditions.pause, kPauseForResyncs);
  // While the variants were played side by side, a step that was left out still took time.
  for (const Duration pause : std::set{compact.conditions.pause, std::max(compact.conditions.pause, kComparingPause)}) {
    compact.conditions.pause = pause;
    const auto again =
        Reproduce(rounds, compact, finding.symptom.signature, PatienceFor(finding.trial, finding.symptom));
    if (!again.ok() && again.status().code() != Code::kFailedPrecondition) return again.status();
    if (again.ok() && *again) return again;
  }
  return may_be_late ? std::nullopt : std::optional(finding);
}

}  // namespace kp::hunt
