#include "chaos/experiments/drawn/recovery_check.h"

#include <algorithm>
#include <map>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Value;

// Longer than the three seconds in which kubeadm's readiness probes notice a failure.
constexpr Duration kSteadyTime = 5s;
constexpr Duration kBetweenHealthPolls = 500ms;

std::string TroubleOfPods(fixtures::Cluster& cluster, const FaultMenu& menu, const Aftermath& aftermath) {
  const auto pods = ListControlPlane(cluster);
  if (!pods.ok()) return "the API server does not list pods: " + pods.status().message();
  for (const std::string& name : menu.pods) {
    const auto& items = pods->items();
    const auto pod = std::ranges::find(items, name, [](const Value& each) { return each["metadata"]["name"].str(); });
    if (pod == items.end()) return "the pod kube-system/" + name + " is gone";
    if (!api::PodView(*pod).IsReady()) return "the pod kube-system/" + name + " is not ready";
    const auto is_old = [&aftermath](const Value& status) {
      return std::ranges::count(aftermath.old_containers.items(), status["containerID"],
                                [](const Value& old) { return old["containerID"]; }) > 0;
    };
    if (name == aftermath.killed_pod && std::ranges::any_of((*pod)["status"]["containerStatuses"].items(), is_old))
      return "the pod kube-system/" + name + " has not been restarted";
  }
  return "";
}

// Sees whether Leases are renewed, without relying on the clocks of their holders.
class Renewals {
 public:
  Renewals(const FaultMenu& menu, const std::string& node) {
    for (const std::string& name : menu.leases) awaited_.push_back({client::kLeases, "kube-system", name, ""});
    if (!node.empty()) awaited_.push_back({client::kLeases, "kube-node-lease", node, ""});
  }

  // Returns the Lease that is still awaited, as a clause, or "".
  std::string Poll(fixtures::Cluster& cluster) {
    std::erase_if(awaited_, [&](const client::ObjectRef& ref) {
      const auto lease = FetchObject(cluster, ref);
      if (!lease.ok()) return lease.status().code() == Code::kNotFound;
      const std::string renewed = (*lease)["spec"]["renewTime"].str();
      return first_seen_.try_emplace(client::PathOf(ref), renewed).first->second != renewed;
    });
    return awaited_.empty() ? "" : "nobody renews the Lease " + awaited_[0].ns + "/" + awaited_[0].name;
  }

 private:
  std::vector<client::ObjectRef> awaited_;
  std::map<std::string, std::string> first_seen_;
};

}  // namespace

std::string FindTrouble(fixtures::Cluster& cluster, const FaultMenu& menu, const Aftermath& aftermath) {
  if (std::string trouble = TroubleOfPods(cluster, menu, aftermath); !trouble.empty()) return trouble;
  if (aftermath.node.empty()) return "";
  const auto node = FetchObject(cluster, {client::kNodes, "", aftermath.node, ""});
  if (node.status().code() == Code::kNotFound) return "";  // an autoscaler may have removed it
  if (!node.ok()) return "the API server does not show the node " + aftermath.node + ": " + node.status().message();
  return api::NodeView(*node).IsReady() ? "" : "the node " + aftermath.node + " is not ready";
}

std::string AwaitRecovery(fixtures::Cluster& cluster, const FaultMenu& menu, const Aftermath& aftermath,
                          Duration budget) {
  const Time deadline = cluster.env().Now() + budget;
  Renewals renewals(menu, aftermath.node);
  Time steady_since = cluster.env().Now();
  while (true) {
    std::string trouble = FindTrouble(cluster, menu, aftermath);
    if (!trouble.empty()) steady_since = cluster.env().Now();
    if (trouble.empty()) trouble = renewals.Poll(cluster);
    const Time now = cluster.env().Now();
    if (trouble.empty() && now - steady_since >= kSteadyTime) return "";
    if (!trouble.empty() && now >= deadline) return trouble;
    cluster.Pump([] { return false; }, kBetweenHealthPolls);
  }
}

}  // namespace kp::chaos
