#include "reference/kubelet/pods/retry.h"

#include <algorithm>

#include "reference/kubelet/pods/container_config.h"

namespace kp::kubelet {

using Phase = ContainerState::Phase;

namespace {

constexpr Duration kMinSandboxBackoff = 200ms;
constexpr Duration kMaxSandboxBackoff = 10s;
constexpr Duration kMinMountBackoff = 500ms;
constexpr Duration kMaxMountBackoff = 122s;
// So often upstream looks again at a pod that is not as it should be (backOffPeriod).
constexpr Duration kRetry = 10s;
// Of registries, and of programs that end.
constexpr Duration kMinBackoff = 10s;
constexpr Duration kMaxBackoff = 300s;

}  // namespace

void RetrySandbox(PodState& pod, const Clock& clock) {
  pod.sandbox_backoff = std::clamp(pod.sandbox_backoff * 2, kMinSandboxBackoff, kMaxSandboxBackoff);
  pod.sandbox_retry = clock.now + pod.sandbox_backoff;
}

void RetryVolumes(ContainerState& container, const Clock& clock) {
  container.phase = Phase::kPullFailed;
  container.waiting_reason.clear();
  container.waiting_message.clear();
  container.mount_backoff = std::clamp(container.mount_backoff * 2, kMinMountBackoff, kMaxMountBackoff);
  container.retry_at = clock.now + container.mount_backoff;
}

void RetryCreation(ContainerState& container, const std::string& why, const Clock& clock) {
  container.phase = Phase::kPullFailed;
  const size_t colon = std::min(why.find(": "), why.size());
  container.waiting_reason = why.substr(0, colon);
  container.waiting_message = colon == why.size() ? "" : why.substr(colon + 2);
  container.retry_at = clock.now + kRetry;
  if (container.waiting_reason != "ErrImagePull") return;
  container.pull_backoff = std::clamp(container.pull_backoff * 2, kMinBackoff, kMaxBackoff);
  container.retry_at = clock.now + container.pull_backoff;
}

void RetryRun(const api::Value& pod, const std::string& name, ContainerState& container, const Clock& clock) {
  container.retry_at = clock.now + container.backoff;
  if (container.backoff > Duration(0)) {
    container.waiting_reason = "CrashLoopBackOff";
    container.waiting_message = "back-off " + FormatDuration(container.backoff) +
                                " restarting failed container=" + name + " pod=" + FullNameOf(pod);
  }
  container.backoff = std::clamp(container.backoff * 2, kMinBackoff, kMaxBackoff);
}

void ResetBackoff(ContainerState& container) {
  container.pull_backoff = Duration(0);
  container.backoff = std::min(container.backoff, kMinBackoff);
}

}  // namespace kp::kubelet
