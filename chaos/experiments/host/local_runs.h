// Experiments that run on this machine, so that `kubeproof chaos stop` in another terminal finds them, and how they end
// early in order.
#pragma once

#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

// This process runs an experiment as long as this lives. The first Ctrl-C, SIGTERM or `chaos stop` asks it to end; the
// second one ends it at once.
class LocalRun {
 public:
  explicit LocalRun(const std::string& experiment);
  ~LocalRun();
  LocalRun(const LocalRun&) = delete;
  LocalRun& operator=(const LocalRun&) = delete;

  // "by a signal"; "" while nobody has asked.
  static std::string StoppedBy();

 private:
  std::string file_;
  int lock_ = -1;
};

// Asks this user's runs of the experiment to end, or all if there is no name. What they run.
Result<std::vector<std::string>> StopLocalRuns(const std::vector<std::string>& experiments);

// "jane of laptop"
std::string UserAndMachine();

}  // namespace kp::chaos
