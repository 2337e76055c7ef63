#include "chaos/experiments/upgrade/upgrade_steps.h"

#include <utility>

#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr std::pair<ComponentKind, std::string_view> kProcessNames[] = {
    {ComponentKind::kApiserver, "apiserver-"},
    {ComponentKind::kControllerManager, "controller-manager-"},
    {ComponentKind::kScheduler, "scheduler-"},
    {ComponentKind::kKubelet, "kubelet-"}};

// Older kubelets than this may be two releases behind, and newer ones three.
constexpr int kFirstWithWideSkew = 25;

}  // namespace

std::string UpgradeStep::ToString() const { return process + " from " + ReleaseName(from) + " to " + ReleaseName(to); }

std::string ReleaseName(int release) { return "1." + std::to_string(release); }

std::optional<int> ReleaseIn(std::string_view version) {
  if (!ConsumePrefix(version, "v1.")) return std::nullopt;
  const auto minor = ParseInt(version.substr(0, version.find('.')));
  return minor ? std::optional(static_cast<int>(*minor)) : std::nullopt;
}

std::vector<UpgradeStep> UpgradeSteps(const std::vector<std::string>& processes, int from, int to) {
  std::vector<UpgradeStep> steps;
  for (int release = from; release < to; ++release) {
    for (const auto& [kind, prefix] : kProcessNames) {
      for (const std::string& process : processes) {
        if (process.starts_with(prefix)) steps.push_back({kind, process, release, release + 1});
      }
    }
  }
  return steps;
}

std::string UnsupportedSkew(ComponentKind kind, int release, int apiserver) {
  const std::string both = ReleaseName(release) + " with an API server at " + ReleaseName(apiserver);
  if (release > apiserver && kind != ComponentKind::kApiserver) return both + ": it must not be newer";
  const int most = kind != ComponentKind::kKubelet ? 1 : release < kFirstWithWideSkew ? 2 : 3;
  if (release >= apiserver - most && release <= apiserver + most) return "";
  return both + ": they may be at most " + (most == 1 ? "one release" : std::to_string(most) + " releases") + " apart";
}

}  // namespace kp::chaos
