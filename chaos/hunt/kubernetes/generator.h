// Draws trials: the objects of a scenario with a few edits, and random steps. It keeps the trials that have reached new
// states, and varies them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/checkpoint.h"
#include "chaos/hunt/kubernetes/scenario.h"

namespace kp::hunt {

class Generator {
 public:
  Generator(uint64_t seed, std::vector<std::string> scenarios)
      : random_(seed), sample_(seed), focus_(std::move(scenarios)) {}

  // What is drawn next depends only on this seed.
  void Reseed(uint64_t seed);

  // The trials share their conditions.
  std::vector<Trial> DrawRound(Arena& arena, size_t count, bool with_faults);
  // The trials have no fault, and their outcomes can be compared. Returns none if no scenario has such trials.
  std::vector<Trial> DrawFeatureRound(size_t count);
  // Each trial creates the objects of one scenario, and then waits for the upgrade of the control plane.
  std::vector<Trial> UpgradeRound() const;
  void Learn(const Trial& trial, const Observation& seen);
  // Never makes the edits of this trial again, because they crash a component. If it only creates one object without
  // edits, that object is avoided.
  void Avoid(const Trial& trial);
  // Returns the trial without the edits that are avoided.
  Trial Harmless(Trial trial) const;
  size_t states() const { return states_.size(); }
  void Save(Checkpoint& checkpoint) const;
  void Load(const Checkpoint& checkpoint);

 private:
  // Finds the valid edits of an object. The first call asks the API server.
  void LoadEdits(Arena& arena, const api::Value& manifest);
  Trial DrawTrial(Arena& arena);
  Trial DrawFromSamples(Arena& arena);
  Trial Vary(Trial trial);
  Conditions DrawConditions(const std::vector<Trial>& trials);
  // `undo` collects the steps that take earlier changes back.
  Step DrawStep(const Trial& trial, std::vector<Step>& undo);
  Step DrawPatch(const Trial& trial, std::vector<Step>& undo);
  Step DrawDeletion(size_t target);
  std::optional<Edit> DrawEdit(const api::Value& manifest);
  // These are in generator_features.cc.
  Trial DrawFeatureTrial(const Scenario& scenario);
  std::vector<Step> DrawActions(const Scenario& scenario, const Trial& trial, std::vector<Step>& undo);
  Step DrawAction(const Scenario& scenario, const Trial& trial, std::vector<Step>& undo);
  // Completes the step with a feature of `subject`, which is a manifest or the name of a kind.
  Step DrawToggle(const Scenario& scenario, Step step, const api::Value& subject, std::vector<Step>& undo);
  Step DrawProbe(const Scenario& scenario, const Trial& trial);
  std::optional<Edit> DrawFeature(const Scenario& scenario, const api::Value& manifest);
  // Returns each number below `size` once before it repeats any, so that a short hunt misses no choice.
  size_t Deal(const std::string& deck, size_t size);
  template <typename T>
  const T& Pick(const std::vector<T>& choices) {
    return choices[random_.Below(choices.size())];
  }

  Random random_;
  uint64_t sample_;  // the seed that chooses among the far edits
  std::vector<std::string> focus_;
  std::map<std::string, Edits> edits_;  // by the manifest's JSON
  std::set<std::string> avoided_;       // the JSON of patches
  std::set<std::string> states_;
  std::vector<Trial> corpus_;
  std::map<std::pair<std::string, size_t>, std::vector<size_t>> decks_;
};

}  // namespace kp::hunt
