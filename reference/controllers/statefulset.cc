// StatefulSets (apps/v1): pods with numbers, each with a name and claims of its own that outlive it.
//
// The API server admits one pod of a name at a time, and a new one is created only when the old one is gone. So there
// are never two pods with the same number, also when this process starts again in the middle of something.
//
// Source: kubernetes pkg/controller/statefulset.
#include "reference/api/views/statefulset.h"

#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/ownership.h"
#include "reference/controllers/framework/revisions.h"
#include "reference/controllers/statefulset/claims.h"
#include "reference/controllers/statefulset/identity.h"
#include "reference/controllers/statefulset/status.h"
#include "reference/controllers/statefulset/sync.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::PodView;
using api::StatefulSetView;
using api::Value;
using client::kControllerRevisions;
using client::kPersistentVolumeClaims;
using client::kPods;
using client::kStatefulSets;

// The set whose pod a claim is for, if the claim has such a name: a pod may wait until a former claim is gone, or
// until its claim has other owners.
void WakeSetOfClaim(const Change& change, const ClusterView& view, Keys& keys) {
  const bool is_update = !change.now.is_null() && !change.old.is_null();
  if (is_update && change.old["metadata"]["ownerReferences"] == change.now["metadata"]["ownerReferences"]) return;
  const MetadataView claim(change.object());
  for (const auto& set : view.List<StatefulSetView>(kStatefulSets, claim.Namespace())) {
    const std::string middle = "-" + std::string(set.Name()) + "-";
    if (claim.Name().find(middle) != std::string_view::npos) keys.insert(client::KeyOf(set.object()));
  }
}

class StatefulSetController : public Controller {
 public:
  std::string_view name() const override { return "statefulset"; }

  std::vector<Watch> watches() const override {
    return {{kStatefulSets, WakeItself},
            {kPods, WakeOwner(kStatefulSets)},
            {kControllerRevisions, WakeOwner(kStatefulSets)},
            {kPersistentVolumeClaims, WakeSetOfClaim}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const StatefulSetView set(view.Get(kStatefulSets, key));
    if (set.IsAbsent()) return plan;
    const auto revisions = SyncRevisions(view, kStatefulSets, set, "controller.kubernetes.io/hash", plan);
    if (!revisions) return plan;
    const ClaimRules rules = {.with_ended = true,
                              .fits = [&](const MetadataView& pod) { return OrdinalOf(set, pod).has_value(); }};
    const auto claimed = Claim(view, kPods, set.object(), plan, rules);
    if (!claimed || !plan.writes.empty()) return plan;
    const std::vector<PodView> pods(claimed->begin(), claimed->end());
    if (!set.IsBeingDeleted()) {
      StatefulSetSync(view, set, *revisions, pods, now, plan).Run();
      std::set<std::string, std::less<>> used = {std::string(set.CurrentRevision())};
      for (const PodView& pod : pods) used.emplace(pod.Label(kRevisionHash));
      CleanUpRevisions(set, *revisions, used, plan);
    }
    const size_t writes = plan.writes.size();
    plan.SetStatus(kStatefulSets, set.object(), StatefulSetStatus(set, *revisions, pods, now));
    // The status counts existing pods, so it also holds if a new one is refused.
    if (plan.writes.size() > writes) plan.if_refused = RefusalReport{plan.writes.back(), ""};
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakeStatefulSetController(const ControllerOptions&) {
  return std::make_unique<StatefulSetController>();
}

}  // namespace kp::controllers
