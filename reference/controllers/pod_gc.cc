// Deletes pods that no kubelet can end: those of nodes that are gone or out of service, and terminating ones that never
// had a node. Also the oldest pods that have ended, where there are too many. Source: kubernetes pkg/controller/podgc.
#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "reference/api/policy/disruption.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"

namespace kp::controllers {
namespace {

using api::NodeView;
using api::Obj;
using api::PodView;
using api::Value;
using client::kNodes;
using client::kPods;

constexpr std::string_view kReason = "DeletionByPodGC";
// So long a node must have been missing: one that comes back in time keeps its pods.
constexpr Duration kQuarantine = 40s;
// So long an unscheduled pod stays terminating before it is marked as failed. Upstream takes up to 20 seconds.
constexpr Duration kUnscheduledDelay = 2s;
// How often the pods that have ended are counted, at most.
constexpr Duration kCountEvery = 20s;
// The key that stands for all of them. Those of pods begin with a namespace.
constexpr std::string_view kEnded = "ended";

// An administrator says by a taint that the node is shut down.
// Source: https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
bool IsOutOfService(const NodeView& node) {
  return !node.IsReady() && std::ranges::any_of(node.Taints(), [](const api::TaintView& taint) {
    return taint.Key() == "node.kubernetes.io/out-of-service";
  });
}

// A kubelet may still report such a pod as running, but the condition stays.
bool IsFailed(const PodView& pod) {
  return pod.HasEnded() || api::ConditionView(pod.Condition("DisruptionTarget")).Reason() == kReason;
}

Write MarkFailed(const PodView& pod, bool orphaned, WallTime now) {
  Value status = Obj({{"phase", "Failed"}});
  if (orphaned) {
    const Value condition = api::DisruptionTarget(kReason, "PodGC: node no longer exists", now);
    status = status.With("conditions", api::Arr({condition.With("observedGeneration", pod.Generation())}));
  }
  const Value patch = Obj({{"metadata", Obj({{"uid", pod.Uid()}})}, {"status", status}});
  return Write::Patch(client::RefTo(kPods, pod.object(), "status"), client::PatchType::kStrategic, patch);
}

class PodGcController : public Controller {
 public:
  explicit PodGcController(int64_t ended_pods) : ended_pods_(ended_pods) {}

  std::string_view name() const override { return "pod-garbage-collector"; }
  std::vector<Watch> watches() const override {
    const auto on_node = [this](const Change& change, const ClusterView& view, Keys& keys) {
      if (!change.now.is_null()) missing_.erase(std::string(NodeView(change.now).Name()));
      WakePodsOfLost(change, view, keys);
    };
    return {{kPods, WakeBoundOrEnding}, {kPods, WakeEnded}, {kNodes, on_node}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    if (key == kEnded) return DeleteSurplus(view);
    Plan plan;
    const PodView pod(view.Get(kPods, key));
    const std::string name(pod.NodeName());
    const NodeView node(view.Get(kNodes, name));
    const bool orphaned = !name.empty() && node.IsAbsent();
    const bool abandoned = pod.IsBeingDeleted() && (name.empty() || IsOutOfService(node));
    if (!orphaned && !abandoned) return plan;
    if (orphaned && IsInQuarantine(name, view.steady(), plan)) return plan;
    if (name.empty() && !IsFailed(pod) && now < *pod.DeletionTimestamp() + kUnscheduledDelay) {
      plan.RequeueAfter(*pod.DeletionTimestamp() + kUnscheduledDelay - now);
      return plan;
    }
    if (orphaned) plan.guards.push_back(ObjectIsAbsent{{kNodes, "", name, ""}});
    if (IsFailed(pod)) {
      plan.writes.push_back(Write::DeleteThis(kPods, pod.object(), {.grace_period_seconds = 0}));
    } else {
      plan.writes.push_back(MarkFailed(pod, orphaned, now));
      plan.requeue_after = Duration(1ms);
    }
    return plan;
  }

 private:
  bool IsInQuarantine(const std::string& node, Time now, Plan& plan) const {
    const Duration left = missing_.try_emplace(node, now).first->second + kQuarantine - now;
    if (left > Duration(0)) plan.RequeueAfter(left);
    return left > Duration(0);
  }

  // Evicted ones go first, and then the oldest.
  Plan DeleteSurplus(const ClusterView& view) const {
    Plan plan;
    if (ended_pods_ <= 0) return plan;
    const Time now = view.steady();
    if (counted_ && now < *counted_ + kCountEvery) {
      plan.RequeueAfter(*counted_ + kCountEvery - now);
      return plan;
    }
    counted_ = now;
    std::vector<PodView> ended = view.List<PodView>(kPods, "");
    std::erase_if(ended, [](const PodView& pod) { return !pod.HasEnded() || pod.IsBeingDeleted(); });
    const int64_t surplus = static_cast<int64_t>(ended.size()) - ended_pods_;
    if (surplus <= 0) return plan;
    std::ranges::sort(ended, {}, [](const PodView& pod) {
      return std::tuple(pod.Reason() != "Evicted", pod.CreationTimestamp(), pod.Name());
    });
    for (int64_t i = 0; i < surplus; ++i) {
      const Value& pod = ended[static_cast<size_t>(i)].object();
      plan.writes.push_back(Write::DeleteThis(kPods, pod, {.grace_period_seconds = 0}));
    }
    return plan;
  }

  static void WakeEnded(const Change& change, const ClusterView& /*view*/, Keys& keys) {
    if (PodView(change.now).HasEnded() && !PodView(change.old).HasEnded()) keys.emplace(kEnded);
  }

  static void WakeBoundOrEnding(const Change& change, const ClusterView& view, Keys& keys) {
    const PodView before(change.old);
    const PodView pod(change.now);
    const bool is_bound = !pod.NodeName().empty() && before.NodeName().empty();
    const bool is_ending = pod.IsBeingDeleted() && !before.IsBeingDeleted();
    if (is_bound || is_ending) WakeItself(change, view, keys);
  }

  static void WakePodsOfLost(const Change& change, const ClusterView& view, Keys& keys) {
    const bool is_lost =
        change.now.is_null() || (IsOutOfService(NodeView(change.now)) && !IsOutOfService(NodeView(change.old)));
    if (!is_lost) return;
    const NodeView node(change.object());
    for (const PodView& pod : view.PodsOn(node.Name())) keys.insert(client::KeyOf(pod.object()));
  }

  const int64_t ended_pods_;
  // Observations, not decisions: after a restart the time begins again.
  mutable std::map<std::string, Time> missing_;  // nodes, and since when
  mutable std::optional<Time> counted_;
};

}  // namespace

std::unique_ptr<Controller> MakePodGcController(const ControllerOptions& options) {
  return std::make_unique<PodGcController>(options.ended_pods);
}

}  // namespace kp::controllers
