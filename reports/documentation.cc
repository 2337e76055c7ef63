#include "reports/documentation.h"

#include <tuple>

namespace kp::reports {

std::string Describe(const StatementCounts& counts) {
  const auto count_of = [&](Standing standing) {
    const auto found = counts.find(NameOf(standing));
    return found == counts.end() ? 0 : found->second;
  };
  int64_t total = 0;
  for (const auto& [name, count] : counts) total += count;
  std::string text = std::to_string(count_of(Standing::kHolds)) + " of " + std::to_string(total) + " statements hold";
  for (const auto& [standing, one, many] : {std::tuple(Standing::kFails, "fails", "fail"),
                                            {Standing::kUnproven, "passed an unproven check", "passed unproven checks"},
                                            {Standing::kContradicted, "is known not to hold", "are known not to hold"},
                                            {Standing::kNotApplicable, "does not apply", "do not apply"},
                                            {Standing::kNotRun, "was not checked", "were not checked"},
                                            {Standing::kNoTest, "has no test", "have no test"}}) {
    const int64_t count = count_of(standing);
    if (count > 0) text += "; " + std::to_string(count) + " " + (count == 1 ? one : many);
  }
  return text;
}

}  // namespace kp::reports
