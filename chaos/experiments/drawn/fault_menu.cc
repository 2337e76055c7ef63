#include "chaos/experiments/drawn/fault_menu.h"

#include <algorithm>
#include <map>
#include <set>

#include "chaos/agent/orders.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/forecast/agent_check.h"
#include "chaos/faults/quorum_budget.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/counted.h"
#include "reference/api/views/node.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Value;

// Each fault ends long before a node counts as lost. A kill is short, because the kubelet delays each further restart
// of a container twice as long. The packets of the controller manager and the scheduler are those of their node.
constexpr char kDrawnFaults[] = R"(
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: conform}
spec:
  about: The faults of `kubeproof conform --faults`, which injects one at a time.
  steadyState: [{name: the API server responds, object: {apiVersion: v1, kind: Namespace, name: default}}]
  faults:
  - {name: kill-apiserver, fault: kill, target: apiserver, for: 4s}
  - {name: pause-apiserver, fault: pause, target: apiserver, for: 5s-20s}
  - {name: partition-apiserver, fault: partition, target: apiserver, for: 5s-20s}
  - {name: kill-etcd, fault: kill, target: store, for: 4s}
  - {name: pause-etcd, fault: pause, target: store, for: 5s-20s}
  - {name: partition-etcd, fault: partition, target: store, for: 5s-20s}
  - {name: kill-controller-manager, fault: kill, target: controller-manager, count: 1, for: 4s}
  - {name: pause-controller-manager, fault: pause, target: controller-manager, count: 1, for: 5s-20s}
  - {name: kill-scheduler, fault: kill, target: scheduler, count: 1, for: 4s}
  - {name: pause-scheduler, fault: pause, target: scheduler, count: 1, for: 5s-20s}
  - {name: kill-kubelet, fault: kill, objects: {kind: Node}, component: kubelet, for: 5s-20s}
  - {name: pause-kubelet, fault: pause, objects: {kind: Node}, component: kubelet, for: 5s-20s}
  - {name: partition-node, fault: partition, objects: {kind: Node}, for: 5s-20s}
)";

constexpr size_t kMostNamedVictims = 5;

// Each fault is routed alone, because only those of the API server and etcd must do without renewals.
PlannedBreak ForAgents(Experiment experiment, size_t index) {
  experiment.faults = {experiment.faults[index]};
  experiment.UseAgents();
  return experiment.faults[0];
}

bool IsEtcd(const Value& pod) { return pod["metadata"]["labels"]["component"] == Value("etcd"); }

bool IsInUse(const Value& lease, WallTime now) {
  const auto renewed = ParseRfc3339(lease["spec"]["renewTime"].AsString());
  return renewed.ok() && now - *renewed < 1min;
}

class FaultSurvey {
 public:
  explicit FaultSurvey(fixtures::Cluster& cluster) : cluster_(cluster) {}

  Result<FaultMenu> Run() {
    if (Status read = Read(); !read.ok()) return read;
    const Experiment all = *Experiment::Parse(kDrawnFaults);
    menu_.experiment = all;
    for (size_t i = 0; i < all.faults.size(); ++i) {
      const std::string& name = all.faults[i].name;
      Offer({.target = name.substr(name.find('-') + 1), .plan = ForAgents(all, i)});
    }
    for (const auto& [why, what] : left_out_)
      menu_.limits.push_back("the faults spare " + Join({what.begin(), what.end()}, ", ") + ", because " + why);
    if (menu_.offers.empty()) return Status(Code::kUnimplemented, "no fault is possible: " + Join(menu_.limits, "; "));
    return menu_;
  }

 private:
  Status Read() {
    const auto agents = AwaitList(cluster_, AgentRef(""));
    if (!agents.ok()) return agents.status();
    if (agents->empty()) {
      return {Code::kUnimplemented, "the cluster's nodes have no agents; see `kubeproof chaos agent install --help`"};
    }
    for (const Value& lease : agents->items()) agents_.insert(lease["metadata"]["name"].str());
    const auto nodes = AwaitList(cluster_, {client::kNodes, "", "", ""});
    if (!nodes.ok()) return nodes.status();
    nodes_ = *nodes;
    const auto pods = ListControlPlane(cluster_);
    if (!pods.ok()) return pods.status();
    pods_ = *pods;
    for (const Value& pod : pods_.items()) menu_.pods.push_back(pod["metadata"]["name"].str());
    for (const char* name : {"kube-controller-manager", "kube-scheduler"}) {
      const auto lease = FetchObject(cluster_, {client::kLeases, "kube-system", name, ""});
      if (lease.ok() && IsInUse(*lease, cluster_.env().Wall())) menu_.leases.emplace_back(name);
    }
    return Status::Ok();
  }

  // Whether a majority of etcd is left without its members on this node.
  bool KeepsQuorumWithout(const std::string& node) const {
    std::vector<std::string> members;
    std::vector<std::string> lost;
    for (const Value& pod : pods_.items()) {
      if (!IsEtcd(pod)) continue;
      members.push_back("store-" + std::to_string(members.size()));
      if (pod["spec"]["nodeName"].AsString() == node) lost.push_back(members.back());
    }
    QuorumBudget budget(members);
    return std::ranges::all_of(lost, [&budget](const std::string& member) {
      const bool is_allowed = budget.Allows({FaultKind::kKill, member});
      budget.Charge({FaultKind::kKill, member});
      return is_allowed;
    });
  }

  // Where etcd runs outside of pods, as in k3s, its members are usually on these nodes.
  bool MayHideEtcd(const Value& node) const {
    const auto has_role = [&node](const char* role) {
      return node["metadata"]["labels"].Has(std::string("node-role.kubernetes.io/") + role);
    };
    const auto runs_there = [&node](const Value& pod) { return pod["spec"]["nodeName"] == node["metadata"]["name"]; };
    return std::ranges::none_of(pods_.items(), IsEtcd) &&
           (has_role("control-plane") || has_role("master") || has_role("etcd") ||
            std::ranges::any_of(pods_.items(), runs_there));
  }

  // The reason why the fault must not hit this pod or node, or "".
  std::string ObstacleFor(const FaultOffer& offer, const Candidate& victim) const {
    if (!agents_.contains(victim.node)) return "no agent runs there";
    if (offer.plan.node->on_nodes && !api::NodeView(victim.object).IsReady()) return "they were not ready";
    if (offer.target != "etcd" && offer.target != "node") return "";
    if (!KeepsQuorumWithout(victim.node)) return "etcd would lose its quorum";
    return offer.target == "node" && MayHideEtcd(victim.object) ? "they may run members of etcd" : "";
  }

  void Refuse(const FaultOffer& offer, const Status& why) {
    menu_.limits.push_back(offer.name() + " is not possible (" + why.message() + ")");
  }

  void Offer(FaultOffer offer) {
    const NodeBreakPlan& plan = *offer.plan.node;
    const Safety safety = menu_.experiment.safety.On(fixtures::Backend::kRemote);
    const auto found = FindCandidates(plan, safety, {plan.on_nodes ? nodes_ : pods_});
    if (!found.ok()) {
      if (found.status().code() != Code::kNotFound || plan.on_nodes) return Refuse(offer, found.status());
      left_out_["the cluster shows no such running pods in kube-system"].insert(offer.target);
      return;
    }
    std::map<std::string, size_t> spared;
    for (const Candidate& victim : *found) {
      const std::string obstacle = ObstacleFor(offer, victim);
      if (obstacle.empty()) offer.victims.push_back(victim);
      if (!obstacle.empty()) ++spared[obstacle];
    }
    for (const auto& [why, count] : spared) {
      left_out_[why].insert(Counted(count, plan.on_nodes ? offer.target : offer.target + " pod"));
    }
    if (offer.victims.empty()) return;
    if (const auto able = CheckAgents(plan, offer.victims, cluster_); !able.ok()) return Refuse(offer, able.status());
    menu_.offers.push_back(std::move(offer));
  }

  fixtures::Cluster& cluster_;
  std::set<std::string> agents_;  // by their nodes
  Value nodes_;
  Value pods_;
  std::map<std::string, std::set<std::string>> left_out_;  // by the reason
  FaultMenu menu_;
};

}  // namespace

std::string FaultMenu::ToText() const {
  std::vector<std::string> lines = {"each test meets one of these faults at a time, drawn from the seed:"};
  for (const FaultOffer& offer : offers) {
    std::vector<std::string> names;
    for (const Candidate& victim : offer.victims) {
      if (names.size() <= kMostNamedVictims) names.push_back(names.size() < kMostNamedVictims ? victim.name : "...");
    }
    lines.push_back("  " + offer.name() + " for " + offer.plan.lasts.ToString() + ": " +
                    (names.size() > 1 ? "one of " : "") + Join(names, ", "));
  }
  for (const std::string& limit : limits) lines.push_back("  limit: " + limit);
  return Join(lines, "\n");
}

Result<FaultMenu> SurveyFaults(fixtures::Cluster& cluster) { return FaultSurvey(cluster).Run(); }

Result<Value> ListControlPlane(fixtures::Cluster& cluster) {
  return AwaitList(cluster, {client::kPods, "kube-system", "", ""},
                   {.label_selector = "component in (etcd,kube-apiserver,kube-controller-manager,kube-scheduler)"});
}

}  // namespace kp::chaos
