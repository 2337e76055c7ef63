// Deployments (apps/v1): a ReplicaSet for each version of the pod template, and the way from one to the next.
// Source: kubernetes pkg/controller/deployment.
#include "reference/api/views/pod.h"
#include "reference/api/views/workload.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/deployment/rollout.h"
#include "reference/controllers/framework/ownership.h"

namespace kp::controllers {
namespace {

using api::DeploymentView;
using api::PodView;
using api::Value;
using client::kDeployments;
using client::kPods;
using client::kReplicaSets;

// With the strategy Recreate, the first new pod waits for the end of the last old one.
void WakeRecreating(const Change& change, const ClusterView& view, Keys& keys) {
  // A deleted pod counts as released.
  const PodView old(change.old);
  const bool is_released = !old.ControllerUid().empty() && old.ControllerUid() != PodView(change.now).ControllerUid();
  const PodView pod(is_released ? change.old : change.now);
  if (!is_released && !pod.HasEnded()) return;
  const auto set = pod.ControllerOf();
  if (!set) return;
  const api::MetadataView owner(view.Get(kReplicaSets, pod.Namespace(), set->name));
  const auto deployment = owner.ControllerOf();
  if (!deployment) return;
  const std::string key = client::MakeKey(pod.Namespace(), deployment->name);
  if (!DeploymentView(view.Get(kDeployments, key)).IsRollingUpdate()) keys.insert(key);
}

class DeploymentController : public Controller {
 public:
  std::string_view name() const override { return "deployment"; }

  std::vector<Watch> watches() const override {
    return {{kDeployments, WakeItself}, {kReplicaSets, WakeOwner(kDeployments)}, {kPods, WakeRecreating}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const DeploymentView deployment(view.Get(kDeployments, key));
    if (deployment.IsAbsent()) return plan;
    const auto claimed = Claim(view, kReplicaSets, deployment.object(), plan);
    // Adopting and releasing changes the sets, and what follows needs their new versions.
    if (!claimed || !plan.writes.empty()) return plan;
    std::vector<api::WorkloadView> sets(claimed->begin(), claimed->end());
    DeploymentRollout(view, deployment, std::move(sets), now, plan).Run();
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakeDeploymentController(const ControllerOptions&) {
  return std::make_unique<DeploymentController>();
}

}  // namespace kp::controllers
