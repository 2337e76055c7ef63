// Evicts pods that do not tolerate a NoExecute taint of their node, after tolerationSeconds where these are given.
// Source: kubernetes pkg/controller/tainteviction.
#include <algorithm>
#include <map>
#include <optional>

#include "reference/api/policy/disruption.h"
#include "reference/api/selectors/toleration.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/strict_budget.h"

namespace kp::controllers {
namespace {

using api::NodeView;
using api::Obj;
using api::PodView;
using api::TaintView;
using api::TolerationView;
using api::Value;
using client::kNodes;
using client::kPods;

// Of several tolerations that match the taint the first one counts, as in Kubernetes.
std::optional<TolerationView> UsedToleration(const PodView& pod, const TaintView& taint) {
  for (const TolerationView toleration : pod.Tolerations()) {
    if (api::Tolerates(toleration.value(), taint.value())) return toleration;
  }
  return std::nullopt;
}

// How long the pod may stay; nothing: for ever.
std::optional<Duration> ToleratedTime(const PodView& pod, const NodeView& node) {
  std::optional<Duration> shortest;
  for (const TaintView taint : node.Taints()) {
    if (!taint.IsNoExecute()) continue;
    const std::optional<TolerationView> toleration = UsedToleration(pod, taint);
    if (toleration && !toleration->TolerationSeconds()) continue;
    const int64_t seconds = toleration ? *toleration->TolerationSeconds() : 0;
    const Duration time = std::chrono::seconds(std::max<int64_t>(0, seconds));
    shortest = std::min(shortest.value_or(time), time);
  }
  return shortest;
}

bool IsMarked(const PodView& pod) {
  const api::ConditionView condition = pod.Condition("DisruptionTarget");
  return condition.IsTrue() && condition.Reason() == "DeletionByTaintManager";
}

class TaintEvictionController : public Controller {
 public:
  std::string_view name() const override { return "taint-eviction"; }
  std::vector<Watch> watches() const override {
    return {{kPods, WakeBound}, {kNodes, WakePodsOfTainted}, {client::kPodDisruptionBudgets, WakeHeldBack(kPods)}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const PodView pod(view.Get(kPods, key));
    const NodeView node(view.Get(kNodes, pod.NodeName()));
    std::optional<Duration> time;
    if (!pod.IsAbsent()) time = ToleratedTime(pod, node);
    if (!time) {
      const auto pending = tainted_since_.extract(key);
      const bool is_spared = pending && pending.mapped().uid == pod.Uid() && !pod.IsBeingDeleted() && !node.IsAbsent();
      if (is_spared) plan.Record(pod.object(), "Normal", "TaintManagerEviction", "Cancelling deletion of Pod " + key);
      return plan;
    }
    Since& since = tainted_since_[key];
    if (since.uid != pod.Uid()) since = {std::string(pod.Uid()), view.steady()};
    if (since.at + *time > view.steady()) {
      plan.requeue_after = since.at + *time - view.steady();
      return plan;
    }
    if (!IsMarked(pod)) {
      const Value condition =
          api::DisruptionTarget("DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint", now)
              .With("observedGeneration", pod.Generation());
      const Value patch =
          Obj({{"metadata", Obj({{"uid", pod.Uid()}})}, {"status", Obj({{"conditions", api::Arr({condition})}})}});
      plan.writes.push_back(
          Write::Patch(client::RefTo(kPods, pod.object(), "status"), client::PatchType::kStrategic, patch));
      plan.requeue_after = Duration(1ms);
      return plan;
    }
    if (pod.IsBeingDeleted()) return plan;
    Write write = Write::DeleteThis(kPods, pod.object());
    write.event = EventNote{pod.object(), "Normal", "TaintManagerEviction", "Marking for deletion Pod " + key};
    plan.writes.push_back(WithinStrictBudgets(view, pod, std::move(write)));
    return plan;
  }

 private:
  static void WakeBound(const Change& change, const ClusterView& view, Keys& keys) {
    const PodView pod(change.now);
    const bool is_gone = change.now.is_null();  // then its time is forgotten
    const bool changed = !pod.NodeName().empty() && PodView(change.old).Spec() != pod.Spec();
    if (is_gone || changed) WakeItself(change, view, keys);
  }

  static void WakePodsOfTainted(const Change& change, const ClusterView& view, Keys& keys) {
    if (NodeView(change.old).Spec()["taints"] == NodeView(change.now).Spec()["taints"]) return;
    const NodeView node(change.object());
    for (const PodView& pod : view.PodsOn(node.Name())) keys.insert(client::KeyOf(pod.object()));
  }

  struct Since {
    std::string uid;
    Time at{};
  };
  // Since when this process has known of a taint that ends the pod's stay, which is how Kubernetes counts: taints that
  // users add have no time. Losing it in a restart only makes an eviction later.
  mutable std::map<std::string, Since> tainted_since_;
};

}  // namespace

std::unique_ptr<Controller> MakeTaintEvictionController(const ControllerOptions&) {
  return std::make_unique<TaintEvictionController>();
}

}  // namespace kp::controllers
