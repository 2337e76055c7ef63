// Any request to any method that reads or writes: fields drawn at random, enumerations beyond their names, numbers
// below zero. A server may refuse them; it must not end.
#pragma once

#include <optional>

#include "chaos/hunt/store/session.h"
#include "chaos/hunt/store/watch_judge.h"
#include "reference/base/random.h"

namespace kp::chaos {

// Until a server has ended or `time` is over.
std::optional<Anomaly> SendOddRequests(Session& session, Random& random, Duration time);

}  // namespace kp::chaos
