// The settings of a workload that can explain an outage.
#pragma once

#include <set>
#include <vector>

#include "chaos/audit/workloads/subject.h"

namespace kp::chaos::audit {

enum class Weakness : unsigned char {
  kOneReplica,
  kNoReadinessProbe,
  kNoPreStop,
  kShortGracePeriod,
  kNoDisruptionBudget,
  kBlockingBudget,
  kOneNode,
  kOneZone,
  kRolloutStopsAllPods,
  kDataInPods,
  kNoController,
  kAlwaysPulls,
  kRolloutSharesVolume,
  // These are common in sound workloads, so they are not risks, but they can explain a failure.
  kContainerWithoutPreStop,
  kShallowReadinessProbe,
  kProxyOutlivesApplication,
  kLooseBudget,
  kOnePodHasRole,
  kNoLastingState,  // a StatefulSet has no persistent volume
  // These show only under a fault, and not in the manifest.
  kLivenessNeedsDependency,
  kReadinessNeedsDependency,
  kExitsWithoutDependency,
  kWaitsForDependency,
  kNeedsDns,
  kFailingPreStop,
  kExitsDuringWork,
  kIgnoresSigterm,
  kNoRecoveryFromCrash,
  kRolloutHasNoRoom,
  kNewPodFails,
  kReadyTooEarly,
  kStopsTooEarly,
  kProbeMissesHang,
  kStrictProbe,
  kOutOfMemory,
  kNeedsDependencyToStart,
  kNoRetryAtStart,
  kNoReconnect,
  kNoFailover,
  kStaleAddress,
  kDependencyLostState,
  kDependencyLostSetup,  // although it has a persistent volume
  kNoTimeout,
  kExitsAtStart,
  kNewPodDiffers,
  kOutOfStorage,
  kOutOfDescriptors,
  kProbeFailsUnderLoad,
  kExitsUnderLoad,
  kNoRecoveryFromLoad,
};

inline bool IsRisk(Weakness weakness) { return weakness < Weakness::kContainerWithoutPreStop; }

// Explains why a container outlived its grace period, given the time that one request takes.
Weakness CauseOfKill(const Target& target, Duration work);

// Whether a pod has a volume that ends with it, and that is not shown to be scratch space.
bool KeepsDataInPods(const Target& target);

std::set<Weakness> WeaknessesOf(const Subject& subject);

// The container that has the Service's port, or all containers if none declares it.
std::vector<api::Value> ServingContainers(const Subject& subject);
// The longest time for which a preStop hook is known to sleep.
int64_t PreStopSeconds(const Target& target);
// The time after which a failing probe of this kind, such as "livenessProbe", has acted in every container.
Duration PatienceOf(const Target& target, const char* probe);

}  // namespace kp::chaos::audit
