// The fault of the check peak-traffic: a second traffic pod, which sends the rest of the peak's rate.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "chaos/audit/workloads/plan.h"
#include "chaos/experiments/host/guarded_traffic.h"
#include "chaos/experiments/runner/disruption.h"

namespace kp::chaos::audit {

class TrafficPeak : public Disruption {
 public:
  TrafficPeak(fixtures::Cluster& cluster, const Ground& ground, const AuditPlan& plan, Duration duration,
              const ReadVariable& variable, std::function<bool()> has_seen_enough);

  Status Prepare(const RunParts& run) override;
  void Start() override { began_ = cluster_.env().Now(); }
  bool over() const override;
  size_t steps() const override { return 1; }
  // The audit's probes tolerate any outage.
  void OnBroken(const Breakage&) override {}
  Verdict End() override;

  bool has_sent() const { return has_sent_; }
  // Returns what could not be removed, or "".
  const std::string& left_behind() const { return left_behind_; }

 private:
  fixtures::Cluster& cluster_;
  const std::string name_;
  const Duration duration_;
  const std::optional<double> success_rate_;
  const ReadVariable& variable_;
  const std::function<bool()> has_seen_enough_;
  GuardedTraffic traffic_;
  Time began_{};
  bool has_sent_ = false;
  std::string left_behind_;
};

}  // namespace kp::chaos::audit
