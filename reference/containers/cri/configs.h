// What a kubelet wants, in the messages of the Container Runtime Interface.
#pragma once

#include <string>

#include "reference/base/status.h"
#include "reference/kubelet/runtime.h"

namespace runtime::v1 {
class ContainerConfig;
class LinuxContainerResources;
class PodSandboxConfig;
}  // namespace runtime::v1

namespace kp::containers {

// Labels of all that a kubelet makes: kubectl's names for them, and whose it is.
inline constexpr char kNodeLabel[] = "node.kubeproof.dev/name";
// An annotation: what a pod has in common with its node, and its name there, for a kubelet that finds it.
inline constexpr char kShared[] = "node.kubeproof.dev/shared";
// The annotation of a container with its image as the pod names it. Runtimes report other names.
inline constexpr char kSpecImage[] = "node.kubeproof.dev/image";

// `attempt` tells it from earlier sandboxes of the same pod.
::runtime::v1::PodSandboxConfig SandboxMessageOf(const kubelet::SandboxConfig& config, const std::string& node,
                                                 const std::string& log_folder, uint32_t attempt);
// Mounts and the log's path are the caller's to add.
::runtime::v1::ContainerConfig ContainerMessageOf(const kubelet::ContainerConfig& config, const std::string& node,
                                                  const kubelet::SandboxConfig& sandbox);
void SetResources(const kubelet::Resources& resources, ::runtime::v1::LinuxContainerResources& to);
// Back from the annotation.
void ReadShared(const std::string& shared, kubelet::SandboxConfig& config);

}  // namespace kp::containers
