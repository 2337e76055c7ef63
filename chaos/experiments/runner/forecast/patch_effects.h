// The kinds and fields of which it is known what a patch, and then its reversal, does.
#pragma once

#include <string>

#include "chaos/experiments/runner/plan/object_fault_plan.h"

namespace kp::chaos {

// Each effect includes those before it.
enum class PatchEffect : unsigned char {
  kReversible,
  kReplacesPods,
  kScales,          // a StatefulSet may also delete claims
  kChangesProgram,  // other programs or settings then work on the persistent volumes
  kUnknown,
};

// The gravest effect among the fields of a change-object, and a field that has it, such as "spec.replicas".
struct PatchForecast {
  PatchEffect effect = PatchEffect::kReversible;
  std::string field;
};
PatchForecast ForeseePatch(const ObjectFault& fault);

// Whether it is a change-object that is known to end pods.
bool PatchReplacesPods(const ObjectFault& fault);

}  // namespace kp::chaos
