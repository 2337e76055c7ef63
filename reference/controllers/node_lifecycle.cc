// Notices nodes that no longer report: marks their conditions as Unknown and their pods as not ready, and taints them,
// so that their pods move. The taints for other conditions and for a cordon come from here, too.
// Source: kubernetes pkg/controller/nodelifecycle.
#include <algorithm>
#include <map>

#include "reference/api/views/lease.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/conditions.h"
#include "reference/controllers/nodes/node_taints.h"

namespace kp::controllers {
namespace {

using api::ConditionView;
using api::NodeView;
using api::PodView;
using api::Value;
using client::kLeases;
using client::kNodes;
using client::kPods;

// The key for a look at all nodes. No node can have this name.
constexpr std::string_view kAll = "*";

Value UnknownConditions(const NodeView& node, WallTime now) {
  Value conditions = node.NodeStatus()["conditions"];
  for (std::string_view type : {"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"}) {
    const ConditionView old(node.Condition(type));
    if (old.Status() == "Unknown") continue;
    const Value unknown =
        old.IsAbsent()
            ? NewCondition(type, "Unknown", "NodeStatusNeverUpdated", "Kubelet never posted node status.", now)
            : NewCondition(type, "Unknown", "NodeStatusUnknown", "Kubelet stopped posting node status.", now);
    const std::string heartbeat =
        old.LastHeartbeatTime().empty() ? FormatRfc3339(now) : std::string(old.LastHeartbeatTime());
    conditions = WithCondition(conditions, unknown.With("lastHeartbeatTime", heartbeat));
  }
  return conditions;
}

// Nodes of one zone lose their pods one after another.
std::string ZoneOf(const NodeView& node) {
  return std::string(node.Label("topology.kubernetes.io/region")) + "/" + std::string(node.Zone());
}

void SetTaints(const NodeView& node, const Value& taints, Plan& plan) {
  const Value& old = node.Spec()["taints"];
  if (taints == old || (taints.empty() && old.empty())) return;
  plan.writes.push_back(
      Write::Update(client::RefTo(kNodes, node.object()), node.object().With({"spec", "taints"}, taints)));
}

class NodeLifecycleController : public Controller {
 public:
  explicit NodeLifecycleController(const NodeLifecycleOptions& options)
      : options_(options), evictions_(options.evictions) {}

  std::string_view name() const override { return "node-lifecycle"; }
  std::vector<Watch> watches() const override { return {{kNodes, WakeNode}, {kLeases}, {kPods}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    return key == kAll ? LookAtAll(view, now) : Follow(view, NodeView(view.Get(kNodes, key)), now);
  }

 private:
  static void WakeNode(const Change& change, const ClusterView& view, Keys& keys) {
    WakeItself(change, view, keys);
    // From then on this key returns by itself.
    if (change.old.is_null()) keys.emplace(kAll);
  }

  // What follows at once from the conditions of one node.
  Plan Follow(const ClusterView& view, const NodeView& node, WallTime now) const {
    Plan plan;
    SetTaints(node, TaintsByConditions(node, now), plan);
    const ConditionView ready(node.Condition("Ready"));
    if (ready.IsAbsent() || ready.IsTrue()) return plan;
    MarkPodsNotReady(view, node.Name(), now, plan);
    plan.requeue_after = options_.monitor_period;
    return plan;
  }

  // Which nodes are silent, and which lose their pods: that depends on how many are silent.
  Plan LookAtAll(const ClusterView& view, WallTime now) const {
    Plan plan;
    plan.requeue_after = options_.monitor_period;
    std::erase_if(heartbeats_, [&](const auto& entry) { return view.Get(kNodes, entry.first).is_null(); });
    std::map<std::string, ZoneNodes> zones;
    std::vector<NodeView> judged;  // the others have just got another status, and are judged by it next time
    for (const NodeView& node : view.List<NodeView>(kNodes, "")) {
      const bool silent = IsSilent(view, node);
      const bool changed = silent && MarkUnknown(node, now, plan);
      // Nearly all nodes are ready and have no taint to lose.
      if (!changed && !(node.IsReady() && node.Spec()["taints"].empty())) judged.push_back(node);
      if (node.Labels().Has("node.kubernetes.io/exclude-disruption")) continue;
      ZoneNodes& zone = zones[ZoneOf(node)];
      ++(!silent && node.IsReady() ? zone.ready : zone.not_ready);
    }
    const bool had_fallen = evictions_.all_fallen();
    evictions_.Observe(zones, view.steady());
    // While no node could be heard it was probably this process that was cut off: all get the whole grace period again.
    if (had_fallen && !evictions_.all_fallen()) {
      for (auto& [name, heartbeat] : heartbeats_) heartbeat.seen = view.steady();
    }
    PlanEvictions(std::move(judged), view.steady(), now, plan);
    return plan;
  }

  // False when its conditions say so already.
  static bool MarkUnknown(const NodeView& node, WallTime now, Plan& plan) {
    const Value conditions = UnknownConditions(node, now);
    if (conditions == node.NodeStatus()["conditions"]) return false;
    plan.SetStatus(kNodes, node.object(), node.NodeStatus().With("conditions", conditions));
    if (node.IsReady()) {
      plan.Record(node.object(), "Normal", "NodeNotReady",
                  "Node " + std::string(node.Name()) + " status is now: NodeNotReady");
    }
    return true;
  }

  void PlanEvictions(std::vector<NodeView> nodes, Time steady, WallTime now, Plan& plan) const {
    // Those that have waited longest come first.
    std::ranges::stable_sort(
        nodes, {}, [](const NodeView& node) { return ConditionView(node.Condition("Ready")).LastTransitionTime(); });
    for (const NodeView& node : nodes) {
      const ConditionView ready(node.Condition("Ready"));
      if (ready.IsAbsent()) continue;
      const bool stays = ready.IsTrue() || evictions_.all_fallen();
      if (!stays && !IsEvicting(node) && !evictions_.Take(ZoneOf(node), steady)) continue;
      SetTaints(node, TaintsByReady(node, stays ? "True" : ready.Status(), now), plan);
    }
  }

  // Judged by when this process last saw the heartbeat change. The clocks of nodes, which may be skewed, play no part,
  // nor does a wall clock that is set here.
  bool IsSilent(const ClusterView& view, const NodeView& node) const {
    const ConditionView ready(node.Condition("Ready"));
    const api::LeaseView lease(view.Get(kLeases, "kube-node-lease", node.Name()));
    const std::string value = std::string(lease.RenewTime()) + "|" + std::string(ready.LastHeartbeatTime());
    Heartbeat& last = heartbeats_[std::string(node.Name())];
    if (last.value != value) last = {value, view.steady()};
    return view.steady() - last.seen > (ready.IsAbsent() ? options_.startup_grace_period : options_.grace_period);
  }

  static void MarkPodsNotReady(const ClusterView& view, std::string_view node, WallTime now, Plan& plan) {
    for (const PodView& pod : view.PodsOn(node)) {
      if (!pod.IsReady()) continue;
      const Value condition =
          pod.Condition("Ready").With("status", "False").With("lastTransitionTime", FormatRfc3339(now));
      const Value conditions = WithCondition(pod.PodStatus()["conditions"], condition);
      plan.SetStatus(kPods, pod.object(), pod.PodStatus().With("conditions", conditions));
    }
  }

  struct Heartbeat {
    std::string value;
    Time seen{};
  };
  NodeLifecycleOptions options_;
  // Observations, not decisions: losing them in a restart only makes the next judgement later.
  mutable std::map<std::string, Heartbeat> heartbeats_;
  mutable ZoneEvictions evictions_;
};

}  // namespace

std::unique_ptr<Controller> MakeNodeLifecycleController(const ControllerOptions& options) {
  return std::make_unique<NodeLifecycleController>(options.node_lifecycle);
}

}  // namespace kp::controllers
