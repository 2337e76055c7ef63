// A run of tests in the simulator that shows what they would ask of a user's cluster. Nothing reaches that cluster.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/engine/backend_host.h"
#include "conformance/engine/recording_cluster.h"

namespace kp::conformance {

struct RehearsalOptions {
  int64_t release = kNewestRelease;  // the simulator plays the nearest release that it can
  std::string level;                 // of Pod Security, in a new namespace; "" for none
  bool slow = false;
  bool disruptive = false;
  Duration limit{};
  bool keeps_writes = false;
  ImageSettings image = {};  // of the run; the simulated nodes run the bundled image in its place
};

// The demands of each behaviour, by its ID. A behaviour is missing if one of its tests crashed, or had not ended within
// the limit or at an interruption.
std::map<std::string, Demands> Rehearse(const std::vector<const Entry*>& entries, const RehearsalOptions& options);

}  // namespace kp::conformance
