// General use of a store while it is being broken: nothing here knows of any particular bug. What is used and what is
// broken is drawn from the seed of the round.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/search/ledger.h"
#include "chaos/hunt/store/session.h"
#include "chaos/hunt/store/watch_judge.h"
#include "reference/base/random.h"

namespace kp::chaos {

struct RoundEnd {
  std::vector<Anomaly> anomalies;
  search::End otherwise = search::End::kPassed;  // if there is no anomaly
  std::string note = {};
};

struct Workload {
  const char* name;
  const char* help;
  int members;
  std::vector<std::string> flags;  // of each member
  RoundEnd (*run)(Session& session, Random random, Duration time);
};

const std::vector<Workload>& Workloads();

}  // namespace kp::chaos
