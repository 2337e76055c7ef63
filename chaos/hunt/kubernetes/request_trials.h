// Trials that only an API server takes part in. They reuse the changes of fields of `kubeproof conform compare`.
#pragma once

#include <vector>

#include "chaos/hunt/kubernetes/calls.h"
#include "chaos/hunt/kubernetes/trial.h"
#include "properties/requests/fields/field_changes.h"

namespace kp::hunt {

// Each trial sends one built-in sample many times as a dry run, with other fields changed each time: as a new object,
// as an update, or as an update of its status. One more trial tries the other verbs and the field selectors.
class FieldTrials {
 public:
  FieldTrials(Calls& calls, uint64_t seed);

  // Counting on from `first`, the numbers cover the changes of all samples, and then begin again.
  std::vector<Trial> Take(size_t first, size_t count) const;

 private:
  enum class Phase : unsigned char { kCreate, kUpdate, kStatus, kVerbs };
  struct Batch {
    api::Value sample;
    Phase phase = Phase::kCreate;
    std::vector<requests::FieldChange> changes = {};
    size_t together = 1;  // changes in one request
    size_t rank = 0;      // among the batches of its sample and phase
  };

  void Add(const api::Value& sample, Phase phase, std::vector<requests::FieldChange> changes, Random& random);
  static Trial TrialOf(const Batch& batch);

  std::vector<Batch> batches_;
};

}  // namespace kp::hunt
