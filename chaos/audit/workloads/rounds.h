// The rounds of a check, each of which is one experiment. A check has a round for each dependency or container.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "chaos/audit/workloads/checks.h"
#include "chaos/audit/workloads/subject.h"

namespace kp::chaos::audit {

struct Round {
  Check check = Check::kPodLoss;
  Dependency dependency = {};                         // without a name if the check has none
  std::string dependency_pod = {};                    // that is deleted
  std::string container = {};                         // "" for all
  std::vector<std::string> nodes = {};                // that the fault hits as a whole
  std::vector<std::vector<std::string>> stages = {};  // the pods that the fault hits first, and those that it adds
  Duration duration{};                                // of the fault, if it has one

  // The part that differs between the rounds of a check, such as "redis", or "".
  std::string Label() const;
};

// Returns the rounds with their subjects. There are none if the check needs a dependency, and no suitable one is known.
std::vector<Round> RoundsOf(Check check, const Subject& subject);
// Chooses the round's pods among those that the workload has now, and the duration.
Round Aimed(Round round, const Target& target, const AuditOptions& options);
// Returns the spec of the round's experiment.
api::Value ExperimentSpecOf(const Round& round, const Subject& subject, const AuditOptions& options);

// The number of requests among which a given pod almost certainly gets one.
int64_t RequestsToReachAPod(const Target& target);
// The time for which a workload that has been hurt must serve, so that a single pod that still fails gets a request.
Duration CalmTimeOf(const Target& target, const AuditOptions& options);
// The time after which each probe of the workload has run at least once.
Duration ProbeCycleOf(const Target& target);
// The time from the start of the containers until a pod was ready, as far as the pods' statuses show it.
Duration StartTimeOf(const Target& target);

}  // namespace kp::chaos::audit
