// A fault of an experiment. It adds to TimedFault what an experiment's file can say about the moment of a fault: the
// event that it waits for, and its order among the others.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/faults/fault_factory.h"
#include "chaos/experiments/runner/faults/log_entries.h"
#include "chaos/experiments/runner/faults/object_changes.h"
#include "chaos/faults/timed_fault.h"

namespace kp::chaos {

class FaultCourse final : public TimedFault {
 public:
  // `tell` receives a text such as "kill store-1 for 2s" when the fault begins, or else the reason why it has not.
  // `plan` must outlive the course.
  FaultCourse(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random,
              std::function<void(const std::string& text, bool ok)> tell);

  // Waits for the plan's event, if it has one, and then for its `at`. `where` is the object of that event.
  void Start(const client::ObjectRef& where);
  // Keeps the order of the file: if `other` is planned earlier and waits for an agent, this fault waits for it too.
  void Follow(const FaultCourse& other);
  // Once the fault is due, it begins only when `may_begin` returns true. This must be called before Start.
  void WaitFor(std::function<bool()> may_begin) { may_begin_ = std::move(may_begin); }
  // Makes the kubelet's probes witnesses of the fault, if the steady state reads the readiness of its pods.
  void CountProbesOf(const std::vector<Probe>& steady_state);

  const PlannedBreak& plan() const { return plan_; }
  bool is_waiting() const { return stage() == Stage::kWaiting; }
  // Returns whether its time is over, although an agent's confirmation may still be missing.
  bool may_be_over() const;
  // Returns the number of separate outages that it may have caused so far: one for each step, and one at its end.
  size_t occasions() const;

 private:
  std::string ProblemOfSchedule() const override;
  bool MayBegin() const;
  void TellBeginning() const;
  void StopWatching();

  fixtures::Cluster& cluster_;
  const PlannedBreak& plan_;
  const Duration at_;
  const std::function<void(const std::string&, bool)> tell_;
  std::function<bool()> may_begin_;
  std::unique_ptr<ObjectChanges> changes_;
  std::unique_ptr<LogEntries> entries_;
  Time due_{};
  std::vector<const FaultCourse*> earlier_;
};

}  // namespace kp::chaos
