#include "bindings/cli/conform/run_report.h"

#include <set>
#include <string_view>

namespace kp::cli {

reports::RunRecord Abridged(const reports::RunRecord& run) {
  reports::RunRecord copy = run;
  std::set<std::string_view> failed;
  for (reports::TestResult& result : copy.results) {
    if (result.outcome == reports::Outcome::kFail || result.outcome == reports::Outcome::kInconclusive) {
      failed.insert(result.id);
    } else if (result.outcome == reports::Outcome::kPass) {
      result.steps.clear();
      result.timeline.clear();
      result.statements.clear();
    }
  }
  std::erase_if(copy.behaviours, [&](const reports::BehaviourNote& note) { return !failed.contains(note.id); });
  return copy;
}

}  // namespace kp::cli
