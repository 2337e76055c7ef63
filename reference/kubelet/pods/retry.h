// When a kubelet tries again what has failed: twice as long after each failure, up to a limit.
#pragma once

#include <string>

#include "reference/api/value.h"
#include "reference/kubelet/pods/pod_state.h"

namespace kp::kubelet {

void RetrySandbox(PodState& pod, const Clock& clock);
void RetryVolumes(ContainerState& container, const Clock& clock);
// Of a container that cannot be created yet. `why` is "REASON: message"; "ErrImagePull" alone backs off, the others are
// looked at every ten seconds.
void RetryCreation(ContainerState& container, const std::string& why, const Clock& clock);
// The first restart is immediate.
void RetryRun(const api::Value& pod, const std::string& name, ContainerState& container, const Clock& clock);
// For a container that is about to start with another image: the failures of the old one do not count.
// Source: kubernetes pkg/kubelet/kuberuntime/helpers.go, GetBackoffKey.
void ResetBackoff(ContainerState& container);

// The status shows for this long why a container did not start, before it says that the next start is waited for.
inline constexpr Duration kStartErrorShown = 1s;

}  // namespace kp::kubelet
