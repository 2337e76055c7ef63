// The removal of repeated details from a run with many seeds, whose files would otherwise be too large to open.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reports/results.h"

namespace kp::reports {

class PassTrimmer {
 public:
  // Only the first pass of a behaviour on a backend keeps its steps. Later ones keep the statements that are new.
  void Trim(TestResult& result) {
    if (result.outcome != Outcome::kPass) return;
    const auto [earlier, is_first] = statements_.try_emplace({result.id, result.backend});
    std::set<std::string>& statements = earlier->second;
    std::erase_if(result.statements, [&](const std::string& id) { return !statements.insert(id).second; });
    if (is_first) return;
    result.steps = {};
    result.timeline = {};
  }

 private:
  std::map<std::pair<std::string, std::string>, std::set<std::string>> statements_;  // by behaviour and backend
};

}  // namespace kp::reports
