// The trials of a generator that combine the optional features of features.yaml.
#include <algorithm>

#include "chaos/hunt/kubernetes/comparison.h"
#include "chaos/hunt/kubernetes/generator.h"
#include "properties/requests/fields/field_changes.h"
#include "properties/requests/request.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {
namespace {

using api::Obj;
using api::Value;

constexpr size_t kActionsPerTrial = 10;  // after the creations
// Few states follow the deletion of the first object, so it is kept for so many actions.
constexpr size_t kActionsBeforeDeletion = 7;
constexpr int64_t kSeveralNodes = 3;

bool IsKind(const Subject& subject, std::string_view kind) { return subject.manifest["kind"].AsString() == kind; }

}  // namespace

size_t Generator::Deal(const std::string& deck, size_t size) {
  std::vector<size_t>& left = decks_[{deck, size}];
  if (left.empty()) {
    for (size_t i = 0; i < size; ++i) left.push_back(i);
    random_.Shuffle(left);
  }
  const size_t card = left.back();
  left.pop_back();
  return card;
}

std::vector<Trial> Generator::DrawFeatureRound(size_t count) {
  const std::vector<std::string> names = WeightedScenarios(focus_);
  const Duration pause = Deal("pause", 2) == 0 ? kPauseForTimers : kComparingPause;
  std::vector<Trial> trials;
  while (trials.size() < count && !names.empty()) {
    const Scenario scenario = ScenarioOf(names[Deal("scenario", names.size())]);
    Trial& trial = trials.emplace_back();
    // A few draws have a timer that would fire during a later step.
    for (int draws = 0; draws < 8 && !IsComparable(trial); ++draws) {
      trial = Harmless(DrawFeatureTrial(scenario));
      trial.conditions = {.fault = "", .pause = pause};
    }
  }
  return trials;
}

Trial Generator::DrawFeatureTrial(const Scenario& scenario) {
  Trial trial = TrialOfScenario(scenario.name);
  if (trial.nodes > 0) {
    if (random_.Chance(0.4)) trial.nodes = kSeveralNodes;
    trial.slow_kubelets = random_.Chance(0.5);
  }
  std::vector<Step> undo;
  std::vector<Step> late;
  for (size_t index = 0; index < trial.objects.size(); ++index) {
    if (index > 0 && !random_.Chance(scenario.other_objects)) continue;
    Subject& subject = trial.objects[index];
    for (int64_t left = index == 0 ? random_.Between(1, 2) : random_.Between(0, 1); left > 0; --left) {
      const std::optional<Edit> feature = DrawFeature(scenario, subject.Edited());
      if (!feature || feature->patch.Has("status")) continue;
      subject.edits.push_back(feature->patch);
      if (!IsKind(subject, "Pod")) undo.push_back({Verb::kPatch, index, feature->inverse});
    }
    (index == 0 || scenario.is_ordered || random_.Chance(0.85) ? trial.steps : late).push_back({Verb::kCreate, index});
  }
  if (!scenario.is_ordered) random_.Shuffle(trial.steps);
  if (trial.nodes > 1 && random_.Chance(0.4)) {
    trial.steps.insert(trial.steps.begin(), DrawToggle(scenario, {Verb::kPatchNode, random_.Below(3)}, "Node", undo));
  }
  const auto created = static_cast<ptrdiff_t>(trial.steps.size());
  for (const Step& step : DrawActions(scenario, trial, undo)) {
    const bool is_first = std::ssize(trial.steps) == created;
    if (trial.slow_kubelets && random_.Chance(is_first ? 0.9 : 0.5)) trial.steps.push_back({Verb::kSyncPods});
    trial.steps.push_back(step);
  }
  for (const Step& step : late) {
    trial.steps.insert(trial.steps.begin() + random_.Between(created, std::ssize(trial.steps) - 1), step);
  }
  for (const Value& manifest : scenario.probed.items()) trial.objects.push_back({manifest});
  for (ptrdiff_t place = std::ssize(trial.steps); place >= created; --place) {
    for (int64_t i = 0; i < scenario.probes; ++i) {
      trial.steps.insert(trial.steps.begin() + place, DrawProbe(scenario, trial));
    }
  }
  return trial;
}

std::optional<Edit> Generator::DrawFeature(const Scenario& scenario, const Value& manifest) {
  std::string kind = manifest["kind"].str();
  const bool is_of_template = manifest["spec"].Has("template") && random_.Chance(0.12);
  if (is_of_template) kind = "Pod";
  const bool is_own = scenario.features.Has(kind) && (FeaturesOf(kind).empty() || random_.Chance(0.8));
  const Value& features = is_own ? scenario.features[kind] : FeaturesOf(kind);
  if (features.empty()) return std::nullopt;
  const Value& feature = features[Deal(is_own ? scenario.name + kind : kind, features.size())];
  return EditOf(is_of_template ? SpecPatch("template", feature) : feature, manifest);
}

Step Generator::DrawToggle(const Scenario& scenario, Step step, const Value& subject, std::vector<Step>& undo) {
  const std::optional<Edit> feature = DrawFeature(scenario, subject.is_string() ? Obj({{"kind", subject}}) : subject);
  if (!feature) return {};
  if (!feature->patch.Has("status")) undo.push_back({step.verb, step.target, feature->inverse});
  step.body = feature->patch;
  return step;
}

std::vector<Step> Generator::DrawActions(const Scenario& scenario, const Trial& trial, std::vector<Step>& undo) {
  std::vector<Step> steps;
  while (steps.size() < kActionsPerTrial) {
    if (!scenario.stories.empty() && random_.Chance(steps.empty() ? 0.8 : 0.4)) {
      std::ranges::copy(scenario.stories[Deal(scenario.name, scenario.stories.size())], std::back_inserter(steps));
      continue;
    }
    const Step step = DrawAction(scenario, trial, undo);
    if (step.verb != Verb::kDelete || step.target != 0 || steps.size() >= kActionsBeforeDeletion) steps.push_back(step);
  }
  return steps;
}

Step Generator::DrawAction(const Scenario& scenario, const Trial& trial, std::vector<Step>& undo) {
  const size_t index = random_.Chance(0.4) ? 0 : random_.Below(trial.objects.size());
  const Subject& subject = trial.objects[index];
  const uint64_t draw = random_.Below(100);
  if (draw < 15 && !undo.empty()) {
    const Step step = undo.back();
    undo.pop_back();
    return step;
  }
  if (trial.nodes == 0 && draw < 25) {
    undo.push_back({Verb::kCreate, index});
    return {Verb::kDelete, index};
  }
  if (trial.nodes == 0 || (draw < 45 && !IsKind(subject, "Pod")))
    return DrawToggle(scenario, {Verb::kPatch, index}, subject.Edited(), undo);
  if (draw >= 90)
    return DrawToggle(scenario, {Verb::kPatchNode, random_.Below(static_cast<uint64_t>(trial.nodes))}, "Node", undo);
  if (draw >= 80) return DrawToggle(scenario, {Verb::kPatchPod, random_.Below(6)}, "RunningPod", undo);
  return DrawStep(trial, undo);
}

Step Generator::DrawProbe(const Scenario& scenario, const Trial& trial) {
  const size_t index = scenario.first_probed + random_.Below(trial.objects.size() - scenario.first_probed);
  const Value object = trial.objects[index].Edited();
  const Value& name = object["metadata"]["name"];
  const auto probe = [&](const char* method, const std::string& path, const Value& body = {}, const char* type = "") {
    return Step{Verb::kProbe, index, requests::ToValue({method, path, {}, type, "", body})};
  };
  const Value& special = ProbesOf(object["kind"].AsString());
  if (!special.empty() && random_.Chance(0.25)) {
    return {Verb::kProbe, index, Replaced(special[random_.Below(special.size())], "hunt-object", name.str())};
  }
  Value changed = object;
  if (const auto feature = random_.Chance(0.8) ? DrawFeature(scenario, object) : std::nullopt) {
    changed = api::ApplyMergePatch(object, feature->patch);
  }
  if (const auto second = random_.Chance(0.3) ? DrawFeature(scenario, object) : std::nullopt) {
    changed = api::ApplyMergePatch(changed, second->patch);
  }
  if (random_.Chance(scenario.spoiled_probes)) changed = Pick(requests::FieldChangesOf(changed, {})).ApplyTo(changed);
  const std::string path = "/" + name.str();
  const uint64_t draw = random_.Below(100);
  if (draw < 40) return probe("POST", "", changed.With({"metadata", "name"}, name.str() + "-probe"));
  if (draw < 70) {
    return probe("PATCH", path + (changed.Has("status") ? "/status" : ""), api::DiffMergePatch(object, changed),
                 kMergePatch);
  }
  if (draw < 78) return probe("PUT", path, changed);
  if (draw < 86) return probe("PATCH", path, changed, "application/apply-patch+yaml");
  if (draw < 96) return probe("DELETE", draw < 93 ? path : "");
  return probe("GET", path);
}

}  // namespace kp::hunt
