#include "chaos/hunt/kubernetes/derived/derived_trials.h"

#include <algorithm>

#include "chaos/hunt/kubernetes/comparison.h"
#include "chaos/hunt/kubernetes/derived/trial_builder.h"
#include "chaos/hunt/kubernetes/scenario.h"

namespace kp::hunt {
namespace {

constexpr size_t kMostKept = 500;

template <typename T>
const T& Pick(const std::vector<T>& choices, Random& random) {
  return choices[random.Below(choices.size())];
}

Conditions ConditionsOf(const Choice& choice, const std::vector<std::string>& kinds, Random& random) {
  const std::string& schedule = choice.at("schedule");
  Conditions conditions{.pause = schedule == "at once" ? 0ms : schedule == "quick" ? 150ms : kComparingPause};
  if (choice.at("fault") == "none") return conditions;
  conditions.fault = choice.at("fault");
  // The outcome is compared with that without the upgrade, so no step follows it.
  if (conditions.fault == "upgrade")
    return {"upgrade", "control-plane", "", kDerivedSteps - 1, kDerivedSteps - 1, kComparingPause};
  // An empty resource stands for all.
  std::vector<std::string> watched;
  for (const std::string& kind : kinds) {
    if (IsWatched(kind)) watched.push_back(ResourceOfKind(kind));
  }
  conditions.resource = Pick<std::string>({"pods", "pods", "", "", Pick(watched, random)}, random);
  // A component that cannot renew its Lease would exit.
  if (conditions.resource.empty() && (conditions.fault == "conflict" || conditions.fault == "lost-answer"))
    conditions.resource = "pods";
  const bool concerns_pods = conditions.resource == "pods" || conditions.resource.empty();
  conditions.component = conditions.Restarts()                 ? "control-plane"
                         : concerns_pods && random.Chance(0.2) ? "scheduler"
                                                               : "controller-manager";
  conditions.from = random.Below(kDerivedSteps / 2);
  conditions.until = std::min(conditions.from + 2 + random.Below(kDerivedSteps / 2), kDerivedSteps - 1);
  if (conditions.Restarts()) conditions.from = conditions.until;
  if (conditions.Restarts()) conditions.resource = "";
  return conditions;
}

// Whether the trial has objects of the resource, or makes them.
bool Involves(const Vocabulary& vocabulary, const Trial& trial, const std::string& resource) {
  return resource.empty() || std::ranges::any_of(trial.objects, [&](const Subject& subject) {
           const std::string kind = subject.manifest["kind"].str();
           if (!vocabulary.contains(kind)) return false;
           return ResourceOfKind(kind) == resource || (resource == "pods" && vocabulary.at(kind).makes_pods);
         });
}

}  // namespace

Dimensions DerivedTrials::OfRounds() const {
  if (options_.with_upgrade) return {{"schedule", {"quiet"}}, {"fault", {"upgrade"}}};
  if (options_.is_compared) return {{"schedule", {"quiet"}}, {"fault", {"none"}}};
  const std::vector<std::string> faults = {"none",        "none",          "stale-reads", "stale-reads",
                                           "stale-reads", "missed-events", "conflict",    "crash",
                                           "restart",     "lost-answer",   "failover"};
  return {{"schedule", {"at once", "quick", "quiet"}},
          {"fault", options_.with_faults ? faults : std::vector<std::string>{"none"}}};
}

Dimensions DerivedTrials::OfTrials(bool with_extensions) const {
  // A kind with many features has more to show.
  constexpr size_t kFeaturesPerTurn = 25;
  std::vector<std::string> kinds;
  for (const auto& [kind, words] : vocabulary_) {
    // No controller acts on a PodTemplate, and a custom resource comes with its CRD.
    size_t turns = kind == "PodTemplate" ? 1 : 1 + words.features.size() / kFeaturesPerTurn;
    if (IsExtension(kind)) turns = !with_extensions || kind == kCustomKind ? 0 : kind == kDefinitionKind ? 40 : 10;
    kinds.insert(kinds.end(), turns, kind);
  }
  return {{"objects", kinds}, {"history", Histories()}, {"environment", Environments()}};
}

// A fault of one resource tells little about a trial without it, so such a trial is drawn again a few times.
Trial DerivedTrials::DrawTrial(const Dimensions& dimensions, const Choice& round, const std::string& resource,
                               Random& random) {
  constexpr int kMostDraws = 5;
  for (int draw = 1;; ++draw) {
    const bool varies = !kept_.empty() && random.Chance(0.2);
    const Choice choice = varies ? Choice() : pairs_.Draw(dimensions, round, random);
    Trial trial =
        varies ? VaryTrial(vocabulary_, Pick(kept_, random), random) : BuildTrial(vocabulary_, choice, random);
    if (draw < kMostDraws && !Involves(vocabulary_, trial, resource)) continue;
    pairs_.Use(choice);
    return trial;
  }
}

std::vector<Trial> DerivedTrials::DrawRound(size_t count, Random& random) {
  Choice round = pairs_.Draw(OfRounds(), {}, random);
  pairs_.Use(round);
  const Dimensions dimensions = OfTrials(/*with_extensions=*/random.Chance(0.25));
  Conditions conditions = ConditionsOf(round, dimensions.at("objects"), random);
  std::vector<Trial> trials;
  while (trials.size() < count) trials.push_back(DrawTrial(dimensions, round, conditions.resource, random));
  const bool is_compared = options_.is_compared || options_.with_upgrade;
  // The round waits for the better part of a minute until the controller manager notices a silent node.
  const bool can_notice = conditions.fault.empty() || conditions.Crashes() || !conditions.resource.empty();
  const bool loses_nodes = !is_compared && can_notice && random.Chance(0.1);
  if (loses_nodes && !conditions.fault.empty()) conditions.from = conditions.until = kDerivedSteps - 1;
  conditions.resyncs = !is_compared && !loses_nodes && !conditions.NeedsSpare();
  for (Trial& trial : trials) {
    trial.conditions = conditions;
    if (loses_nodes) trial.steps.back() = {Verb::kSilenceNode};
  }
  return trials;
}

void DerivedTrials::Keep(const Trial& trial) {
  const auto is_special = [](const Subject& subject) {
    return IsExtension(subject.manifest["kind"].AsString()) || subject.manifest["kind"] == api::Value("Namespace");
  };
  if (trial.Has(Verb::kSilenceNode) || std::ranges::any_of(trial.objects, is_special)) return;
  if (kept_.size() == kMostKept) kept_.erase(kept_.begin());
  kept_.push_back(trial);
}

}  // namespace kp::hunt
