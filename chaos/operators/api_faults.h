// Plans of an operator hunt: faults that happen at moments of the operator's own work, not at times.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "fixtures/faults/fault_table.h"
#include "reference/base/status.h"

namespace kp::chaos {

struct TimedApiFault {
  FaultKind fault = FaultKind::kCrash;
  int step = 1;   // of what is done to the objects
  int write = 0;  // of the client in this step, from 1; 0 for a fault that lasts for the step

  bool operator==(const TimedApiFault&) const = default;
};

// "crash@1.2,slow-watch@3": a crash after the second write in step 1, and slow watches in step 3.
std::string ToText(const std::vector<TimedApiFault>& plan);
Result<std::vector<TimedApiFault>> ParsePlan(std::string_view text);
// "in step 1, after its write number 2, it is killed and started again"
std::string Describe(const TimedApiFault& planned);

}  // namespace kp::chaos
