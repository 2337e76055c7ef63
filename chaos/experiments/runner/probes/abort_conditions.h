// The `abortIf` probes of an experiment. They are its emergency brake, so no fault runs while one cannot be evaluated.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/probes/inquiry.h"

namespace kp::chaos {

class AbortConditions {
 public:
  // `abort` is given the reason, and may be called repeatedly.
  AbortConditions(fixtures::Cluster& cluster, const std::vector<Probe>& probes, const ProbeReach& reach,
                  std::function<void(const std::string& why)> abort);

  // Pumps until each probe has been evaluated once. Returns false if the run was aborted meanwhile.
  Result<bool> Start();
  // Makes Start return at once.
  void GiveUp() { aborted_ = true; }

 private:
  struct Condition {
    std::unique_ptr<Inquiry> inquiry;
    bool was_evaluated = false;
    std::optional<Time> unknown_since = {};  // without the pauses of the runner
  };
  void OnAnswer(Condition& condition);

  fixtures::Cluster& cluster_;
  const std::function<void(const std::string&)> abort_;
  std::vector<Condition> conditions_;
  bool aborted_ = false;
};

}  // namespace kp::chaos
