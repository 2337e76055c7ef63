// The container statuses of the pods of a Job, and their meaning for its failure policy.
#pragma once

#include "conformance/properties/workloads/stage.h"

namespace kp::conformance::workloads {

// A status with these exit codes, by the names of the containers. They have ended long ago, so that a back-off which
// begins at their end has passed.
Value Ended(Trial& t, const Value& codes, const Value& restarts = 0);
Objects ContainerStatuses(const Value& pod);
// The action of the first rule of the failure policy that matches the pod.
std::string ActionOnFailure(const Value& spec, const Value& pod);
// The value that a container gets for JOB_COMPLETION_INDEX, or "missing".
std::string IndexInEnvironment(const Value& pod, std::string_view container);

}  // namespace kp::conformance::workloads
