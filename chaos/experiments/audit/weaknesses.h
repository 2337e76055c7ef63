// The settings of a workload that can explain an outage.
#pragma once

#include <set>
#include <string_view>

#include "chaos/experiments/audit/subject.h"

namespace kp::chaos::audit {

enum class Weakness : unsigned char {
  kOneReplica,
  kNoReadinessProbe,
  kNoPreStop,
  kNoDisruptionBudget,
  kBlockingBudget,
  kOneNode,
  kRolloutStopsAllPods,
  // These show only under a fault, and not in the manifest.
  kProbeNeedsDependency,
  kWaitsForDependency,
  kNeedsDns,
};

struct WeaknessText {
  std::string_view id;  // part of the JSON output
  std::string_view advice;
};

WeaknessText Describe(Weakness weakness);
std::set<Weakness> WeaknessesOf(const Subject& subject);

}  // namespace kp::chaos::audit
