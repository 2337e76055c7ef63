// Which faults of which components experiments cover.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct CoverageCell {
  std::string fault;
  std::string component;
  std::vector<std::string> experiments;  // by name; none: nobody tries it
};

// In the order in which they are shown.
const std::vector<std::string_view>& CoveredComponents();

// A cell for each fault and component that it can hit.
std::vector<CoverageCell> CoverageOf(const std::vector<Experiment>& experiments);

// A row for each fault, a column for each component: how many experiments there are, or "-".
std::string CoverageTable(const std::vector<CoverageCell>& cells);
api::Value CoverageValue(const std::vector<CoverageCell>& cells);

}  // namespace kp::chaos
