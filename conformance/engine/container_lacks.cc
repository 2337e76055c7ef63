#include "conformance/engine/container_lacks.h"

namespace kp::conformance {

std::optional<std::string> LackOfContainers(std::string_view behaviour, const ContainerKind& kind) {
  if (kind.traced && behaviour == "pods/kernel/settings-are-the-pods-own")
    return "containers run without namespaces here, and have no per-pod sysctls";
  if ((kind.traced || !kind.grouped) && behaviour.starts_with("pods/limits/"))
    return "containers run without cgroups here, so resource limits are not enforced";
  if (!kind.traced && !kind.grouped && behaviour == "pods/sharing/processes-of-the-node")
    return "containers run without cgroups here, so they cannot share the node's PID namespace";
  return std::nullopt;
}

}  // namespace kp::conformance
