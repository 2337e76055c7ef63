// The oracles that judge a namespace. They state what Kubernetes promises in general, and know no particular bug.
#pragma once

#include "chaos/hunt/kubernetes/exemptions.h"
#include "chaos/hunt/kubernetes/observation.h"
#include "chaos/hunt/kubernetes/symptom.h"

namespace kp::hunt {

// The work that controllers have not done yet. Such a symptom counts only if it persists.
Symptoms UnfinishedWork(const Observation& seen, Exemptions& exemptions);
inline Symptoms UnfinishedWork(const Observation& seen) {
  Exemptions uncounted;
  return UnfinishedWork(seen, uncounted);
}
// The part of that which is not about workloads and Services.
Symptoms UnfinishedSupport(const Observation& seen, Exemptions& exemptions);

// The same after the deletion of the trial's first namespace.
Symptoms UnfinishedTeardown(const Observation& seen);

// Ownership, exclusive allocations and limits, at every moment of the trial.
Symptoms BrokenInvariants(const Observation& seen, bool had_fault, Exemptions& exemptions);

// The counts of Jobs, the order of StatefulSets and the surge of Deployments. `goes_back` says that a controller may
// have read an older state than before.
Symptoms ExceededLimits(const Observation& seen, bool goes_back, Exemptions& exemptions);
// Each type of condition occurs once, and its lastTransitionTime changes exactly when its status does.
Symptoms WrongConditions(const Observation& seen, bool had_fault, Exemptions& exemptions);
// The objections of the checkers kube-watch, kube-binding and kube-quota.
Symptoms InvalidHistories(const Observation& seen, Exemptions& exemptions);

// Changes that must never happen.
Symptoms ForbiddenChanges(const Observation& seen);

// Writes that the API server has refused at least `times` times in a row. A pod is left out if its template is at
// fault, because the API server does not claim to validate templates as strictly as pods.
Symptoms RepeatedRefusals(const Observation& seen, int times);

}  // namespace kp::hunt
