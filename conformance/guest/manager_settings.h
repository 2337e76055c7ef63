// The flags of kube-controller-manager, on clusters that run it as a static pod, and the failures that they explain.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// Values by the name of the flag, without its dashes.
using ManagerFlags = std::map<std::string, std::string, std::less<>>;

// Nothing if the cluster hides its controller manager, as managed ones do, or if the user may not list its pods.
std::optional<ManagerFlags> ReadManagerFlags(fixtures::Cluster& cluster);
// Nothing if the pod does not start kube-controller-manager directly.
std::optional<ManagerFlags> ManagerFlagsOf(const api::Value& pod);

// The flag that may explain why a test has timed out, as reports::Inferred makes it.
std::optional<reports::Lack> ManagerSettingAgainst(std::string_view id, const std::vector<Creation>& creations,
                                                   const ManagerFlags& flags);

// These are false only if the flags are known and rule it out.
bool MayTolerateLessThan(const std::optional<ManagerFlags>& flags, double tolerance);
bool MayCollectPodsEarly(const std::optional<ManagerFlags>& flags);

}  // namespace kp::conformance
