#include "reference/apiserver/kinds/core/pod/pod_eviction.h"

#include "reference/api/policy/disruption_budget.h"
#include "reference/api/views/disruption_budget.h"
#include "reference/api/views/pod.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::DisruptionBudgetView;
using api::PodView;
using api::Value;

namespace {

// With more evictions than these that the disruption controller has not seen, something is wrong with it.
constexpr size_t kMaxDisruptedPods = 2000;

ApiStatus Refusal(std::string cause, int64_t retry_after_seconds) {
  return ApiStatus::TooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.",
                                    retry_after_seconds)
      .WithCause({.reason = "DisruptionBudget", .field = "", .message = std::move(cause)});
}

std::string WhyNoneIsLeft(const DisruptionBudgetView& budget) {
  const std::string name = "The disruption budget " + std::string(budget.Name());
  const std::string refuses = name + " does not allow evicting pods currently";
  const api::ConditionView condition = budget.DisruptionAllowed();
  const bool has_reason = condition.Status() == "False" && !condition.Message().empty();
  const std::string message(condition.Message());
  if (has_reason && condition.Reason() == api::kSyncFailed) return refuses + " because it failed sync: " + message;
  if (budget.CurrentHealthy() <= budget.DesiredHealthy()) {
    return name + " needs " + std::to_string(budget.DesiredHealthy()) + " healthy pods and has " +
           std::to_string(budget.CurrentHealthy()) + " currently";
  }
  return has_reason ? refuses + " (" + std::string(condition.Reason()) + "): " + message : refuses;
}

}  // namespace

bool IgnoresBudgets(const Value& pod) {
  const PodView view(pod);
  return view.Phase() == "Pending" || view.HasEnded() || view.IsBeingDeleted();
}

bool MayGoUncounted(const Value& budget, const Value& pod) {
  if (PodView(pod).IsReady()) return false;
  const DisruptionBudgetView view(budget);
  const bool has_enough = view.DesiredHealthy() > 0 && view.CurrentHealthy() >= view.DesiredHealthy();
  return view.AlwaysAllowsUnhealthy() || has_enough;
}

ApiStatus StillProcessed(std::string_view budget) {
  return Refusal("The disruption budget " + std::string(budget) + " is still being processed by the server.", 10);
}

ApiResult<Value> WithEviction(const Value& budget, std::string_view pod, WallTime now) {
  const DisruptionBudgetView view(budget);
  if (view.ObservedGeneration() < view.Generation()) return StillProcessed(view.Name());
  if (view.DisruptedPods().size() > kMaxDisruptedPods) {
    return ApiStatus::Forbidden("policy", "poddisruptionbudget", view.Name(),
                                "DisruptedPods map too big - too many evictions not confirmed by PDB controller")
        .WithCause({.reason = "DisruptionBudget",
                    .field = "",
                    .message = "The disruption budget " + std::string(view.Name()) +
                               " does not allow evicting pods currently: too many pending evictions not confirmed by "
                               "PDB controller"});
  }
  if (view.DisruptionsAllowed() <= 0) return Refusal(WhyNoneIsLeft(view), 0);
  const Value status = api::WithDisruptionsAllowed(view.BudgetStatus(), view.DisruptionsAllowed() - 1, now);
  return budget.With("status", status.With({"disruptedPods", pod}, FormatRfc3339(now)));
}

}  // namespace kp::apiserver
