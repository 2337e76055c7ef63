// The progress of one order, according to the reports of its agents.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chaos/agent/orders.h"
#include "chaos/faults/active_fault.h"

namespace kp::chaos {

class OrderProgress {
 public:
  OrderProgress() = default;
  OrderProgress(const Order& order, Time sent);

  void OnReport(const std::string& node, const AgentReport& report, Time now);
  void OnWithdrawn(Time now) { withdrawn_ = now; }

  // Returns the nodes that have not yet reported this state or a later one.
  std::vector<std::string> NodesBefore(FaultState state) const;
  // False if every agent that has received the order has refused it.
  bool MayHaveHappened() const;

  // As in FaultProgress and FaultEffect. The interval runs from the last node's beginning to the last node's end.
  std::optional<FaultProgress::Interval> measured() const;
  std::string effect() const;
  std::string problem() const;

 private:
  struct Node {
    Duration lasts{};
    std::optional<FaultReport> report = {};
    // The runner's time at which the node's clock was zero. A report can be late but never early, so the earliest
    // estimate is the best one.
    Time origin = Time::max();
  };

  std::string ProblemOn(const std::string& name, const Node& node) const;

  std::string order_;
  Time sent_;
  Time withdrawn_ = Time::max();
  std::map<std::string, Node> nodes_;
};

}  // namespace kp::chaos
