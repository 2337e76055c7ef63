#include "chaos/kubernetes/rules.h"

#include <algorithm>
#include <optional>

#include "chaos/kubernetes/arena.h"

namespace kp::hunt {
namespace {

using api::Value;

struct Need {
  std::string kind;
  std::string_view field = {};  // at any depth
};

// The signature of each of these is "converges/KIND RULE".
const std::map<std::string_view, std::vector<std::string_view>>& RulesOfConvergence() {
  static const std::map<std::string_view, std::vector<std::string_view>> kRules = {
      {"CronJob", {"status.active", "successfulJobsHistoryLimit", "failedJobsHistoryLimit"}},
      {"DaemonSet", {"status.observedGeneration", "status.numberReady", "status.updatedNumberScheduled"}},
      {"Deployment",
       {"status.observedGeneration", "status.replicas", "status.readyReplicas", "status.updatedReplicas",
        "status.availableReplicas"}},
      {"HorizontalPodAutoscaler", {"conditions", "bounds"}},
      {"Job",
       {"pods", "status.active", "active pods after its end", "active pods while suspended", "condition Suspended",
        "condition Complete", "expiry"}},
      {"PersistentVolume", {"phase", "protection", "release"}},
      {"PersistentVolumeClaim", {"protection", "binding"}},
      {"Pod", {"pending", "scheduling", "eviction", "ephemeral volume", "container", "ready on a lost node"}},
      {"PodDisruptionBudget", {"status.observedGeneration", "status.currentHealthy", "status.disruptionsAllowed"}},
      {"ReplicaSet", {"pods", "status.observedGeneration", "status.replicas", "status.readyReplicas"}},
      {"ReplicationController", {"pods", "status.observedGeneration", "status.replicas", "status.readyReplicas"}},
      {"ResourceClaim", {"reservation"}},
      {"ResourceQuota", {"status.hard", "status.used.pods"}},
      {"Secret", {"token"}},
      {"Service", {"EndpointSlices", "Endpoints"}},
      {"StatefulSet", {"pods", "status.observedGeneration", "status.readyReplicas", "status.updatedReplicas"}},
      {"VolumeAttachment", {"detachment"}}};
  return kRules;
}

// An empty kind stands for any.
const std::map<std::string_view, Need>& OtherRules() {
  static const std::map<std::string_view, Need> kRules = {
      {"converges/garbage", {"", "ownerReferences"}},
      {"converges/Namespace deletion", {}},
      {"final/Job finished", {"Job"}},
      {"final/Job pods", {"Job"}},
      {"final/Job status.completionTime", {"Job"}},
      {"final/Job status.failed", {"Job"}},
      {"final/Pod spec.nodeName", {"Pod"}},
      {"final/Pod status.phase", {"Pod"}},
      {"final/Pod status.qosClass", {"Pod"}},
      {"final/Pod status.startTime", {"Pod"}},
      {"history/kube-binding", {"Pod"}},
      {"history/kube-quota", {"ResourceQuota"}},
      {"history/kube-watch", {}},
      {"invariant/anti-affinity", {"Pod", "podAntiAffinity"}},
      {"invariant/capacity for a huge request", {"Pod"}},
      {"invariant/capacity of a node", {"Pod"}},
      {"invariant/cordon", {"Node", "unschedulable"}},
      {"invariant/exclusive address", {"Service"}},
      {"invariant/exclusive device", {"ResourceClaim"}},
      {"invariant/exclusive host port", {"Pod", "hostPort"}},
      {"invariant/exclusive node port", {"Service", "nodePort"}},
      {"invariant/exclusive volume", {"PersistentVolumeClaim"}},
      {"invariant/Job status.failed", {"Job"}},
      {"invariant/Job status.succeeded", {"Job"}},
      {"invariant/node selector", {"Pod"}},
      {"invariant/order of StatefulSet", {"StatefulSet"}},
      {"invariant/pod affinity", {"Pod", "podAffinity"}},
      {"invariant/pods of Job", {"Job"}},
      {"invariant/pods of ReplicaSet", {"ReplicaSet"}},
      {"invariant/pods of ReplicationController", {"ReplicationController"}},
      {"invariant/pods of StatefulSet", {"StatefulSet"}},
      {"invariant/preemption", {"Pod"}},
      {"invariant/scheduling gates", {"Pod", "schedulingGates"}},
      {"invariant/surge of Deployment", {"Deployment"}},
      {"invariant/taint", {"Node", "taints"}},
      {"invariant/topology key", {"Pod", "topologySpreadConstraints"}},
      {"invariant/topology spread", {"Pod", "topologySpreadConstraints"}},
      {"invariant/volume affinity", {"PersistentVolume", "nodeAffinity"}}};
  return kRules;
}

// These hold for each kind that the hunt watches, which stands in the place of the star.
constexpr std::pair<std::string_view, std::string_view> kRulesOfAllKinds[] = {
    {"bystander/*", ""},
    {"converges/* finalizer", "finalizers"},
    {"final/* status.observedGeneration", ""},
    {"final/* status.conditions.observedGeneration", ""},
    {"invariant/condition times of *", "conditions"},
    {"invariant/conditions of *", "conditions"},
    {"invariant/deletion of *", ""},
    {"invariant/generation of *", ""},
    {"invariant/ownership of *", "ownerReferences"}};

std::optional<Need> NeedOf(std::string_view signature) {
  if (const auto rule = OtherRules().find(signature); rule != OtherRules().end()) return rule->second;
  for (const auto& [kind, rules] : RulesOfConvergence()) {
    const std::string start = "converges/" + std::string(kind) + " ";
    if (signature.starts_with(start) && std::ranges::count(rules, signature.substr(start.size())) > 0)
      return Need{std::string(kind)};
  }
  for (const auto& [pattern, field] : kRulesOfAllKinds) {
    const size_t star = pattern.find('*');
    if (signature.size() < pattern.size() || !signature.starts_with(pattern.substr(0, star)) ||
        !signature.ends_with(pattern.substr(star + 1)))
      continue;
    const std::string kind(signature.substr(star, signature.size() - pattern.size() + 1));
    const bool is_left_out = kind == "Node" || kind == "Event" || (kind == "Pod" && pattern.starts_with("final/"));
    if (IsWatched(kind) && !is_left_out) return Need{kind, field};
  }
  return std::nullopt;
}

bool HasField(const Value& value, std::string_view field) {
  return value.Has(field) ||
         std::ranges::any_of(value.members(),
                             [field](const api::Member& each) { return HasField(each.value, field); }) ||
         std::ranges::any_of(value.items(), [field](const Value& each) { return HasField(each, field); });
}

}  // namespace

bool IsUnknownRule(const std::string& signature) {
  const std::string oracle = signature.substr(0, signature.find('/'));
  const bool has_list =
      std::ranges::count(std::array{"bystander", "converges", "final", "history", "invariant"}, oracle) > 0;
  return has_list && !signature.starts_with("converges/endless ") && !NeedOf(signature);
}

std::string MissingSubject(const std::string& signature, const Observation& seen) {
  const std::optional<Need> need = NeedOf(signature);
  if (!need || (need->kind.empty() && need->field.empty())) return "";
  const auto meets_need = [&need](const Change& change) {
    if (need->field == "taints") return IsTainted(change);
    return (need->kind.empty() || change.after["kind"].AsString() == need->kind) &&
           (need->field.empty() || HasField(change.after, need->field));
  };
  if (std::ranges::any_of(need->kind == "Node" ? seen.node_changes : seen.changes, meets_need)) return "";
  return (need->kind.empty() ? "object" : need->kind) +
         (need->field.empty() ? "" : " with " + std::string(need->field));
}

}  // namespace kp::hunt
