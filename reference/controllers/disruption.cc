// PodDisruptionBudgets (policy/v1): the status of each says how many of its pods may be evicted now.
//
// The API server takes every eviction off that number, and notes the pod in `disruptedPods`. This controller counts
// again when pods change. A pod in that list does not count as healthy: its deletion may not have arrived here yet.
//
// Source: kubernetes pkg/controller/disruption.
#include <algorithm>
#include <vector>

#include "reference/api/policy/disruption_budget.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/disruption_budget.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/workload.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/disruption/expected_pods.h"
#include "reference/controllers/disruption/stale_target.h"
#include "reference/controllers/framework/scaled_amount.h"

namespace kp::controllers {
namespace {

using api::DisruptionBudgetView;
using api::MetadataView;
using api::Obj;
using api::PodView;
using api::Value;
using api::WorkloadView;
using client::kPodDisruptionBudgets;
using client::kPods;

// A pod whose eviction was allowed should be on its way out by then.
constexpr Duration kDeletionTimeout = 2min;
// The delay before the scales of custom resources are read again, after a failed request.
constexpr Duration kScaleRetry = 5s;

void WakeBudgetsOf(const Value& labels, std::string_view ns, const ClusterView& view, Keys& keys) {
  for (const Value& budget : view.List(kPodDisruptionBudgets, ns)) {
    if (api::IsSelectedBy(budget, labels)) keys.insert(client::KeyOf(budget));
  }
}

// Whether budgets count a pod the same as before.
bool CountsAsBefore(const PodView& old, const PodView& now) {
  return !old.IsAbsent() && !now.IsAbsent() && old.Labels() == now.Labels() && old.IsReady() == now.IsReady() &&
         old.IsBeingDeleted() == now.IsBeingDeleted() && old.ControllerUid() == now.ControllerUid();
}

void WakeForPod(const Change& change, const ClusterView& view, Keys& keys) {
  WakeTarget(change, view, keys);
  const PodView old(change.old);
  const PodView now(change.now);
  if (CountsAsBefore(old, now)) return;
  for (const PodView* pod : {&old, &now}) {
    if (!pod->IsAbsent()) WakeBudgetsOf(pod->Labels(), pod->Namespace(), view, keys);
  }
}

// More or fewer pods are expected, or their owner has arrived after them.
void WakeForScale(const Change& change, const ClusterView& view, Keys& keys) {
  const WorkloadView old(change.old);
  const WorkloadView now(change.now);
  if (now.IsAbsent() || (!old.IsAbsent() && old.Replicas() == now.Replicas())) return;
  WakeBudgetsOf(MetadataView(now.Template()).Labels(), now.Namespace(), view, keys);
}

// The CRD of an owner may be established, or get its scale subresource, after the pods exist.
void WakeAllBudgets(const Change&, const ClusterView& view, Keys& keys) {
  for (const Value& budget : view.List(kPodDisruptionBudgets, "")) keys.insert(client::KeyOf(budget));
}

std::vector<PodView> PodsOf(const ClusterView& view, const DisruptionBudgetView& budget) {
  const auto selector = api::Selector::FromLabelSelector(budget.Selector());
  if (!selector.ok()) return {};
  std::vector<PodView> pods = view.List<PodView>(kPods, budget.Namespace());
  std::erase_if(pods, [&](const PodView& pod) { return !selector->Matches(pod.Labels()); });
  return pods;
}

struct Demand {
  int64_t expected = 0;  // pods
  int64_t healthy = 0;   // of these, so many must be healthy
  bool has_unmanaged = false;
};

Result<Demand> DemandOf(const ClusterView& view, const DisruptionBudgetView& budget, const std::vector<PodView>& pods,
                        Questions& questions) {
  const Value& least = budget.MinAvailable();
  const Value& most_missing = budget.MaxUnavailable();
  if (least.is_int()) return Demand{.expected = static_cast<int64_t>(pods.size()), .healthy = least.AsInt()};
  if (least.is_null() && most_missing.is_null()) return Demand{};
  const Result<ExpectedPods> expected = ExpectedPodsOf(view, pods, questions);
  if (!expected.ok()) return expected.status();
  const int64_t healthy =
      most_missing.is_null()
          ? ScaledAmount(least, expected->count, Rounding::kUp)
          : std::max<int64_t>(0, expected->count - ScaledAmount(most_missing, expected->count, Rounding::kUp));
  return Demand{.expected = expected->count, .healthy = healthy, .has_unmanaged = expected->has_unmanaged};
}

// The pods of `disruptedPods` that still have to go. One that nobody has deleted in time is reported, and counts again.
Value StillDisrupted(const DisruptionBudgetView& budget, const std::vector<PodView>& pods, WallTime now, Plan& plan) {
  Value disrupted = Value::EmptyObject();
  for (const PodView& pod : pods) {
    const Value& since = budget.DisruptedPods()[pod.Name()];
    if (since.is_null() || pod.IsBeingDeleted()) continue;
    const Result<WallTime> time = ParseRfc3339(since.AsString());
    const WallTime deadline = time.ok() ? *time + kDeletionTimeout : now;
    if (deadline <= now) {
      plan.Record(pod.object(), "Warning", "NotDeleted",
                  "Pod was expected by PDB " + budget.NamespacedName() + " to be deleted but it wasn't");
      continue;
    }
    plan.RequeueAfter(deadline - now);
    disrupted = disrupted.With(pod.Name(), since);
  }
  return disrupted;
}

class DisruptionController : public Controller {
 public:
  std::string_view name() const override { return "disruption"; }
  std::string reporter() const override { return "controllermanager"; }

  std::vector<Watch> watches() const override {
    std::vector<Watch> watches = {
        {kPodDisruptionBudgets, WakeItself}, {kPods, WakeForPod}, {client::kCustomResourceDefinitions, WakeAllBudgets}};
    for (const client::Resource& resource : ScalableResources()) watches.push_back({resource, WakeForScale});
    return watches;
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    if (IsKeyOfTarget(key)) return ClearStaleTarget(view, key, now);
    const DisruptionBudgetView budget(view.Get(kPodDisruptionBudgets, key));
    if (budget.IsAbsent()) return {};
    const std::vector<PodView> pods = PodsOf(view, budget);
    Plan asking;
    Questions questions(view, asking);
    const Result<Demand> demand = DemandOf(view, budget, pods, questions);
    // Pods of further owners can appear during each round of questions. Their arrival wakes the budget again.
    if (questions.IsWaiting()) return view.answers().empty() ? asking : Plan();
    if (demand.ok()) return Count(budget, pods, *demand, now);
    Plan plan = ReportFailure(budget, demand.status().message(), now);
    if (demand.status().code() == Code::kUnavailable) plan.RequeueAfter(kScaleRetry);
    return plan;
  }

 private:
  static Plan Count(const DisruptionBudgetView& budget, const std::vector<PodView>& pods, const Demand& demand,
                    WallTime now) {
    Plan plan;
    const Value disrupted = StillDisrupted(budget, pods, now, plan);
    const int64_t healthy = std::ranges::count_if(
        pods, [&](const PodView& pod) { return pod.IsReady() && !pod.IsBeingDeleted() && !disrupted.Has(pod.Name()); });
    // Without pods, none may be evicted: the first ones could appear before this controller counts them.
    const int64_t allowed = demand.expected > 0 ? std::max<int64_t>(0, healthy - demand.healthy) : 0;
    Value status = Obj({{"observedGeneration", budget.Generation()},
                        {"currentHealthy", healthy},
                        {"desiredHealthy", demand.healthy},
                        {"expectedPods", demand.expected}});
    if (!disrupted.empty()) status = status.With("disruptedPods", disrupted);
    const Value& conditions = budget.BudgetStatus()["conditions"];
    if (!conditions.empty()) status = status.With("conditions", conditions);
    plan.SetStatus(kPodDisruptionBudgets, budget.object(), api::WithDisruptionsAllowed(status, allowed, now));
    if (pods.empty()) plan.Record(budget.object(), "Normal", "NoPods", "No matching pods found");
    if (demand.has_unmanaged) {
      plan.Record(budget.object(), "Warning", "UnmanagedPods",
                  "Some pods that this PodDisruptionBudget selects have no controller, so its status does not count "
                  "them as expected. To account for them, set .spec.minAvailable to an integer.");
    }
    return plan;
  }

  static Plan ReportFailure(const DisruptionBudgetView& budget, const std::string& why, WallTime now) {
    Plan plan;
    const Value counts = Obj({{"currentHealthy", budget.CurrentHealthy()},
                              {"desiredHealthy", budget.DesiredHealthy()},
                              {"expectedPods", budget.ExpectedPods()}});
    Value status = budget.BudgetStatus();
    for (const api::Member& count : counts.members()) status = status.With(count.key.text(), count.value);
    plan.SetStatus(kPodDisruptionBudgets, budget.object(), api::WithSyncFailure(status, why, now));
    if (!plan.writes.empty()) {
      plan.Record(budget.object(), "Warning", "CalculateExpectedPodCountFailed",
                  "Failed to calculate the number of expected pods: " + why);
    }
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakeDisruptionController(const ControllerOptions&) {
  return std::make_unique<DisruptionController>();
}

}  // namespace kp::controllers
