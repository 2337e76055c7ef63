// The order in which components are upgraded, and which mixes of releases Kubernetes supports.
// Source: https://kubernetes.io/releases/version-skew-policy/
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kp::chaos {

// In the order of an upgrade.
enum class ComponentKind : unsigned char { kApiserver, kControllerManager, kScheduler, kKubelet };

struct UpgradeStep {
  ComponentKind kind = ComponentKind::kApiserver;
  std::string process;  // "kubelet-node-1"
  int from = 0;         // 36 is 1.36
  int to = 0;

  UpgradeStep Reversed() const { return {kind, process, to, from}; }
  std::string ToString() const;  // "kubelet-node-1 from 1.36 to 1.37"
};

// "1.36"
std::string ReleaseName(int release);
// The 36 of "v1.36.2-eks-1"; nothing of any other text.
std::optional<int> ReleaseIn(std::string_view version);

// No release is skipped. Processes that the policy does not name, such as those of the store, have no step.
std::vector<UpgradeStep> UpgradeSteps(const std::vector<std::string>& processes, int from, int to);

// Why a component of this release must not work with this API server; "" if it may.
std::string UnsupportedSkew(ComponentKind kind, int release, int apiserver);

}  // namespace kp::chaos
