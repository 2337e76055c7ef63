// What can go wrong between one client and the API, by names. As with the faults of processes
// (fixtures/faults/fault.h), a fault is a value; these happen at moments of the client's own work, not at times.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

enum class ApiFault : unsigned char {
  kCrash,
  kStaleReads,
  kConflict,
  kThrottle,
  kLostAnswer,
  kExpiredWatch,
  kMissedEvents,
  kSlowWatch,
};

struct ApiFaultInfo {
  ApiFault fault;
  std::string_view name;
  std::string_view summary;  // "after its write, ..."
  bool at_write;             // else it lasts for a whole step
};

const std::vector<ApiFaultInfo>& ApiFaults();
const ApiFaultInfo& InfoOf(ApiFault fault);

struct TimedApiFault {
  ApiFault fault = ApiFault::kCrash;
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
