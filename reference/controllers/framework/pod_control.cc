#include "reference/controllers/framework/pod_control.h"

#include <algorithm>

#include "reference/client/resources.h"

namespace kp::controllers {

using api::MetadataView;
using api::Obj;
using api::OwnerReference;
using api::PodView;
using api::Value;
using client::kPods;

Value PodFromTemplate(const api::WorkloadView& owner) {
  const MetadataView pod_template(owner.Template());
  Value meta = Obj({{"generateName", std::string(owner.Name()) + "-"},
                    {"namespace", owner.Namespace()},
                    {"ownerReferences", api::Arr({OwnerReference::ToController(owner.object()).ToValue()})}});
  for (std::string_view part : {"labels", "annotations", "finalizers"}) {
    const Value& value = pod_template.Metadata()[part];
    if (!value.empty()) meta = meta.With(part, value);
  }
  return Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", meta}, {"spec", owner.Template()["spec"]}});
}

Write CreatePod(const Value& owner, const Value& pod) {
  Write write = Write::Create({kPods, std::string(MetadataView(owner).Namespace()), "", ""}, pod);
  write.event = EventNote{owner, "Normal", "SuccessfulCreate", "Created pod: {name}"};
  write.refusal = EventNote{owner, "Warning", "FailedCreate", "Error creating: {why}"};
  return write;
}

Write DeletePod(const Value& owner, const PodView& pod) {
  Write write = Write::DeleteThis(kPods, pod.object());
  write.event = EventNote{owner, "Normal", "SuccessfulDelete", "Deleted pod: " + std::string(pod.Name())};
  return write;
}

void CleanUpIfRefused(Plan& plan) {
  if (plan.if_refused) return;
  const auto first = std::ranges::find_if(plan.writes, [](const Write& write) {
    return write.verb == Write::Verb::kDelete || write.verb == Write::Verb::kPatch;
  });
  if (first != plan.writes.end()) plan.if_refused = RefusalReport{*first, ""};
}

std::optional<Duration> TimeUntilAvailable(const PodView& pod, int64_t min_ready_seconds, WallTime now) {
  if (!pod.IsReady()) return std::nullopt;
  if (min_ready_seconds == 0) return Duration(0);
  const api::ConditionView ready(pod.Condition("Ready"));
  const Result<WallTime> since = ParseRfc3339(ready.LastTransitionTime());
  if (!since.ok()) return std::nullopt;
  // Never more than all of it: the clock may have been set since the pod became ready.
  const Duration all = std::chrono::seconds(min_ready_seconds);
  return std::clamp(Duration(*since + all - now), Duration(0), all);
}

}  // namespace kp::controllers
