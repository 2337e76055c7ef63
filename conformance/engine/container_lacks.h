// Behaviours that this host's real containers cannot show.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kp::conformance {

struct ContainerKind {
  bool traced = false;  // without namespaces, see reference/containers/traced/tracer.h
  bool grouped = true;  // in control groups of their own
};

// Why none can; nothing for all other behaviours.
std::optional<std::string> LackOfContainers(std::string_view behaviour, const ContainerKind& kind);

}  // namespace kp::conformance
