// Any fault that an experiment can have, held for as long as a test in Python or C++ wants it.
#pragma once

#include <cstdint>
#include <string>

#include "chaos/experiments/runner/faults/fault_course.h"

namespace kp::chaos {

// Parses an experiment that has exactly one fault.
Result<Experiment> ParseHeldFault(const api::Value& source, fixtures::Backend backend);
// Returns an error if a test cannot hold the experiment's fault in this cluster. It is not for faults of the API.
Status CheckHeldFault(const Experiment& experiment, fixtures::Cluster& cluster);

// Destroying a fault of processes ends all faults of processes, so it must be kept until all have ended.
class HeldFault {
 public:
  // The plan comes from WithHostingNodes.
  HeldFault(fixtures::Cluster& cluster, BrokenApi& api, PlannedBreak plan, const Safety& safety, uint64_t seed);

  void Begin() { course_.Start({}); }
  // Whether the fault is in force or has failed to begin. The course has a span in the first case.
  bool is_decided() const { return course_.span() || course_.over(); }
  // The fault has been undone when the course is over.
  void End();
  const FaultCourse& course() const { return course_; }

  // The next two are valid after the end.
  bool had_effect() const;
  // Why it did not go as planned, or "" if it did.
  std::string problem() const;

 private:
  const PlannedBreak plan_;
  BlastRadius radius_;
  FaultCourse course_;
  bool has_expired_ = false;
};

}  // namespace kp::chaos
