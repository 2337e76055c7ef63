// Pods that a controller creates and deletes for an object of its own, and when they count as available.
// Source: kubernetes pkg/controller/controller_utils.go, RealPodControl.
#pragma once

#include <optional>

#include "reference/api/views/pod.h"
#include "reference/api/views/workload.h"
#include "reference/controllers/framework/plan.h"

namespace kp::controllers {

// A pod with the labels, annotations, finalizers and spec of the owner's spec.template. The owner controls it, and the
// server completes its name: "web-" becomes "web-x7k2p".
api::Value PodFromTemplate(const api::WorkloadView& owner);

// Each with the events that report it as the owner's: SuccessfulCreate or FailedCreate, and SuccessfulDelete.
Write CreatePod(const api::Value& owner, const api::Value& pod);
Write DeletePod(const api::Value& owner, const api::PodView& pod);

// Keeps a refused create from blocking the deletions and patches of a finished plan. Unless the plan already has a
// status for that case, the first of them is sent after the refusal. Its effect wakes the owner for the next one.
void CleanUpIfRefused(Plan& plan);

// How long until a pod has been ready for `min_ready_seconds`: zero when it is available, nothing when it is not ready.
std::optional<Duration> TimeUntilAvailable(const api::PodView& pod, int64_t min_ready_seconds, WallTime now);

}  // namespace kp::controllers
