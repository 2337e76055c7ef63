// The part of a kernel in simulated containers: the memory limit of a pod's cgroup, and the IDs of processes.
#include <set>

#include "reference/kubelet/simulated/sim_runtime.h"

namespace kp::kubelet {

Status SimRuntime::LimitSandbox(const std::string& id, const Resources& resources) {
  const auto pod = sandboxes_.find(id);
  if (pod != sandboxes_.end()) pod->second.memory_limit_bytes = resources.memory_bytes;
  return Status::Ok();
}

void SimRuntime::WatchPodMemory(const std::string& id) {
  const Container& started = containers_.at(id);
  if (!started.script().memory_bytes || sandboxes_.at(started.sandbox_id).memory_limit_bytes == 0) return;
  env_.After(started.script().starts_using, alive_.Wrap([this, id, sandbox = started.sandbox_id] {
    if (!containers_.contains(id)) return;
    uint64_t used_bytes = 0;
    for (const auto& [other_id, other] : containers_) {
      if (other.sandbox_id == sandbox && IsUsing(other)) used_bytes += other.script().memory_bytes.value_or(0);
    }
    if (used_bytes > static_cast<uint64_t>(sandboxes_.at(sandbox).memory_limit_bytes)) Exit(id, 137, "OOMKilled");
  }));
}

std::optional<ContainerUser> SimRuntime::UserOf(const std::string& id) const {
  const auto container = containers_.find(id);
  if (container == containers_.end()) return std::nullopt;
  const Security& security = container->second.config->security;
  if (!security.user || !security.group) return std::nullopt;
  std::set<int64_t> groups(security.groups.begin(), security.groups.end());
  groups.insert(*security.group);
  return ContainerUser{*security.user, *security.group, {groups.begin(), groups.end()}};
}

}  // namespace kp::kubelet
