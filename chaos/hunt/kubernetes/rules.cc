#include "chaos/hunt/kubernetes/rules.h"

#include <algorithm>
#include <optional>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "reference/base/strings.h"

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
      {"invariant/exclusive address", {"Service"}},
      {"invariant/exclusive device", {"ResourceClaim"}},
      {"invariant/exclusive host port", {"Pod", "hostPort"}},
      {"invariant/exclusive node port", {"Service", "nodePort"}},
      {"invariant/exclusive volume", {"PersistentVolumeClaim"}},
      {"invariant/Job status.failed", {"Job"}},
      {"invariant/Job status.succeeded", {"Job"}},
      {"invariant/order of StatefulSet", {"StatefulSet"}},
      {"invariant/pods of Job", {"Job"}},
      {"invariant/pods of ReplicaSet", {"ReplicaSet"}},
      {"invariant/pods of ReplicationController", {"ReplicationController"}},
      {"invariant/pods of StatefulSet", {"StatefulSet"}},
      {"invariant/scheduling gates", {"Pod", "schedulingGates"}},
      {"invariant/surge of Deployment", {"Deployment"}}};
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

bool IsMethod(std::string_view word) {
  return std::ranges::count(std::array{"GET", "POST", "PUT", "PATCH", "DELETE"}, word) > 0;
}

// The kinds of the objects that the hunt has watched, and optionally those that a step has named.
std::set<std::string> KindsIn(const Observation& seen, bool with_requests) {
  std::set<std::string> kinds;
  for (const Change& change : seen.changes) kinds.insert(change.after["kind"].str());
  if (!with_requests) return kinds;
  kinds.insert(seen.own_kinds.begin(), seen.own_kinds.end());
  if (!seen.node_changes.empty()) kinds.insert("Node");
  if (kinds.contains("Pod")) kinds.insert("Eviction");
  return kinds;
}

// A fixed controller may use another verb, or leave the object alone.
std::string MissingResource(std::string_view path, const Observation& seen) {
  const std::string resource(path.substr(0, path.find('/')));
  const bool occurs = seen.written_resources.contains(resource) ||
                      std::ranges::count(KindsIn(seen, true), resource, ResourceOfKind) > 0;
  return occurs ? "" : resource;
}

// The topic of a difference is such as "Job status.active", "POST Job 201 422", "Event Job Completed",
// "fields of jobs" or "headers of 200".
std::string MissingKind(std::vector<std::string_view> words, bool compares_all, const Observation& seen) {
  words.resize(std::max<size_t>(words.size(), 3));
  if (compares_all && words[0] == "headers") return "";
  if (words[0] == "fields" && !words[2].empty()) return MissingResource(words[2], seen);
  const bool is_request = IsMethod(words[0]);
  const std::string_view word = words[is_request || (compares_all && words[0] == "Event") ? 1 : 0];
  const std::string kind(word.substr(0, word.find('/')));
  const bool with_requests = is_request || compares_all;
  if (KindsIn(seen, with_requests).contains(kind)) return "";
  // If the bug was that such an object appeared, a fixed release has none.
  const bool is_about_existence = words[1] == "count" || words[1] == "creation" || words[1] == "number";
  if (is_about_existence && IsWatched(kind) && kind != "Node" && kind != "Event") return "";
  return (with_requests ? "object of the kind " : "watched object of the kind ") + Quote(kind);
}

}  // namespace

bool IsRetiredRule(const std::string& signature) {
  constexpr const char* kInvariants[] = {"cordon", "node selector", "pod affinity",    "preemption",
                                         "taint",  "topology key",  "topology spread", "volume affinity"};
  return signature.starts_with("related/") || std::ranges::any_of(kInvariants, [&](const char* rule) {
           return signature == std::string("invariant/") + rule;
         });
}

bool IsUnknownRule(const std::string& signature) {
  const std::string oracle = signature.substr(0, signature.find('/'));
  const bool has_list =
      std::ranges::count(std::array{"bystander", "converges", "final", "history", "invariant"}, oracle) > 0;
  return has_list && !signature.starts_with("converges/endless ") && !NeedOf(signature);
}

std::string MissingSubject(const std::string& signature, const Observation& seen) {
  const std::string_view oracle = std::string_view(signature).substr(0, signature.find('/'));
  std::vector<std::string_view> words = Split(std::string_view(signature).substr(signature.find('/') + 1), ' ');
  // The signature is "refused/METHOD RESOURCE FIELD".
  if (oracle == "refused")
    return words.size() > 1 && IsMethod(words[0]) ? MissingResource(words[1], seen) : "write of this form";
  if (oracle == "resync" || oracle == "recovers" || oracle == "differs")
    return MissingKind(words, oracle == "differs", seen);
  const std::optional<Need> need = NeedOf(signature);
  if (!need || (need->kind.empty() && need->field.empty())) return "";
  const auto meets_need = [&need](const Change& change) {
    return (need->kind.empty() || change.after["kind"].AsString() == need->kind) &&
           (need->field.empty() || HasField(change.after, need->field));
  };
  if (std::ranges::any_of(seen.changes, meets_need)) return "";
  return (need->kind.empty() ? "object" : need->kind) +
         (need->field.empty() ? "" : " with " + std::string(need->field));
}

}  // namespace kp::hunt
