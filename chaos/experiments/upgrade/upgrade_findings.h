// What broke in an upgrade, each thing once.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "chaos/experiments/runner/disruption.h"

namespace kp::chaos {

class UpgradeFindings {
 public:
  // From now on it notes programs that end.
  UpgradeFindings(runtime::Env& env, const RunParts& run);

  void Note(const Breakage& breakage);
  void Note(const std::vector<Breakage>& breakages);

  // In the order in which they were noticed.
  const std::vector<Breakage>& all() const { return all_; }
  const std::set<std::string>& names() const { return names_; }
  // "WHEN: WHAT: WHY (and 2 more)" of the first one. There is one.
  std::string Summary(const std::function<std::string(Time)>& when) const;

 private:
  void LookAtPrograms();

  const RunParts& run_;
  std::vector<Breakage> all_;
  std::set<std::string> names_;
  runtime::Timer next_;
};

}  // namespace kp::chaos
