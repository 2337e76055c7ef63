// The evidence that a pass needs: each fault had an effect for as long as it was ordered, and the probes were watching.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/fault_course.h"
#include "chaos/experiments/runner/steady_state.h"

namespace kp::chaos {

inline constexpr char kNoFaultHadAnEffect[] = "no fault had an effect";

struct Evidence {
  std::vector<std::string> notes;  // for the report
  std::vector<std::string> gaps;   // any of these leaves the run without a verdict
  std::vector<std::string> idle;   // optional faults that had no effect
};

// Why this fault already rules out a pass; empty if it does not.
std::string GapOf(const FaultCourse& course);
Evidence EvidenceOfFaults(const std::vector<std::unique_ptr<FaultCourse>>& courses);
// The faults lasted from `began` to `healed`.
Evidence EvidenceOfProbes(const Experiment& experiment, const SteadyState& steady, Time began, Time healed);

// Rounds to milliseconds.
std::string RoundedText(Duration time);

}  // namespace kp::chaos
