#include "chaos/experiments/runner/forecast/patch_effects.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace kp::chaos {

using api::Value;

namespace {

struct KnownFields {
  std::vector<std::string_view> types;   // API version and kind
  std::vector<std::string_view> fields;  // each includes those below it
  PatchEffect effect = PatchEffect::kReversible;
};

// Labels and annotations are missing because any controller may act on them. For example, they configure a load
// balancer, whose address is gone for good once it has been released. The first row that matches counts.
const std::vector<KnownFields>& Known() {
  using enum PatchEffect;
  static const std::vector<std::string_view> kWorkloads = {"apps/v1 Deployment", "apps/v1 StatefulSet",
                                                           "apps/v1 DaemonSet"};
  static const std::vector<KnownFields> kRows = {
      {{"v1 ConfigMap", "v1 Secret"}, {"data", "binaryData", "stringData"}},
      {{"v1 Service"}, {"spec.selector", "spec.ports", "spec.sessionAffinity", "spec.internalTrafficPolicy"}},
      {{"v1 ResourceQuota"}, {"spec.hard"}},
      {{"networking.k8s.io/v1 NetworkPolicy"}, {"spec"}},
      {{"policy/v1 PodDisruptionBudget"}, {"spec.minAvailable", "spec.maxUnavailable"}},
      {kWorkloads, {"spec.minReadySeconds", "spec.progressDeadlineSeconds", "spec.strategy"}},
      {kWorkloads,
       {"spec.paused", "spec.updateStrategy", "spec.template.metadata.annotations", "spec.template.spec.nodeSelector",
        "spec.template.spec.affinity"},
       kReplacesPods},
      {kWorkloads, {"spec.replicas", "spec.ordinals"}, kScales},
      {kWorkloads, {"spec.template.spec"}, kChangesProgram},
  };
  return kRows;
}

PatchEffect EffectOf(const std::string& type, const std::string& field) {
  const auto includes = [&](std::string_view known) { return (field + ".").starts_with(std::string(known) + "."); };
  for (const KnownFields& row : Known()) {
    if (std::ranges::contains(row.types, type) && std::ranges::any_of(row.fields, includes)) return row.effect;
  }
  return PatchEffect::kUnknown;
}

// A merge patch sets each value that is not an object with members.
void AddFields(const std::string& type, const Value& patch, const std::string& field, PatchForecast& gravest) {
  if (patch.is_object() && !patch.empty()) {
    for (const auto& [name, value] : patch.members())
      AddFields(type, value, (field.empty() ? "" : field + ".") + std::string(name.text()), gravest);
    return;
  }
  // Only the end of a pause lets a rollout begin.
  if (field == "spec.paused" && patch.AsBool() && type == "apps/v1 Deployment") return;
  if (const PatchEffect effect = EffectOf(type, field); effect > gravest.effect) gravest = {effect, field};
}

}  // namespace

PatchForecast ForeseePatch(const ObjectFault& fault) {
  PatchForecast gravest;
  AddFields(fault.object["apiVersion"].str() + " " + fault.object["kind"].str(), fault.patch, "", gravest);
  return gravest;
}

bool PatchReplacesPods(const ObjectFault& fault) {
  if (fault.kind != FaultKind::kChangeObject) return false;
  const PatchEffect effect = ForeseePatch(fault).effect;
  return effect != PatchEffect::kReversible && effect != PatchEffect::kUnknown;
}

}  // namespace kp::chaos
