// An operator in a cluster of its own, whose custom resources are changed, changed back and created with the change.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/hunt/operators/search/boundary_changes.h"
#include "chaos/hunt/operators/trials/trial.h"

namespace kp::chaos::operators {

struct ObjectChange {
  api::Value object;  // the custom resource as it is stored
  std::string name;   // "Note hello"
  BoundaryChange change;

  std::string text() const { return name + " " + change.text; }
};

struct ChangeExperiment {
  std::vector<const ObjectChange*> changes;  // of one object, which are made together
  bool with_creation = false;                // a new object with the change is compared with the changed one
  bool deletes_added = false;  // the objects that it adds to the new one are deleted, and have to come back
};

struct ChangePlan {
  RunPlan base;  // with a reference; its steps create the objects
  std::vector<ChangeExperiment> experiments;
  // A careful run waits for the operator as long as the patience allows, instead of moments.
  bool is_careful = false;
  std::function<bool()> goes_on;  // asked before each experiment but the first
};

// The record has an outcome for each change. It ends early if the operator crashes or the objects cannot be restored.
ChangeRecord RunChanges(const ChangePlan& plan);

}  // namespace kp::chaos::operators
