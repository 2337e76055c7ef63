// The status that a kubelet reports for a pod: phase, conditions, container statuses.
// Source: core/v1 PodStatus; https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
#pragma once

#include <string>

#include "reference/kubelet/pods/pod_worker.h"

namespace kp::kubelet {

// Transition times stay as they are in the pod's status where nothing changed, so that an unchanged pod
// gives an unchanged status.
api::Value PodStatusOf(const PodWorker& worker, const std::string& host_ip, WallTime now,
                       const std::string& second_host_ip = "");
// Adds allocatedResources and resources of the pod as a whole.
api::Value WithTotals(const api::Value& status, const PodWorker& worker);
// A status as a strategic merge patch that leaves alone what others have in it (their conditions). `served` is the
// status that the server has.
api::Value PodStatusPatch(const api::Value& status, const api::Value& served = api::Value());
// The kubelet's own status with the conditions of others as the server has them.
api::Value WithConditionsOfOthers(const api::Value& status, const api::Value& served);
// The same status, but what is in `served` as well is not kept twice.
api::Value WithPartsOf(const api::Value& status, const api::Value& served);
// Whether the server has phase and conditions as this kubelet has reported them. A terminal phase is never reverted.
bool IsAsTold(const api::Value& served, const api::Value& told);

}  // namespace kp::kubelet
