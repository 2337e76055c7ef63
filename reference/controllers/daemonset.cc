// DaemonSets (apps/v1): a pod on each node that fits.
//
// This controller chooses the nodes, and makes each pod for one of them; the scheduler binds it. So a pod that its node
// has no room for waits there, and does not go elsewhere.
//
// Source: kubernetes pkg/controller/daemon.
#include "reference/api/views/daemonset.h"

#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/daemonset/failed_pods.h"
#include "reference/controllers/daemonset/sync.h"
#include "reference/controllers/framework/ownership.h"
#include "reference/controllers/framework/pod_control.h"
#include "reference/controllers/framework/revisions.h"
#include "reference/controllers/framework/template_hash.h"

namespace kp::controllers {
namespace {

using api::DaemonSetView;
using api::NodeView;
using api::PodView;
using api::Value;
using client::kControllerRevisions;
using client::kDaemonSets;
using client::kNodes;
using client::kPods;

// Nodes report all the time, but only their labels and taints decide which pods they get.
void WakeByNode(const Change& change, const ClusterView& view, Keys& keys) {
  const NodeView before(change.old);
  const NodeView after(change.now);
  const bool is_same = !before.IsAbsent() && !after.IsAbsent() && before.Labels() == after.Labels() &&
                       before.Spec()["taints"] == after.Spec()["taints"];
  if (is_same) return;
  for (const Value& set : view.List(kDaemonSets, "")) keys.insert(client::KeyOf(set));
}

class DaemonSetController : public Controller {
 public:
  std::string_view name() const override { return "daemonset"; }

  std::vector<Watch> watches() const override {
    return {{kDaemonSets, WakeItself},
            {kPods, WakeOwner(kDaemonSets)},
            {kControllerRevisions, WakeOwner(kDaemonSets)},
            {kNodes, WakeByNode}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const DaemonSetView set(view.Get(kDaemonSets, key));
    if (set.IsAbsent()) failed_.Forget(key);
    if (set.IsAbsent() || set.IsBeingDeleted()) return plan;
    const auto revisions = SyncRevisions(view, kDaemonSets, set, kRevisionHash, plan);
    if (!revisions) return plan;
    const auto claimed = Claim(view, kPods, set.object(), plan, {.with_ended = true});
    if (!claimed || !plan.writes.empty()) return plan;
    const std::vector<PodView> pods(claimed->begin(), claimed->end());
    DaemonSetSync sync(view, set, std::string(revisions->back().Label(kRevisionHash)), pods, now, plan);
    sync.Run(failed_);
    std::set<std::string, std::less<>> used;
    for (const PodView& pod : pods) {
      used.insert(NameWithHash(set.Name(), pod.Label(kRevisionHash)));
    }
    CleanUpRevisions(set, *revisions, used, plan);
    const size_t writes = plan.writes.size();
    plan.SetStatus(kDaemonSets, set.object(), sync.Status());
    // The status counts existing pods, so it also holds if a new one is refused.
    if (plan.writes.size() > writes) plan.if_refused = RefusalReport{plan.writes.back(), ""};
    CleanUpIfRefused(plan);
    return plan;
  }

 private:
  // Observations, not decisions: losing them in a restart only makes the next replacement earlier.
  mutable FailedPods failed_;
};

}  // namespace

std::unique_ptr<Controller> MakeDaemonSetController(const ControllerOptions&) {
  return std::make_unique<DaemonSetController>();
}

}  // namespace kp::controllers
