#include "chaos/hunt/kubernetes/smaller_trials.h"

#include <algorithm>
#include <map>

#include "properties/shrink/minimize.h"

namespace kp::hunt {
namespace {

constexpr int kMostVariants = 30;

// Returns the parts of each object, and finally the steps that name no object.
std::vector<std::vector<Part>> PartsByObject(const Trial& trial) {
  std::vector<std::vector<Part>> groups(trial.objects.size() + 1);
  for (size_t index = 0; index < trial.steps.size(); ++index) {
    const Step& step = trial.steps[index];
    if (step.verb != Verb::kWait) (step.NamesObject() ? groups[step.target] : groups.back()).push_back({{}, index});
  }
  for (size_t object = 0; object < trial.objects.size(); ++object) {
    for (size_t edit = 0; edit < trial.objects[object].edits.size(); ++edit) groups[object].push_back({object, edit});
  }
  std::erase_if(groups, std::ranges::empty);
  return groups;
}

std::vector<Part> Joined(const std::vector<std::vector<Part>>& groups) {
  std::vector<Part> parts;
  for (const std::vector<Part>& group : groups) parts.append_range(group);
  return parts;
}

// Afterwards, each scalar field of its spec is an edit.
void TurnFieldsIntoEdits(Subject& subject) {
  const api::Value spec = subject.manifest["spec"];
  for (const api::Member& field : spec.members()) {
    if (field.value.is_object() || field.value.is_array()) continue;
    subject.manifest = subject.manifest.Without({"spec", field.key.text()});
    subject.edits.insert(subject.edits.begin(), api::Value().With({"spec", field.key.text()}, field.value));
  }
}

}  // namespace

std::vector<Part> PartsOf(const Trial& trial) { return Joined(PartsByObject(trial)); }

Trial WithOnly(Trial trial, const std::vector<Part>& parts) {
  const Trial whole = trial;
  std::ranges::fill(trial.steps, Step());
  for (Subject& subject : trial.objects) subject.edits.clear();
  for (const auto& [object, index] : parts) {
    if (object) {
      trial.objects[*object].edits.push_back(whole.objects[*object].edits[index]);
    } else {
      trial.steps[index] = whole.steps[index];
    }
  }
  return trial;
}

Trial Compacted(const Trial& trial) {
  Trial compact = trial;
  compact.objects.clear();
  compact.steps.clear();
  compact.conditions.from = compact.conditions.until = 0;
  std::map<size_t, size_t> places;
  for (size_t i = 0; i < trial.steps.size(); ++i) {
    Step step = trial.steps[i];
    const bool has_fault = !trial.conditions.fault.empty();
    if (has_fault && i == trial.conditions.from) compact.conditions.from = compact.steps.size();
    if (has_fault && i == trial.conditions.until) compact.conditions.until = compact.steps.size();
    if (step.verb == Verb::kWait && trial.conditions.pace == Pace::kQuiet &&
        !(has_fault && i == trial.conditions.until))
      continue;
    if (step.NamesObject()) {
      const auto [place, is_new] = places.emplace(step.target, compact.objects.size());
      if (is_new) compact.objects.push_back(trial.objects[step.target]);
      step.target = place->second;
    }
    compact.steps.push_back(step);
  }
  // A finding needs a step, even if a new namespace shows the symptom.
  if (compact.steps.empty()) compact.steps.push_back({Verb::kWait});
  const auto renumber = [&places](api::Value& value) {
    for (const auto& [before, after] : places) {
      value = Replaced(value, std::string(kUidOf) + std::to_string(before) + "\"",
                       "new-uid-" + std::to_string(after) + "\"");
    }
    value = Replaced(value, "new-uid-", kUidOf);
  };
  for (Subject& subject : compact.objects) {
    renumber(subject.manifest);
    std::ranges::for_each(subject.edits, renumber);
  }
  for (Step& step : compact.steps) renumber(step.body);
  return compact;
}

Trial ShrinkInTurn(Trial trial, const std::function<bool(const Trial&)>& crashes) {
  std::ranges::for_each(trial.objects, TurnFieldsIntoEdits);
  const auto crashes_with = [&](const std::vector<Part>& parts) { return crashes(WithOnly(trial, parts)); };
  const auto objects = shrink::Minimize(
      PartsByObject(trial), [&](const auto& fewer) { return crashes_with(Joined(fewer)); }, kMostVariants);
  return WithOnly(trial, shrink::Minimize(Joined(objects), crashes_with, kMostVariants));
}

}  // namespace kp::hunt
