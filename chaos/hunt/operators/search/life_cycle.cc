#include "chaos/hunt/operators/search/life_cycle.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/readiness.h"

namespace kp::chaos::operators {
namespace {

constexpr char kCreation[] = "creation";
constexpr char kScaling[] = "scaling";
constexpr char kUpdate[] = "an update";
constexpr char kDeletion[] = "deletion";

std::string ObstacleOfCreation(const Baseline& baseline) {
  if (!baseline.unmet.empty()) return baseline.unmet;
  if (!baseline.reference) return baseline.obstacle;
  if (baseline.reference->run().is_cut_off) return "the operator is cut off from its pods; see --stand-in";
  for (const auto& [key, why] : baseline.reference->run().steps[1].end.unready) {
    // A claim may wait for its first consumer.
    if (ResourceOfKey(key) != kClaims && why != kOutdated) return key + " " + why;
  }
  return "";
}

std::string ObstacleOfChange(const Baseline& baseline) {
  if (baseline.usable_steps() < 2) return baseline.obstacle;
  const Observation& before = baseline.reference->run().steps[1].end;
  const Observation& changed = baseline.reference->run().steps[2].end;
  if (!changed.unmet.empty()) return changed.unmet;
  const auto replaces_pod = [&](const auto& entry) {
    return ResourceOfKey(entry.first) == "pods" && !before.replaced.contains(entry.first);
  };
  const bool has_effect =
      baseline.scenario.purpose == Purpose::kScaling
          ? changed.running.size() > before.running.size()
          : std::ranges::any_of(changed.replaced, replaces_pod) || changed.running != before.running;
  return has_effect ? "" : "the pods stay as they are after " + baseline.scenario.steps[1].text;
}

}  // namespace

void LifeCycle::Note(const std::string& stage, const std::string& obstacle) {
  if (!obstacles_.try_emplace(stage, obstacle).second && obstacle.empty()) obstacles_[stage].clear();
}

void LifeCycle::Add(const Baseline& baseline) {
  const std::string creation = ObstacleOfCreation(baseline);
  Note(kCreation, creation);
  const auto after_creation = [&](const std::string& obstacle) { return creation.empty() ? obstacle : creation; };
  Note(kDeletion, after_creation(baseline.is_complete() ? "" : baseline.obstacle));
  const Purpose purpose = baseline.scenario.purpose;
  if (purpose == Purpose::kScaling || purpose == Purpose::kUpdate)
    Note(purpose == Purpose::kScaling ? kScaling : kUpdate, after_creation(ObstacleOfChange(baseline)));
}

std::vector<std::string> LifeCycle::Reached() const {
  std::vector<std::string> stages = {kCreation, kScaling, kUpdate, kDeletion};
  std::erase_if(stages,
                [&](const std::string& stage) { return !obstacles_.contains(stage) || !obstacles_.at(stage).empty(); });
  return stages;
}

std::vector<std::string> LifeCycle::Missed() const {
  std::vector<std::string> lines;
  for (const std::string stage : {kCreation, kScaling, kUpdate, kDeletion}) {
    const std::string obstacle =
        obstacles_.contains(stage) ? obstacles_.at(stage) : "no scenario that was run changes a field for it";
    if (!obstacle.empty()) lines.push_back(stage + " was not reached: " + obstacle);
    if (stage == kCreation && !obstacle.empty()) break;
  }
  return lines;
}

}  // namespace kp::chaos::operators
