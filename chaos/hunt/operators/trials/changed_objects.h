// The custom resources that generated changes apply to, with the objects that they need and leave behind.
#pragma once

#include <vector>

#include "chaos/hunt/operators/trials/trial.h"

namespace kp::chaos::operators {

// The top-level fields, the labels and the annotations of `to` that differ from those of `from`, by their paths.
api::Value ChangedFields(const api::Value& from, const api::Value& to);

class ChangedObjects {
 public:
  ChangedObjects(OperatorCluster& cluster, const RunPlan& plan);

  // As the steps of the plan have applied them, without those that the last one of a sample merely needs.
  const std::vector<api::Value>& all() const { return all_; }
  // Applies them again. The one that was stored as `stored` gets the fields of `wanted`. Returns false if one is
  // rejected.
  bool Create(const api::Value& stored, const api::Value& wanted);
  // Creates the objects of referents.h that this one names.
  void ProvideReferents(const api::Value& object);
  // Deletes those objects that the operator has created and should create again. Returns their keys.
  std::set<std::string> DeleteAmong(const std::set<std::string>& general_keys, const Reference& reference);
  // Deletes the claims, and whatever the operator has created since its start. Returns whether there were any.
  bool DeleteLeftovers(const Observation& at_start);

 private:
  OperatorCluster& cluster_;
  std::vector<api::Value> all_;
};

}  // namespace kp::chaos::operators
