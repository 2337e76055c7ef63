// Looks for bugs of an operator: first it learns what the operator does without faults, then it has the same done with
// one fault at each moment, and then with several. Each run has a cluster of its own.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/operators/trial.h"

namespace kp::chaos {

struct OperatorHunt {
  HuntedOperator hunted;
  Duration time = 120s;
  uint64_t seed = 1;
  std::vector<FaultKind> only;      // empty: all
  std::vector<TimedApiFault> plan;  // this one alone, instead of a search
};

struct OperatorFinding {
  std::vector<TimedApiFault> plan;  // the fewest faults that it takes; none: it happens without
  int step = 0;
  std::vector<std::string> problems;
};

struct OperatorReport {
  std::vector<OperatorFinding> findings;
  int trials = 0;
  bool complete = false;  // every single fault was tried at every moment
};

// `tell` gets each finding at once.
Result<OperatorReport> HuntOperator(const OperatorHunt& hunt, const std::function<void(const OperatorFinding&)>& tell);

// Every fault at every moment of a run in which the operator wrote so often in each step.
std::vector<TimedApiFault> SingleFaults(const std::vector<int>& writes, const std::vector<FaultKind>& only);

}  // namespace kp::chaos
