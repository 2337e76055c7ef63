// The verdict of one check, and the settings that explain a failure.
#pragma once

#include <string>
#include <vector>

#include "chaos/audit/workloads/observation.h"
#include "chaos/audit/workloads/plan.h"

namespace kp::chaos::audit {

inline constexpr char kExceedsBudget[] = "it does not fit into --budget";

struct CheckResult {
  Check check = Check::kPodLoss;
  reports::Outcome outcome = reports::Outcome::kSkipped;
  std::string message;
  std::vector<Weakness> causes;  // of a failure
  Observation observed;
  Duration duration{};
  reports::Claim claim = {};                // empty if the check did not run
  reports::Findings findings = {};          // of a failure; see findings.h
  std::vector<Weakness> risks = {};         // that the check has shown, but tolerates
  std::set<std::string> dependencies = {};  // for which it has a verdict
};

CheckResult Judge(Check check, const Observation& observed, const std::set<Weakness>& weaknesses,
                  const AuditOptions& options);
// Returns the result of a check from those of its rounds: the worst one, with the findings and limits of all.
CheckResult Merged(std::vector<CheckResult> rounds);
// Returns the weaknesses that explain a failed check.
std::vector<Weakness> CausesOf(Check check, const Observation& observed, const std::set<Weakness>& weaknesses);

Need NeedShownBy(const CheckResult& result);
// Returns why the nodes rather than the workload may have failed a check, or "".
std::string WhyOverloadMayExplain(const CheckResult& failed, const TrafficSpec& traffic);

// The request that the traffic has sent, if any check has run.
std::optional<TrafficRequest> RequestOf(const std::vector<CheckResult>& results);

// An audit passes if a check has passed, and none is inconclusive. Failures are findings, and not part of the claim.
reports::Claim ClaimOf(const std::vector<CheckResult>& results, const TrafficSpec& traffic);

}  // namespace kp::chaos::audit
