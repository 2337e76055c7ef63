// A Deployment's status: counts, and the conditions Available, Progressing and ReplicaFailure.
#pragma once

#include "reference/controllers/deployment/sets.h"
#include "reference/controllers/framework/plan.h"

namespace kp::controllers {

// The status that follows from the ReplicaSets as they are. `new_set` may be absent. The plan looks at the Deployment
// again when its progress deadline ends.
api::Value DeploymentStatus(const api::DeploymentView& deployment, const ReplicaSetList& all,
                            const api::WorkloadView& new_set, WallTime now, Plan& plan);

// Adds the event and the Progressing condition for the case that the server refuses to create the new ReplicaSet.
void ReportRefusedSet(const api::DeploymentView& deployment, Write& create, WallTime now, Plan& plan);

// Whether its status says that spec.replicas are updated and available, and no other pod is left.
bool IsComplete(const api::DeploymentView& deployment);

}  // namespace kp::controllers
