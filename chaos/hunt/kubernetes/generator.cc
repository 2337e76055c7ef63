#include "chaos/hunt/kubernetes/generator.h"

#include <algorithm>
#include <utility>

#include "chaos/hunt/kubernetes/comparison.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr size_t kStepsPerTrial = 10;
constexpr size_t kMostEdits = 5;
constexpr size_t kLargestCorpus = 2000;

}  // namespace

void Generator::Reseed(uint64_t seed) {
  // Finding the valid edits takes longer than a round, so neighbouring seeds share them.
  constexpr uint64_t kSeedsPerSample = 64;
  if (std::exchange(sample_, seed / kSeedsPerSample) != seed / kSeedsPerSample) edits_.clear();
  random_ = Random(seed);
  corpus_.clear();
  decks_.clear();
}

std::vector<Trial> Generator::DrawRound(Arena& arena, size_t count, bool with_faults) {
  std::vector<Trial> trials;
  while (trials.size() < count) {
    trials.push_back(!corpus_.empty() && random_.Chance(0.3) ? Vary(Pick(corpus_)) : DrawTrial(arena));
  }
  Conditions conditions = with_faults && random_.Chance(0.5) ? DrawConditions(trials) : Conditions{};
  if (random_.Chance(0.4)) conditions.pause = 1200ms;  // timestamps have whole seconds
  for (Trial& trial : trials) trial.conditions = conditions;
  return trials;
}

Conditions Generator::DrawConditions(const std::vector<Trial>& trials) {
  // The resources that this round's controllers read or write.
  std::vector<std::string> resources = {"pods", "pods"};
  for (const Subject& subject : Pick(trials).objects) {
    const std::string kind = subject.manifest["kind"].str();
    if (kind == "Service") resources.insert(resources.end(), {"endpoints", "endpointslices"});
    if (kind == "Deployment") resources.emplace_back("replicasets");
    resources.push_back(ResourceOfKind(kind));
  }
  Conditions conditions{
      .fault = Pick<std::string>({"stale-reads", "stale-reads", "stale-reads", "stale-reads", "missed-events",
                                  "lost-answer", "conflict", "crash", "failover", "stale-server"})};
  conditions.resource = Pick(resources);
  conditions.component = conditions.resource == "pods" && random_.Chance(0.25) ? "scheduler" : "controller-manager";
  conditions.from = random_.Below(kStepsPerTrial - 2);
  conditions.until = std::min(conditions.from + 1 + random_.Below(5), kStepsPerTrial - 1);
  return conditions;
}

std::vector<Trial> Generator::UpgradeRound() const {
  constexpr size_t kLast = kStepsPerTrial - 1;
  std::vector<Trial> trials;
  for (const std::string& name : PlainScenarios(focus_)) {
    if (name == kSamples) continue;
    Trial& trial = trials.emplace_back(TrialOfScenario(name));
    for (size_t index = 0; index < trial.objects.size(); ++index) trial.steps.push_back({Verb::kCreate, index});
    trial.steps.resize(kStepsPerTrial);
    trial.conditions = {"upgrade", "control-plane", "", kLast, kLast, kComparingPause};
  }
  return trials;
}

void Generator::LoadEdits(Arena& arena, const Value& manifest) {
  const std::string key = api::ToJson(manifest);
  if (edits_.contains(key)) return;
  const std::string ns = arena.OpenNamespace({.node_capacity = 0});
  arena.calls().Finish();
  Random random(sample_ + key.size());
  edits_[key] = ValidEdits(arena.calls(), manifest, ns, random);
  arena.CloseNamespace(ns);
}

Trial Generator::DrawTrial(Arena& arena) {
  const std::string name = Pick(PlainScenarios(focus_));
  if (name == kSamples) return DrawFromSamples(arena);
  Trial trial = TrialOfScenario(name);
  std::vector<Step> undo;
  std::vector<Step> late;
  for (size_t index = 0; index < trial.objects.size(); ++index) {
    Subject& subject = trial.objects[index];
    const Value& manifest = subject.manifest;
    LoadEdits(arena, manifest);
    for (size_t left = random_.Below(index == 0 ? kMostEdits : 2); left > 0; --left) {
      const std::optional<Edit> edit = DrawEdit(manifest);
      if (!edit) continue;
      subject.edits.push_back(edit->patch);
      if (!edit->patch["metadata"].Has("name")) undo.push_back({Verb::kPatch, index, edit->inverse});
    }
    (index == 0 || random_.Chance(0.7) ? trial.steps : late).push_back({Verb::kCreate, index});
  }
  while (trial.steps.size() + late.size() < kStepsPerTrial) trial.steps.push_back(DrawStep(trial, undo));
  for (const Step& step : late) {
    trial.steps.insert(trial.steps.begin() + 1 + static_cast<ptrdiff_t>(random_.Below(trial.steps.size())), step);
  }
  return trial;
}

Trial Generator::DrawFromSamples(Arena& arena) {
  Trial trial;
  while (trial.steps.size() < kStepsPerTrial) {
    const Value manifest = Pick(Samples()).Without("status");
    const std::string key = api::ToJson(manifest);
    if (!edits_.contains(key)) edits_[key] = AllEdits(arena.calls(), manifest);
    const size_t index = trial.objects.size();
    Subject& subject = trial.objects.emplace_back(Subject{manifest});
    const std::optional<Edit> edit = DrawEdit(manifest);
    if (edit && random_.Chance(0.7)) subject.edits.push_back(edit->patch);
    const bool is_namespaced = arena.calls().IsNamespaced(manifest);
    trial.steps.insert(trial.steps.end(),
                       {{Verb::kCreate, index}, {is_namespaced ? Verb::kWriteBack : Verb::kList, index}});
  }
  return trial;
}

Trial Generator::Vary(Trial trial) {
  std::vector<Step> undo;
  for (size_t left = 1 + random_.Below(3); left > 0; --left) {
    Subject& subject = trial.objects[random_.Below(trial.objects.size())];
    const std::optional<Edit> edit = random_.Chance(0.4) ? DrawEdit(subject.manifest) : std::nullopt;
    if (edit && subject.edits.size() < kMostEdits) {
      subject.edits.push_back(edit->patch);
    } else {
      trial.steps[1 + random_.Below(trial.steps.size() - 1)] = DrawStep(trial, undo);
    }
  }
  return Harmless(std::move(trial));
}

Trial Generator::Harmless(Trial trial) const {
  for (const std::string& text : avoided_) {
    const Result<Value> parsed = api::ParseJson(text);
    if (!parsed.ok()) continue;
    const Value& patch = *parsed;
    const auto has_it = [&](const Value& value) {
      return value == patch || (patch.Has("spec") && text.find("null") == std::string::npos &&
                                api::ApplyMergePatch(value, patch) == value);
    };
    for (Subject& subject : trial.objects) {
      std::erase_if(subject.edits, has_it);
      if (has_it(subject.manifest) && patch["spec"].size() == 1 && !patch["spec"].members()[0].value.is_object())
        subject.manifest = subject.manifest.Without({"spec", patch["spec"].members()[0].key.text()});
    }
    for (Step& step : trial.steps) {
      const bool creates_it =
          step.verb == Verb::kCreate && patch.Has("kind") && has_it(trial.objects[step.target].Edited());
      if (creates_it || (step.verb == Verb::kPatch && has_it(step.body)) || has_it(step.body["body"])) step = {};
    }
  }
  return trial;
}

Step Generator::DrawStep(const Trial& trial, std::vector<Step>& undo) {
  const size_t object = random_.Below(trial.objects.size());
  const size_t pod = random_.Below(3);
  const uint64_t draw = random_.Below(100);
  if (draw < 15 && !undo.empty()) {
    const Step step = undo.back();
    undo.pop_back();
    return step;
  }
  if (draw < 40) return DrawPatch(trial, undo);
  if (draw < 60) {
    const std::string state = Pick<std::string>({"Unready", "Unready", "Succeeded", "Succeeded", "Failed"});
    if (state == "Unready") undo.push_back({Verb::kReportPod, pod, "Ready"});
    return {Verb::kReportPod, pod, state};
  }
  if (draw < 72) {
    undo.push_back({Verb::kCreate, object});
    return DrawDeletion(object);
  }
  if (draw < 78) return {Verb::kCreate, object};
  if (draw < 85) return {Verb::kDeletePod, pod, random_.Chance(0.3) ? Obj({{"gracePeriodSeconds", 0}}) : Value()};
  if (draw < 88) return {Verb::kEvictPod, pod};
  if (draw < 92) {
    undo.push_back({Verb::kPatchPod, pod, Value().With({"metadata", "labels", "app"}, "web")});
    return {Verb::kPatchPod, pod, Value().With({"metadata", "labels", "app"}, "other")};
  }
  if (draw < 96) return {Verb::kWriteBack, object};
  const Value taint = Obj({{"key", "example.test/taint"}, {"effect", Pick<std::string>({"NoSchedule", "NoExecute"})}});
  undo.push_back({Verb::kPatchNode, 0, SpecPatch("taints", nullptr)});
  return {Verb::kPatchNode, 0, SpecPatch("taints", Arr({taint}))};
}

Step Generator::DrawPatch(const Trial& trial, std::vector<Step>& undo) {
  const size_t target = random_.Chance(0.5) ? 0 : random_.Below(trial.objects.size());
  const Value& manifest = trial.objects[target].manifest;
  const std::vector<Edit> usual = LifecycleEdits(manifest, random_.Between(0, 4));
  const std::optional<Edit> edit = !usual.empty() && random_.Chance(0.6) ? Pick(usual) : DrawEdit(manifest);
  if (!edit || edit->patch["metadata"].Has("name")) return {};
  undo.push_back({Verb::kPatch, target, edit->inverse});
  return {Verb::kPatch, target, edit->patch};
}

Step Generator::DrawDeletion(size_t target) {
  return {Verb::kDelete, target,
          Obj({{"propagationPolicy", Pick<std::string>({"Background", "Foreground", "Orphan"})}})};
}

std::optional<Edit> Generator::DrawEdit(const Value& manifest) {
  const auto known = edits_.find(api::ToJson(manifest));
  if (known == edits_.end()) return std::nullopt;  // the object of a checkpoint, whose scenario has not come up yet
  const Edits& edits = known->second;
  const auto& fields = edits.far.empty() || random_.Chance(0.8) ? edits.near : edits.far;
  if (fields.empty()) return std::nullopt;
  const Edit& edit = Pick(std::next(fields.begin(), static_cast<ptrdiff_t>(random_.Below(fields.size())))->second);
  return avoided_.contains(api::ToJson(edit.patch)) ? std::nullopt : std::optional(edit);
}

void Generator::Learn(const Trial& trial, const Observation& seen) {
  const size_t before = states_.size();
  states_.merge(seen.States());
  if (states_.size() == before || corpus_.size() >= kLargestCorpus) return;
  if (trial.Has(Verb::kSilenceNode)) return;  // it would hold its round up for a minute
  if (trial.steps.size() > kStepsPerTrial || trial.nodes != 1 || trial.slow_kubelets) return;
  corpus_.push_back(trial);
  corpus_.back().steps.resize(kStepsPerTrial);
}

void Generator::Save(Checkpoint& checkpoint) const {
  checkpoint.avoided = avoided_;
  checkpoint.states = states_;
  checkpoint.corpus = corpus_;
}

void Generator::Load(const Checkpoint& checkpoint) {
  avoided_ = checkpoint.avoided;
  states_ = checkpoint.states;
  corpus_ = checkpoint.corpus;
  for (Trial& trial : corpus_) trial.steps.resize(kStepsPerTrial);
}

void Generator::Avoid(const Trial& trial) {
  for (const Subject& subject : trial.objects) {
    for (const Value& patch : subject.edits) avoided_.insert(api::ToJson(patch));
  }
  for (const Step& step : trial.steps) {
    if (step.verb == Verb::kPatch) avoided_.insert(api::ToJson(step.body));
  }
  if (trial.steps.size() != 1 || trial.objects.size() != 1 || !trial.objects[0].edits.empty()) return;
  avoided_.insert(api::ToJson(trial.objects[0].manifest.Without("metadata")));
}

}  // namespace kp::hunt
