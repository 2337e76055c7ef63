// The faults that one test meets on a user's cluster. Each round has one fault of the menu, begins only on a healthy
// cluster, and ends when the cluster has recovered. No other test may run meanwhile.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "chaos/experiments/drawn/recovery_check.h"
#include "chaos/experiments/runner/faults/fault_course.h"

namespace kp::chaos {

// A kubelet waits up to five minutes before it restarts a static pod.
inline constexpr Duration kTimeToRecover = 6min;

class DrawnFaults {
 public:
  struct Options {
    std::string run;  // its number in the journal
    uint64_t seed = 1;
    // The test does not depend on these, so they are drawn only if the control plane offers nothing else.
    std::set<std::string> idle_targets = {};
  };
  enum class Timing : unsigned char {
    kAtOnce,  // the fault begins as soon as its agent has the order, which is during the test
    kBefore,  // Start returns when the fault is in force
    kSoon,    // the order is sent a second later, so that a Settle before then costs nothing
    kNever,   // the test goes on without a fault
  };
  struct Round {
    std::string name;  // of the offer
    Time began;
    Time ended;                             // when the cluster had recovered
    std::optional<FaultCourse::Span> span;  // as the agent has measured it; nothing if the fault did not begin
    std::string effect;
    std::string problem;  // the reason why it did not go as planned
    Duration overlap{};   // of the test's work with the fault; 0 if that had no effect
  };

  DrawnFaults(fixtures::Cluster& cluster, const FaultMenu& menu, Options options);

  // Begins a round, unless the test has had its share of them or the cluster has not recovered.
  void Start(Timing timing);
  // Ends the fault, and waits until the cluster is healthy. False if it does not recover.
  bool Settle();
  // Whether the cluster was disturbed at `since` or after it.
  bool Overlapped(Time since) const;

  const std::vector<Round>& rounds() const { return rounds_; }
  // After the last Settle: whether the fault had an effect for a second of the test's work, or for half of it.
  bool WasMet(const Round& round) const;
  // What was still wrong at the end of kTimeToRecover; "" if the cluster has always recovered.
  const std::string& trouble() const { return trouble_; }

 private:
  const FaultOffer& DrawOffer();
  const Candidate& DrawVictim(const FaultOffer& offer);
  // Returns the reason why no fault may begin now, or "".
  std::string Prepare(const Candidate& victim);
  void Order(const FaultOffer& offer, Timing timing);
  void EndRound();

  fixtures::Cluster& cluster_;
  const FaultMenu& menu_;
  const Options options_;
  Random random_;
  BlastRadius radius_;
  PlannedBreak plan_;  // of the course
  Aftermath aftermath_;
  std::unique_ptr<FaultCourse> course_;
  Round round_;
  std::vector<Round> rounds_;  // that have ended
  std::optional<Time> working_since_;
  Duration worked_{};  // outside of Start and Settle
  std::string trouble_;
};

// Returns an error if agents have an order that belongs to another run than `run`, or else the names of its own orders.
Result<std::vector<std::string>> OwnOrders(fixtures::Cluster& cluster, const std::string& run);

}  // namespace kp::chaos
