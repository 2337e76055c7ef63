// Gives each node a subnet of each family for its pods: spec.podCIDRs. Source: kubernetes pkg/controller/nodeipam.
#include <set>

#include "reference/api/cidr.h"
#include "reference/api/views/node.h"
#include "reference/base/check.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"

namespace kp::controllers {
namespace {

using api::Cidr;
using api::NodeView;
using api::Obj;
using api::Value;
using client::kNodes;

// The subnets of one range that no node has, in their order.
class FreeSubnets {
 public:
  FreeSubnets(const Cidr& range, const std::vector<NodeView>& nodes)
      : range_(range), next_(Cidr(range.first, range.first.is_v4() ? kNodeSubnetPrefix : kNodeIpv6SubnetPrefix)) {
    for (const NodeView& node : nodes) {
      used_.insert(Cidr::Parse(node.PodCidr()).value_or(Cidr()));
      for (const Value& each : node.PodCidrs()) used_.insert(Cidr::Parse(each.AsString()).value_or(Cidr()));
    }
  }

  std::optional<Cidr> Take() {
    while (next_ && used_.contains(*next_)) {
      const bool is_last = next_->last() == range_.last();
      next_ = is_last ? std::nullopt : std::optional(Cidr(next_->last().Next(), next_->prefix));
    }
    if (next_) used_.insert(*next_);
    return next_;
  }

 private:
  Cidr range_;
  std::optional<Cidr> next_;
  std::set<Cidr> used_;
};

// All nodes are one key: two that join at once must not get the same subnet.
class NodeIpamController : public Controller {
 public:
  explicit NodeIpamController(std::vector<Cidr> cluster) : cluster_(std::move(cluster)) {}

  std::string_view name() const override { return "node-ipam"; }
  std::vector<Watch> watches() const override { return {{kNodes, WakeAll}}; }

  Plan Reconcile(const ClusterView& view, const std::string&, WallTime) const override {
    Plan plan;
    const std::vector<NodeView> nodes = view.List<NodeView>(kNodes, "");
    std::vector<FreeSubnets> free;
    for (const Cidr& range : cluster_) free.emplace_back(range, nodes);
    for (const NodeView& node : nodes) {
      if (!node.PodCidr().empty()) continue;
      Value subnets = Value::EmptyArray();
      for (FreeSubnets& family : free) {
        if (const std::optional<Cidr> subnet = family.Take()) subnets = subnets.Append(subnet->ToString());
      }
      if (subnets.size() < free.size()) {
        plan.Record(node.object(), "Normal", "CIDRNotAvailable",
                    "Node " + std::string(node.Name()) + " status is now: CIDRNotAvailable");
        continue;
      }
      // The version makes two managers that both believe to lead collide instead of overwriting each other.
      const Value patch = Obj({{"metadata", Obj({{"resourceVersion", node.ResourceVersion()}})},
                               {"spec", Obj({{"podCIDR", subnets[0]}, {"podCIDRs", subnets}})}});
      plan.writes.push_back(Write::Patch(client::RefTo(kNodes, node.object()), client::PatchType::kMerge, patch));
    }
    return plan;
  }

 private:
  // Also when a node is deleted, whose subnet then goes to one that has none.
  static void WakeAll(const Change& change, const ClusterView&, Keys& keys) {
    if (change.now.is_null() || NodeView(change.now).PodCidr().empty()) keys.insert("nodes");
  }

  const std::vector<Cidr> cluster_;
};

}  // namespace

std::unique_ptr<Controller> MakeNodeIpamController(const ControllerOptions& options) {
  const Result<std::vector<Cidr>> cluster = api::ParseCidrPerFamily(options.cluster_cidr);
  CHECK(cluster.ok()) << options.cluster_cidr;  // Manager::Create refuses others
  return std::make_unique<NodeIpamController>(*cluster);
}

}  // namespace kp::controllers
