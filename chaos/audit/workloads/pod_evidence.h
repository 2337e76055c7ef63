// The evidence about a pod in trouble: its state, its warning Events and the last lines of its logs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::chaos::audit {

// `events` may include those of other pods. Log lines that are older than `age` are left out, as is a log that cannot
// be read.
std::vector<std::string> EvidenceOfPod(fixtures::Cluster& cluster, const api::Value& pod,
                                       const std::vector<api::Value>& events, Duration age);

// Returns the last `most` lines that differ in more than their numbers, because an access log would bury the rest.
// The last line that reports an error precedes them, because a stack trace would bury that.
std::vector<std::string> LastDistinctLines(std::string_view log, size_t most);

}  // namespace kp::chaos::audit
