// The checks of an audit, and the states of pods and dependencies from which they follow.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos::audit {

// In the order of audit.json.
enum class Check : unsigned char {
  kSlowDependency,
  kDependencyOutage,
  kDnsOutage,
  kContainerCrash,
  kNodeLoss,
  kZoneLoss,
  kDrain,
  kPodLoss,
  kEviction,
  kRollout,
  kDependencyDown,
  kStartWithoutDependency,
  kHungPod,
  kSlowPod,
  kDependencyLoss,
  kPodAndDependencyLoss,
  kDependencyFailover,
  kPeakTraffic
};

enum class State : unsigned char {
  kServing,
  kStarting,
  kSlow,
  kHung,
  kGone,
  kMoved,    // back at another address
  kEmptied,  // back without the data that it had in memory or in its own files
  kBusy,     // of a pod: it gets the traffic of a peak
  kVanished  // of a dependency: it has been replaced without closing its connections
};

// The state of one of the workload's pods, while a dependency is in another one.
struct Situation {
  State pod = State::kServing;
  State dependency = State::kServing;

  bool operator==(const Situation&) const = default;
};

// Each state of a pod, each state of a dependency, and the pairs that occur when both were on a node that is lost.
std::vector<Situation> AllSituations();
const std::vector<Situation>& SituationsOf(Check check);
std::string NameOf(State state);

std::string NameOf(Check check);
std::vector<std::string> CheckNames();
// All checks. Those of nodes come first, before other checks have moved the pods. The rest begins with those that find
// the most in the least time, and ends with the one that can take all pods at once.
std::vector<Check> ChecksInRunOrder();
// Parses the values of --only. The word "default" stands for the checks that leave whole nodes alone.
Result<std::set<Check>> ParseChecks(const std::vector<std::string>& names);

bool HitsWholeNode(Check check);
bool HitsDependencies(Check check);
// Whether the fault only ends or silences connections, as it happens to the watches of the API server.
bool BreaksConnections(Check check);
bool ReplacesDependencies(Check check);
// Whether the fault shows only in requests that use the workload's dependencies.
bool NeedsRealWork(Check check);
// Whether the check is judged by what callers lose while pods are replaced.
bool ReplacesPods(Check check);
// Whether the fault starts with one pod, and reaches the others while the objective holds.
bool Widens(Check check);

}  // namespace kp::chaos::audit
