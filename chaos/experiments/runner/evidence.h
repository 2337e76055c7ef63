// The evidence that a pass needs: each fault had an effect for as long as it was ordered, and the probes were watching.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/faults/fault_course.h"
#include "chaos/experiments/runner/probes/steady_state.h"
#include "reports/claim.h"
#include "reports/finding.h"

namespace kp::chaos {

inline constexpr char kNoFaultHadAnEffect[] = "no fault had an effect";

struct Evidence {
  reports::Claim claim;
  std::vector<std::string> notes;   // for the report
  std::vector<std::string> idle;    // optional faults that had no effect
  reports::Findings findings = {};  // in place of refutations
  bool is_idle = false;             // all faults went as planned, but none had an effect
};

// Adds the evidence, refutations, doubts and limits of `part` to `whole`.
void Include(const reports::Claim& part, reports::Claim& whole);

// Replaces each refutation of the claim by a finding with this rule and object.
void TurnRefutationsInto(const reports::Finding& like, Evidence& evidence);

// How the fault has differed from its plan; empty if it has not.
std::string DeviationOf(const FaultCourse& course);
// Why this fault already rules out a pass; empty if it does not.
std::string GapOf(const FaultCourse& course);

bool AllOver(const std::vector<std::unique_ptr<FaultCourse>>& courses);
// The present, except on a user's cluster: faults of agents may have ended long before their reports arrived.
Time EndOfFaults(const std::vector<std::unique_ptr<FaultCourse>>& courses, fixtures::Cluster& cluster);
// The number of faults that began, and are not known to have had no effect.
int64_t CountEffective(const std::vector<std::unique_ptr<FaultCourse>>& courses);
Evidence EvidenceOfFaults(const std::vector<std::unique_ptr<FaultCourse>>& courses);
// The faults lasted from `began` to `healed`, and `observations` has the number of results of each probe meanwhile.
// The notes call failures tolerated if `so_far`, which must include the recovery, has no refutation and no doubt.
Evidence EvidenceOfProbes(const Experiment& experiment, const SteadyState& steady, Time began, Time healed,
                          const std::vector<int64_t>& observations, const reports::Claim& so_far);

// The time for which the runner itself was paused.
struct Pauses {
  Duration during_faults{};
  bool hide_deadline = false;  // the recovery was in time only if the pauses after the faults do not count
};
// A pause of the runner hides failures, so it can leave the run without a verdict.
Evidence EvidenceOfPauses(const Pauses& pauses, const SteadyState& steady, Time began, Time healed);

}  // namespace kp::chaos
