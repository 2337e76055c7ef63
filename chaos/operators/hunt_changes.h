// A search for bugs of an operator with changes of its custom resources, which are generated from their CRDs. Changes
// share a cluster until one of them fails, and that one is then repeated in a new cluster.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/operators/operator_cluster.h"

namespace kp::chaos {

struct ChangeSelection {
  std::vector<std::string> fields;  // empty: all
  std::vector<std::string> skipped_fields;
  std::string change;  // the text of the only one to try; "": all
};

struct ChangeHunt {
  HuntedOperator hunted;
  Duration time = 120s;
  uint64_t seed = 1;
  ChangeSelection selection;
};

struct ChangeResult {
  std::string change;  // "Note hello spec.size: 0"; "" if the operator fails without any
  std::vector<std::string> problems;
  bool is_finding = true;  // otherwise the change has no verdict
};

struct ChangeReport {
  int findings = 0;
  int applied = 0;
  int reactions = 0;         // applied changes after which the operator wrote
  int passed_reactions = 0;  // those of them that passed
  int undecided = 0;
  int invalid = 0;
  int untried = 0;  // because the time ended, or the field has a finding
};

// `report` gets each result that is not a pass at once. Returns kOutOfRange if the selection matches no change.
Result<ChangeReport> HuntChanges(const ChangeHunt& hunt, const std::function<void(const ChangeResult&)>& report);

}  // namespace kp::chaos
