// ReplicaSets (apps/v1), and the older ReplicationControllers (v1): keeps as many pods as each of them asks for.
//
// This is where pods of a Deployment come from. The API server has stored a ReplicaSet, and the watch of this process
// has received it. A changed ReplicaSet wakes itself, as `watches` says, so ControllerRunner calls Reconcile with its
// key, "namespace/name". Reconcile compares what is asked for with what is there and returns the difference as a plan:
// pods to create or delete, and a new status. The runner sends these writes to the API server, and calls Reconcile
// again when a watch shows their effects. Next, the scheduler chooses a node for each new pod.
//
// Source: kubernetes pkg/controller/replicaset.
#include <algorithm>
#include <optional>
#include <vector>

#include "reference/api/selectors/selector.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/conditions.h"
#include "reference/controllers/framework/deletion_order.h"
#include "reference/controllers/framework/ownership.h"
#include "reference/controllers/framework/pod_control.h"
#include "reference/controllers/framework/strict_budget.h"

namespace kp::controllers {
namespace {

using api::PodView;
using api::Value;
using api::WorkloadView;
using client::kPods;
using client::kReplicaSets;

// So many pods are created or deleted at once: BurstReplicas of Kubernetes.
constexpr int64_t kBurst = 500;
// The condition that says why the server refuses pods.
constexpr std::string_view kReplicaFailure = "ReplicaFailure";

class ReplicaSetController : public Controller {
 public:
  // `sets` are ReplicaSets or ReplicationControllers, which differ only in how they write their selector.
  ReplicaSetController(std::string_view name, const client::Resource& sets) : name_(name), sets_(sets) {}

  std::string_view name() const override { return name_; }

  std::vector<Watch> watches() const override {
    return {{sets_, WakeItself}, {kPods, WakeOwner(sets_)}, {client::kPodDisruptionBudgets, WakeHeldBack(sets_)}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const WorkloadView set(view.Get(sets_, key));
    if (set.IsAbsent()) return plan;  // the garbage collector deletes its pods
    // The pods that it owns and selects. The plan adopts matching pods without an owner, and releases its own that no
    // longer match.
    const std::optional<std::vector<Value>> claimed = Claim(view, kPods, set.object(), plan);
    if (!claimed) return plan;
    std::vector<PodView> pods(claimed->begin(), claimed->end());
    std::erase_if(pods, [](const PodView& pod) { return pod.IsBeingDeleted(); });
    if (!set.IsBeingDeleted()) {
      const int64_t wanted = set.Replicas();
      const auto have = static_cast<int64_t>(pods.size());
      if (have < wanted) CreatePods(set, wanted - have, plan);
      if (have > wanted) DeletePods(view, set, pods, have - wanted, now, plan);
    }
    const Value status = StatusOf(set, pods, now, plan);
    UpdateStatus(set,
                 sets_ == kReplicaSets ? WithTerminatingReplicas(set, status, claimed->size() - pods.size()) : status,
                 now, plan);
    return plan;
  }

 private:
  static void CreatePods(const WorkloadView& set, int64_t count, Plan& plan) {
    const Value pod = PodFromTemplate(set);
    for (int64_t i = 0; i < std::min(count, kBurst); ++i) plan.writes.push_back(CreatePod(set.object(), pod));
  }

  // Those that serve least go first, and of equal ones those whose node has most pods of the same Deployment.
  static void DeletePods(const ClusterView& view, const WorkloadView& set, const std::vector<PodView>& pods,
                         int64_t count, WallTime now, Plan& plan) {
    const std::vector<PodView> ordered = InDeletionOrder(pods, RelatedPods(view, set), now);
    for (int64_t i = 0; i < std::min(count, kBurst); ++i) {
      const PodView& pod = ordered[static_cast<size_t>(i)];
      plan.writes.push_back(WithinStrictBudgets(view, pod, DeletePod(set.object(), pod)));
    }
  }

  // The pods of all ReplicaSets that have the same controller as this one.
  static std::vector<PodView> RelatedPods(const ClusterView& view, const WorkloadView& set) {
    std::vector<api::Selector> selectors;
    for (const Value& sibling : view.ControlledBy(kReplicaSets, set.ControllerUid())) {
      auto selector = api::Selector::FromLabelSelector(WorkloadView(sibling).Selector());
      if (selector.ok()) selectors.push_back(std::move(*selector));
    }
    std::vector<PodView> pods = view.List<PodView>(kPods, set.Namespace());
    std::erase_if(pods, [&](const PodView& pod) {
      return std::ranges::none_of(selectors, [&](const auto& selector) { return selector.Matches(pod.Labels()); });
    });
    return pods;
  }

  // A server before 1.35 drops this count, so its absence alone is no reason for another write.
  static Value WithTerminatingReplicas(const WorkloadView& set, const Value& status, size_t count) {
    return status == set.WorkloadStatus() ? status : status.With("terminatingReplicas", count);
  }

  void UpdateStatus(const WorkloadView& set, const Value& status, WallTime now, Plan& plan) const {
    plan.SetStatus(sets_, set.object(), status);
    // The status if the server refuses a pod. The first reason stays, as the next one differs only in the pod's name.
    const Value& known = set.Condition(kReplicaFailure);
    const Value failure = known.is_null() ? NewCondition(kReplicaFailure, "True", "FailedCreate", "", now) : known;
    const Value failed = status.With("conditions", WithCondition(status["conditions"], failure));
    if (failed == set.WorkloadStatus()) return;
    plan.if_refused = RefusalReport{Write::UpdateStatus(sets_, set.object(), failed),
                                    std::string(known.is_null() ? kReplicaFailure : "")};
  }

  // Counts of zero are left out, as the server stores them.
  static Value StatusOf(const WorkloadView& set, const std::vector<PodView>& pods, WallTime now, Plan& plan) {
    int64_t fully_labeled = 0;
    int64_t ready = 0;
    int64_t available = 0;
    // Pods of one template mostly share their labels.
    const Value* labels = nullptr;
    bool is_fully_labeled = false;
    for (const PodView& pod : pods) {
      if (labels == nullptr || !labels->SameNode(pod.Labels())) is_fully_labeled = IsFullyLabeled(set, pod);
      labels = &pod.Labels();
      fully_labeled += is_fully_labeled;
      ready += pod.IsReady();
      const std::optional<Duration> wait = TimeUntilAvailable(pod, set.MinReadySeconds(), now);
      if (wait == Duration(0)) ++available;
      if (wait > Duration(0)) plan.RequeueAfter(*wait);
    }
    Value status = api::Obj({{"replicas", pods.size()}, {"observedGeneration", set.Generation()}});
    if (fully_labeled > 0) status = status.With("fullyLabeledReplicas", fully_labeled);
    if (ready > 0) status = status.With("readyReplicas", ready);
    if (available > 0) status = status.With("availableReplicas", available);
    const Value conditions = WithoutCondition(set.WorkloadStatus()["conditions"], kReplicaFailure);
    return conditions.empty() ? status : status.With("conditions", conditions);
  }

  // It has all labels of the template, which may have changed since the pod was created.
  static bool IsFullyLabeled(const WorkloadView& set, const PodView& pod) {
    return std::ranges::all_of(api::MetadataView(set.Template()).Labels().members(),
                               [&](const api::Member& label) { return pod.Labels()[label.key.text()] == label.value; });
  }

  const std::string_view name_;
  const client::Resource& sets_;
};

}  // namespace

std::unique_ptr<Controller> MakeReplicaSetController(const ControllerOptions&) {
  return std::make_unique<ReplicaSetController>("replicaset", kReplicaSets);
}

std::unique_ptr<Controller> MakeReplicationController(const ControllerOptions&) {
  return std::make_unique<ReplicaSetController>("replicationcontroller", client::kReplicationControllers);
}

}  // namespace kp::controllers
