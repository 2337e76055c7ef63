// Deployments and ReplicaSets.
#include "reference/apiserver/kinds/apps/replicas.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

FieldCauses ValidateDeployment(const Value& object) {
  FieldCauses causes = CheckWorkload(object, "deployment", "ReplicaSet");
  for (api::FieldCause& cause : CheckRollout(object)) causes.push_back(std::move(cause));
  return causes;
}

FieldCauses ValidateReplicaSet(const Value& object) { return CheckWorkload(object, "deployment", "ReplicaSet"); }

}  // namespace

KindHooks DeploymentHooks() {
  return {.defaults = DefaultTemplate,
          .validate = ValidateDeployment,
          .validate_status = CheckDeploymentStatus,
          .warn = WarnOfTemplate,
          .generation_covers = "annotations"};
}

KindHooks ReplicaSetHooks() {
  return {.defaults = DefaultTemplate,
          .validate = ValidateReplicaSet,
          .validate_status = CheckReplicaSetStatus,
          .warn = WarnOfTemplate};
}

}  // namespace kp::apiserver
