// The containers that a cluster's admission injects into every pod, and how a pod looks without them.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::conformance {

struct Sidecars {
  std::set<std::string> names;     // with init containers and native sidecars
  std::set<std::string> ordinary;  // those in spec.containers, which keep a pod from ending
  bool have_requests = false;
  api::Value offsets;  // for each list of the spec, the number of injected items before the test's own
};

// `made` is the API server's response to the creation of `sent`.
Sidecars SidecarsIn(const api::Value& sent, const api::Value& made);

// Those of the cluster under test; there are none unless it is a user's.
const Sidecars& InjectedSidecars();

// The pod's phase. A pod that only an injected container keeps running has the phase that it would have without it.
std::string_view OwnPhase(const api::Value& pod, const Sidecars& sidecars = InjectedSidecars());

// Validation runs after injection, so "spec.containers[0].name" of a test's pod may be reported with another index.
std::string FieldAfterInjection(std::string_view field, const Sidecars& sidecars = InjectedSidecars());

}  // namespace kp::conformance
