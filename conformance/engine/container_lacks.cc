#include "conformance/engine/container_lacks.h"

namespace kp::cli {

std::optional<std::string> LackOfContainers(std::string_view behaviour, const ContainerKind& kind) {
  if (kind.traced && behaviour == "pods/kernel/settings-are-the-pods-own")
    return "containers run without namespaces here, and have no settings of the kernel for each pod";
  if ((kind.traced || !kind.grouped) && behaviour == "pods/limits/memory-ends-a-container")
    return "containers run without control groups here, and so without limits";
  if (!kind.traced && !kind.grouped && behaviour == "pods/sharing/processes-of-the-node")
    return "containers run without control groups here, and so cannot share the node's processes";
  return std::nullopt;
}

}  // namespace kp::cli
