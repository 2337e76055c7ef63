// The trials of a generator that combine the optional features of features.yaml.
#include <algorithm>

#include "chaos/kubernetes/comparison.h"
#include "chaos/kubernetes/generator.h"

namespace kp::hunt {
namespace {

constexpr size_t kActionsPerTrial = 8;  // after the creations
constexpr int64_t kSeveralNodes = 3;

}  // namespace

std::vector<Trial> Generator::DrawFeatureRound(size_t count) {
  std::vector<std::string> names = focus_;
  std::erase(names, kSamples);
  const Duration pause = random_.Chance(0.4) ? kPauseForTimers : kComparingPause;
  std::vector<Trial> trials;
  // A few draws have a timer that would fire during a later step.
  for (size_t draws = 0; trials.size() < count && draws < 8 * count && !names.empty(); ++draws) {
    Trial trial = Harmless(DrawFeatureTrial(Pick(names)));
    trial.conditions.pause = pause;
    if (IsComparable(trial)) trials.push_back(std::move(trial));
  }
  return trials;
}

Trial Generator::DrawFeatureTrial(const std::string& scenario) {
  Trial trial = TrialOfScenario(scenario);
  if (trial.nodes == 1 && random_.Chance(0.5)) trial.nodes = kSeveralNodes;
  trial.slow_kubelets = random_.Chance(0.5);
  std::vector<Step> undo;
  std::vector<Step> late;
  for (size_t index = 0; index < trial.objects.size(); ++index) {
    Subject& subject = trial.objects[index];
    for (size_t left = random_.Below(index == 0 ? 4 : 3); left > 0; --left) {
      const std::optional<Edit> feature = DrawFeature(subject.Edited());
      if (!feature) continue;
      subject.edits.push_back(feature->patch);
      if (subject.manifest["kind"].AsString() != "Pod") undo.push_back({Verb::kPatch, index, feature->inverse});
    }
    (index == 0 || random_.Chance(0.8) ? trial.steps : late).push_back({Verb::kCreate, index});
  }
  random_.Shuffle(trial.steps);
  const auto created = static_cast<ptrdiff_t>(trial.steps.size());
  const std::vector<Step> own = StepsOfScenario(scenario);
  for (size_t action = 0; action < kActionsPerTrial; ++action) {
    if (trial.slow_kubelets && random_.Chance(action == 0 ? 0.8 : 0.5)) trial.steps.push_back({Verb::kSyncPods});
    trial.steps.push_back(!own.empty() && random_.Chance(0.35) ? Pick(own) : DrawFeatureStep(trial, undo));
  }
  for (const Step& step : late) {
    trial.steps.insert(trial.steps.begin() + random_.Between(created, std::ssize(trial.steps) - 1), step);
  }
  return trial;
}

std::optional<Edit> Generator::DrawFeature(const api::Value& manifest) {
  std::vector<Edit> features = FeaturesOf(manifest);
  if (features.empty() || random_.Chance(0.25)) features = PodFeaturesOf(manifest);
  return features.empty() ? std::nullopt : std::optional(Pick(features));
}

Step Generator::DrawFeatureStep(const Trial& trial, std::vector<Step>& undo) {
  const uint64_t draw = random_.Below(100);
  if (draw < 55) return DrawStep(trial, undo);
  const size_t object = random_.Chance(0.5) ? 0 : random_.Below(trial.objects.size());
  const api::Value manifest = trial.objects[object].Edited();
  Step step{Verb::kPatch, object};
  std::vector<Edit> changes = LifecycleEdits(manifest, random_.Between(0, 5));
  if (draw >= 90) {
    step = {Verb::kPatchNode, random_.Below(static_cast<uint64_t>(trial.nodes))};
    changes = FeaturesOf(api::Obj({{"kind", "Node"}}));
  } else if (draw >= 84) {
    step = {Verb::kPatchPod, random_.Below(4)};
    changes = FeaturesOf(api::Obj({{"kind", "RunningPod"}}));
  } else if (draw >= 68 || changes.empty()) {
    const std::optional<Edit> feature = DrawFeature(manifest);
    if (!feature) return {};
    changes = {*feature};
  }
  const Edit& change = Pick(changes);
  undo.push_back({step.verb, step.target, change.inverse});
  return {step.verb, step.target, change.patch};
}

}  // namespace kp::hunt
