#include "reference/kubelet/pods/admission.h"

#include <algorithm>

#include "reference/api/policy/host_port.h"
#include "reference/api/policy/quota_use.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/selectors/toleration.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/disk_limits.h"
#include "reference/kubelet/sources/static_pod.h"

namespace kp::kubelet {

using api::NodeView;
using api::PodView;
using api::Quantity;
using api::QuotaUse;
using api::Value;

namespace {

QuotaUse RequestsOf(const PodView& pod) {
  QuotaUse requests = api::PodUse(pod.Spec(), "requests");
  for (const auto& [name, amount] : api::AmountsOf(pod.Overhead())) requests[name] += amount;
  requests["pods"] = Quantity::FromInt(1);
  return requests;
}

std::optional<Refusal> Shortage(const Value& pod, const std::vector<Value>& others,
                                const std::map<std::string, std::string>& resources) {
  const QuotaUse requests = RequestsOf(PodView(pod));
  QuotaUse used;
  if (requests.size() == 1 && requests.contains("pods")) {
    used["pods"] = Quantity::FromInt(static_cast<int64_t>(others.size()));
  } else {
    for (const Value& other : others) {
      for (const auto& [name, amount] : RequestsOf(PodView(other))) used[name] += amount;
    }
  }
  // The first that is short is told, in upstream's order; others follow by name.
  std::vector<std::string> order = {"pods", "cpu", "memory", "ephemeral-storage"};
  for (const auto& [name, amount] : requests) order.push_back(name);
  for (const std::string& name : order) {
    const auto requested = requests.find(name);
    const auto has = resources.find(name);
    if (requested == requests.end() || has == resources.end() || requested->second.IsZero()) continue;
    const Quantity capacity = Quantity::OrZero(has->second);
    if (used[name] + requested->second <= capacity) continue;
    const auto number = [&](const Quantity& amount) {
      return std::to_string(name == "cpu" ? amount.MilliValue() : amount.Value());
    };
    return Refusal{"OutOf" + name, "Node didn't have enough resource: " + name +
                                       ", requested: " + number(requested->second) + ", used: " + number(used[name]) +
                                       ", capacity: " + number(capacity)};
  }
  return std::nullopt;
}

// Others advertise these in the Node object. One that is missing there belongs to the cluster, and is not checked.
// Source: kubernetes pkg/kubelet/lifecycle/predicate.go, removeMissingExtendedResources.
std::optional<Refusal> ShortageOfExtended(const Value& pod, const std::vector<Value>& others, const NodeView& node,
                                          const std::map<std::string, std::string>& own) {
  std::map<std::string, std::string> extended;
  for (const api::Member& member : node.NodeStatus()["capacity"].members()) {
    const std::string name(member.key.text());
    if (!own.contains(name)) extended[name] = member.value.str();
  }
  std::optional<Refusal> shortage = extended.empty() ? std::nullopt : Shortage(pod, others, extended);
  if (shortage) shortage->by_node_object = true;
  return shortage;
}

bool HasOtherSystem(const Value& system) { return !system.is_null() && system.AsString() != "linux"; }

bool WantsTakenPort(const Value& pod, const std::vector<Value>& others) {
  const std::vector<api::HostPort> wanted = api::HostPortsOf(pod);
  const auto is_taken = [&wanted](const api::HostPort& taken) {
    return std::ranges::any_of(wanted, [&](const api::HostPort& want) { return Conflict(want, taken); });
  };
  return !wanted.empty() && std::ranges::any_of(others, [&](const Value& other) {
    return std::ranges::any_of(api::HostPortsOf(other), is_taken);
  });
}

bool IsDrivenOut(const PodView& pod, const NodeView& node) {
  const auto taints = node.Taints();
  return std::any_of(taints.begin(), taints.end(), [&](const Value& taint) {
    return api::TaintView(taint).IsNoExecute() && !api::Tolerated(pod.Spec()["tolerations"], taint);
  });
}

// `predicate` is a plugin of the scheduler's, `message` its own.
Refusal FailedPredicate(const std::string& predicate, const std::string& message) {
  return {predicate, "Predicate " + predicate + " failed: " + message, predicate != "NodePorts"};
}

}  // namespace

std::optional<Refusal> RefusalUnder(const Pressures& pressures, const Value& pod) {
  if (pressures.empty() || IsCriticalPod(pod)) return std::nullopt;
  if (pressures == Pressures{Pressure::kMemory}) {
    static const Value kTaint = api::Obj({{"key", "node.kubernetes.io/memory-pressure"}, {"effect", "NoSchedule"}});
    const bool asks = pod["status"]["qosClass"].AsString() != "BestEffort";
    if (asks || api::Tolerated(pod["spec"]["tolerations"], kTaint)) return std::nullopt;
  }
  std::vector<std::string> names;
  for (const Pressure pressure : pressures) names.emplace_back(ConditionOf(pressure));
  return Refusal{"Evicted", "The node had condition: [" + Join(names, " ") + "]. "};
}

std::optional<Refusal> RefusalFor(const Value& pod, const std::vector<Value>& others, const Value& node,
                                  const std::map<std::string, std::string>& resources) {
  const PodView view(pod);
  if (HasOtherSystem(view.Labels()["kubernetes.io/os"])) {
    return Refusal{"PodOSSelectorNodeLabelDoesNotMatch",
                   "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label"};
  }
  if (HasOtherSystem(view.Spec()["os"]["name"])) {
    return Refusal{"PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS"};
  }
  if (auto shortage = Shortage(pod, others, resources)) return shortage;
  if (auto shortage = ShortageOfExtended(pod, others, NodeView(node), resources)) return shortage;
  const Value& required = view.NodeAffinity()["requiredDuringSchedulingIgnoredDuringExecution"];
  if (!api::AllowsNode(view.NodeSelector(), required, node)) {
    return FailedPredicate("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  }
  if (WantsTakenPort(pod, others)) {
    return FailedPredicate("NodePorts", "node(s) didn't have free ports for the requested pod ports");
  }
  if (!IsStatic(pod) && IsDrivenOut(view, NodeView(node))) {
    return FailedPredicate("TaintToleration", "node(s) had taints that the pod didn't tolerate");
  }
  return std::nullopt;
}

}  // namespace kp::kubelet
