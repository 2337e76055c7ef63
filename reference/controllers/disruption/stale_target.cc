#include "reference/controllers/disruption/stale_target.h"

#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/framework/conditions.h"

namespace kp::controllers {
namespace {

using api::ConditionView;
using api::PodView;
using client::kPods;

constexpr std::string_view kKeyPrefix = "pod:";
constexpr Duration kTimeout = 2min;

// The kubelet may take its time to end a pod, and its condition is never stale.
bool IsTarget(const PodView& pod) {
  const ConditionView condition = pod.Condition("DisruptionTarget");
  return condition.IsTrue() && condition.Reason() != "TerminationByKubelet" && !pod.IsBeingDeleted() && !pod.HasEnded();
}

}  // namespace

bool IsKeyOfTarget(std::string_view key) { return key.starts_with(kKeyPrefix); }

void WakeTarget(const Change& change, const ClusterView&, Keys& keys) {
  if (IsTarget(PodView(change.now))) keys.insert(std::string(kKeyPrefix) + client::KeyOf(change.now));
}

Plan ClearStaleTarget(const ClusterView& view, std::string_view key, WallTime now) {
  Plan plan;
  const PodView pod(view.Get(kPods, key.substr(kKeyPrefix.size())));
  if (!IsTarget(pod)) return plan;
  const Result<WallTime> since = ParseRfc3339(ConditionView(pod.Condition("DisruptionTarget")).LastTransitionTime());
  if (since.ok() && *since + kTimeout > now) {
    plan.RequeueAfter(*since + kTimeout - now);
    return plan;
  }
  const api::Value condition = api::Obj({{"type", "DisruptionTarget"},
                                         {"status", "False"},
                                         {"observedGeneration", pod.Generation()},
                                         {"lastTransitionTime", FormatRfc3339(now)}});
  plan.SetStatus(kPods, pod.object(),
                 pod.PodStatus().With("conditions", WithCondition(pod.PodStatus()["conditions"], condition)));
  return plan;
}

}  // namespace kp::controllers
