// Files of Chaos Mesh and Litmus as experiments.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::chaos::interop {

struct Translation {
  api::Value experiment;                 // for Experiment::FromValue
  std::vector<std::string> differences;  // "PodChaos a: spec.duration: has no effect: ..."
  std::string schedule;                  // of a Schedule, in the syntax of cron
};

// Label selectors for a ChaosEngine that names no target, as those of the ChaosHub. "": none is given.
struct GivenTargets {
  std::string pods;  // "app=web", or with a namespace "shop:app=web"
  std::string nodes;

  bool empty() const { return pods.empty() && nodes.empty(); }
};

// Nothing if the text has no object of these tools. All of them begin at the same time. An Experiment in the text gets
// their faults, and other objects become its `objects`. kInvalidArgument has a line for each field that is refused.
Result<std::optional<Translation>> Translate(std::string_view text, const GivenTargets& given = {});

}  // namespace kp::chaos::interop
