// Simulated worlds that once showed a bug. fixtures/testing/seeds keeps them, and the tests run them again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/engine/conform_plan.h"

namespace kp::conformance {

struct KeptWorld {
  std::string id;
  uint64_t seed = 0;
};

// "ID SEED" a line; what follows a '#' says what the bug was. The error names the line.
Result<std::vector<KeptWorld>> ParseWorlds(std::string_view text);

// Each world with its own seed alone. `entries` has those that were selected; worlds of others are left out.
Plan PlanWorlds(const std::vector<KeptWorld>& worlds, const std::vector<const Entry*>& entries,
                const std::vector<Behaviour>& behaviours, const Hosts& hosts);

}  // namespace kp::conformance
