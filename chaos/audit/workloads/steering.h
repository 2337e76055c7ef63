// The decisions while a fault lasts: whether it may widen, whether it has shown enough, and whether it must be aborted.
#pragma once

#include <optional>
#include <string>

#include "chaos/audit/workloads/rounds.h"
#include "chaos/experiments/runner/traffic/traffic_log.h"

namespace kp::chaos::audit {

// What is known so far. The facts about pods are those of the pods that the fault has hit.
struct Signs {
  Duration elapsed{};   // since the fault was ordered
  Duration measured{};  // the part of that time for which the results of all requests are known
  Measurement traffic = {};
  Measurement recent = {};  // of the last AbortWindow
  Measurement calm = {};    // of the last seconds, in which each pod has had requests
  bool is_unready = false;
  bool has_failed_probe = false;
  bool became_unready = false;
  bool is_restarting = false;  // or has restarted
  std::optional<Duration> since_restart = {};
  bool is_ready_after_restart = false;
};

// The success rate in percent below which the audit ends; 0 for none. By default, that is a nearly complete outage. A
// single replica has one under most faults, so the default does not apply to it.
double AbortThreshold(const Target& target, const AuditOptions& options);
Duration AbortWindow(const AuditOptions& options);

// What the traffic can tell about single pods.
struct Sight {
  bool shows_harm = true;  // health checks and handshakes do not
  // Each pod gets its share, and nothing hides its failures, as the other workers of a queue or a proxy's retries do.
  bool reaches_each_pod = true;
  bool is_known_optional = false;  // all pods have served without the round's dependency before
  Duration lag{};
};

class Steering {
 public:
  Steering(const Round& round, const Target& target, const AuditOptions& options, Measurement baseline,
           const Sight& sight = {});

  void Update(const Signs& signs);

  // The number of further stages that may begin. For start-without-dependency, the second stage is the kill.
  size_t widenings() const { return widenings_; }
  // The caller then ends a fault that lasts.
  bool has_seen_enough() const { return has_seen_enough_; }
  // The fault had widened before the objective was missed, so it did not get its whole duration.
  bool has_retreated() const { return has_retreated_; }
  const std::string& aborted() const { return aborted_; }  // the reason
  // The first pod has served under the fault until it was killed or became unready, if nothing has failed meanwhile.
  bool has_served() const { return has_served_; }
  bool started_during_fault() const { return started_during_fault_; }
  // For hung-pod.
  bool was_noticed() const { return was_noticed_; }
  // For dependency-failover: the pod has served while its old connections were silent.
  bool has_reconnected() const { return has_reconnected_; }

 private:
  bool HoldsObjective(const Measurement& measured) const;
  size_t PodsUpTo(size_t stage) const;
  void Widen(const Signs& signs);
  void SteerStart(const Signs& signs);
  std::string WhyAbort(const Signs& signs) const;

  const Round round_;
  const AuditOptions options_;
  const Measurement baseline_;
  const Sight sight_;
  const int64_t enough_requests_;
  const double threshold_;
  const Duration probe_cycle_;
  const Duration start_time_;
  size_t widenings_ = 0;
  Duration widened_{};  // when
  int64_t requests_before_stage_ = 0;
  bool is_harmed_ = false;
  bool has_seen_enough_ = false;
  bool has_retreated_ = false;
  bool has_served_ = false;
  bool started_during_fault_ = false;
  bool was_noticed_ = false;
  bool has_reconnected_ = false;
  std::string aborted_;
};

}  // namespace kp::chaos::audit
