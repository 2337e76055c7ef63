// The control experiment for a test that did not pass on a user's cluster. The same test runs on the sound reference in
// the simulator, with and without an imitation of the cluster's surroundings.
#pragma once

#include <string>
#include <vector>

#include "conformance/engine/backend_host.h"
#include "conformance/guest/surroundings.h"

namespace kp::conformance {

// The way in which one run of a test has ended.
struct Ending {
  reports::TestResult result;
  TestEnd end = {};  // unless the test has passed
  std::vector<Creation> creations = {};
};

enum class ControlOutcome : unsigned char {
  kReproduced,  // the reference ends at the same assertion, but only in these surroundings
  kRefuted,     // the reference gets past that assertion in these surroundings
  kUnknown,     // neither, for example because the test needs real containers
};

struct Control {
  ControlOutcome outcome = ControlOutcome::kUnknown;
  bool needs_race = false;               // it was reproduced only with the writes of another controller
  std::vector<Creation> creations = {};  // as the reference has stored them
};

// Call it only in a worker whose test has ended, because it turns off the process's mutant.
// `release` is the minor version of the user's cluster.
Control RunControl(const Job& job, const Entry& entry, int64_t release, const Surroundings& surroundings,
                   const Ending& observed);

// Returns whether `control` has failed in the same step, at each assertion at which `observed` has failed. Where both
// expected the same value, they must also have seen the same one.
bool EndsAlike(const Ending& observed, const Ending& control);

}  // namespace kp::conformance
