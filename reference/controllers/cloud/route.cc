// Says of nodes that their pods can be reached. The local cloud routes each subnet to its instance by itself.
// Source: k8s.io/cloud-provider/controllers/route.
#include "reference/client/resources.h"
#include "reference/controllers/cloud/all.h"
#include "reference/controllers/framework/conditions.h"

namespace kp::controllers {
namespace {

using api::NodeView;
using api::Value;
using client::kNodes;

class CloudRoute : public Controller {
 public:
  explicit CloudRoute(const CloudOptions& options) : options_(options) {}

  std::string_view name() const override { return "route"; }
  std::vector<Watch> watches() const override {
    if (!options_.routes) return {};
    return {{kNodes, WakeItself}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const NodeView node(view.Get(kNodes, key));
    if (node.IsAbsent() || node.IsBeingDeleted()) return plan;
    const bool routed = !node.PodCidr().empty() && options_.state()->Find(node) != nullptr;
    if (!routed) plan.RequeueAfter(options_.monitor_period);  // changes of the cloud wake no key
    const char* reason = routed ? "RouteCreated" : "NoRouteCreated";
    const api::ConditionView known = node.Condition("NetworkUnavailable");
    if (known.Status() == (routed ? "False" : "True") && known.Reason() == reason) return plan;
    const Value condition =
        NewCondition("NetworkUnavailable", routed ? "False" : "True", reason,
                     routed ? "RouteController created a route" : "RouteController failed to create a route", now);
    plan.SetStatus(kNodes, node.object(),
                   node.NodeStatus().With("conditions", WithCondition(node.NodeStatus()["conditions"], condition)));
    return plan;
  }

 private:
  const CloudOptions options_;
};

}  // namespace

std::unique_ptr<Controller> MakeCloudRoute(const ControllerOptions& options) {
  return std::make_unique<CloudRoute>(options.cloud);
}

}  // namespace kp::controllers
