#include "reference/scheduler/profile.h"

#include <algorithm>

#include "reference/base/check.h"

namespace kp::scheduler {
namespace {

// The first filter that refuses names the reason, so the order shows in messages. As upstream's
// pkg/scheduler/apis/config/v1/default_plugins.go has it.
constexpr PluginKind kBuiltIn[] = {
    {"NodeName", true, false, 1, MakeNodeName},
    {"NodeUnschedulable", true, false, 1, MakeNodeUnschedulable},
    {"TaintToleration", true, true, 3, MakeTaintToleration},
    {"NodeAffinity", true, true, 2, MakeNodeAffinity},
    {"NodePorts", true, false, 1, MakeNodePorts},
    {"NodeResourcesFit", true, true, 1, MakeNodeResourcesFit},
    {"VolumeRestrictions", true, false, 1, MakeVolumeRestrictions},
    {"NodeVolumeLimits", true, false, 1, MakeNodeVolumeLimits},
    {"VolumeBinding", true, true, 1, MakeVolumeBinding},
    {"VolumeZone", true, false, 1, MakeVolumeZone},
    {"PodTopologySpread", true, true, 2, MakePodTopologySpread},
    {"InterPodAffinity", true, true, 2, MakeInterPodAffinity},
    {"DynamicResources", true, true, 2, MakeDynamicResources},
    {"NodeResourcesBalancedAllocation", false, true, 1, MakeBalancedAllocation},
    {"ImageLocality", false, true, 1, MakeImageLocality},
};

// A function's static, because registrars run before main in an order that nobody controls.
std::vector<PluginKind>& Registered() {
  static std::vector<PluginKind> kinds;
  return kinds;
}

Profile MakeDefaultProfile() {
  Profile profile;
  for (const PluginKind& kind : kBuiltIn) {
    const std::shared_ptr<const Plugin> plugin = std::move(*kind.make(api::Value::EmptyObject()));
    if (kind.filters) profile.filters.push_back(plugin);
    if (kind.scores) profile.scorers.push_back({plugin, kind.weight});
  }
  return profile;
}

}  // namespace

PluginRegistrar::PluginRegistrar(const PluginKind& kind) { Registered().push_back(kind); }

std::vector<PluginKind> PluginKinds() {
  std::vector<PluginKind> own = Registered();
  std::ranges::sort(own, {}, &PluginKind::name);
  std::vector<PluginKind> kinds(std::begin(kBuiltIn), std::end(kBuiltIn));
  kinds.insert(kinds.end(), own.begin(), own.end());
  return kinds;
}

const Profile& DefaultProfile() {
  static const auto* profile = new Profile(MakeDefaultProfile());
  return *profile;
}

void NormalizeToMax(std::vector<int64_t>& scores, bool reverse) {
  int64_t most = scores.empty() ? 0 : *std::max_element(scores.begin(), scores.end());
  for (int64_t& score : scores) {
    int64_t scaled = most == 0 ? 0 : score * kMaxScore / most;
    score = reverse ? kMaxScore - scaled : scaled;
  }
}

}  // namespace kp::scheduler
