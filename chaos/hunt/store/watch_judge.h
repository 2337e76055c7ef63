// Whether watches kept what the etcd API promises of them, judged by what all watchers and writers together have seen:
// an event that one of them saw happened, so all whom it concerns must have seen it.
#pragma once

#include <string>
#include <vector>

#include "properties/history/operation.h"

namespace kp::chaos {

// Something that no right server does.
struct Anomaly {
  std::string kind;    // "event-lost", "event-after-notice", ...
  std::string what;    // in words
  std::string record;  // a known bug that looks like this; "" when none does
  api::Value core;     // the few facts that show it
};

// Returns at most one anomaly of each kind. The operations are those of RunLoad with so many clients and members, and
// each watch among them covers all keys that are written.
std::vector<Anomaly> JudgeWatches(const std::vector<history::Operation>& operations, int clients, int members);

}  // namespace kp::chaos
