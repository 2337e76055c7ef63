#include "chaos/experiments/runner/faults/order_progress.h"

#include <algorithm>

#include "chaos/experiments/runner/faults/rounded_text.h"
#include "reference/base/strings.h"

namespace kp::chaos {

OrderProgress::OrderProgress(const Order& order, Time sent) : order_(order.name), sent_(sent) {
  for (const auto& [node, fault] : order.faults) nodes_[node].lasts = fault.lasts;
}

void OrderProgress::OnReport(const std::string& node, const AgentReport& report, Time now) {
  const auto own = report.faults.find(order_);
  if (own == report.faults.end() || !nodes_.contains(node)) return;
  Node& known = nodes_.at(node);
  known.origin = std::min(known.origin, now - report.clock);
  known.report = own->second;
}

std::vector<std::string> OrderProgress::NodesBefore(FaultState state) const {
  std::vector<std::string> names;
  for (const auto& [name, node] : nodes_) {
    if (!node.report || node.report->state < state) names.push_back(name);
  }
  return names;
}

bool OrderProgress::MayHaveHappened() const {
  return std::ranges::any_of(nodes_, [](const auto& node) {
    const std::optional<FaultReport>& report = node.second.report;
    return report && (report->state != FaultState::kFailed || report->ended);
  });
}

std::optional<FaultProgress::Interval> OrderProgress::measured() const {
  std::optional<FaultProgress::Interval> interval;
  for (const auto& [name, node] : nodes_) {
    if (!node.report || !node.report->began) continue;
    if (!interval) interval = {sent_, sent_};
    interval->from = std::max(interval->from, node.origin + *node.report->began);
    if (interval->to && node.report->ended) {
      interval->to = std::max(*interval->to, node.origin + *node.report->ended);
    } else {
      interval->to.reset();
    }
  }
  return interval;
}

std::string OrderProgress::effect() const {
  std::vector<std::string> effects;
  for (const auto& [name, node] : nodes_) {
    if (!node.report) continue;
    const std::string& text = node.report->state == FaultState::kFailed ? node.report->effect : node.report->text;
    if (!text.empty()) effects.push_back(name + " " + text);
  }
  return Join(effects, ", ");
}

std::string OrderProgress::problem() const {
  for (const auto& [name, node] : nodes_) {
    if (std::string problem = ProblemOn(name, node); !problem.empty()) return problem;
  }
  return "";
}

std::string OrderProgress::ProblemOn(const std::string& name, const Node& node) const {
  constexpr Duration kTolerance = 1s;
  if (!node.report || !node.report->is_over()) return "";
  const FaultReport& report = *node.report;
  const bool has_failed = report.state == FaultState::kFailed;
  if (!report.began || !report.ended) return has_failed ? name + ": " + report.text : "";
  const Duration lasted = *report.ended - *report.began;
  const bool is_early = lasted + kTolerance < node.lasts && node.origin + *report.ended + kTolerance < withdrawn_;
  if (!has_failed && !is_early) return "";
  return "ended after " + RoundedText(lasted) + ": on " + name + ", " +
         (has_failed ? report.text : "the agent saw no renewal of the fault request");
}

}  // namespace kp::chaos
