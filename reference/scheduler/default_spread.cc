// Pods that belong together are spread over nodes and zones also where they do not ask for it.
//
// Sources:
// https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#internal-default-constraints;
// kubernetes pkg/scheduler/framework/plugins/podtopologyspread, systemDefaultConstraints.
#include <algorithm>
#include <cmath>
#include <limits>

#include "reference/api/selectors/node_selector.h"
#include "reference/api/views/pod.h"
#include "reference/base/elementary.h"
#include "reference/scheduler/spread.h"

namespace kp::scheduler {
namespace {

constexpr int64_t kHostSkew = 3;
constexpr int64_t kZoneSkew = 5;
constexpr char kZoneLabel[] = "topology.kubernetes.io/zone";

class DefaultSpread : public ScoreState {
 public:
  DefaultSpread(const PodInfo& pod, const ClusterState& cluster, const api::Selector& selector, const Nodes& feasible)
      : groups_(cluster.groups().Selected(pod.ns, selector)), host_weight_(SpreadWeight(feasible.size())) {
    // Nodes without a zone are one domain more.
    std::vector<std::string_view> zones;
    for (const NodeInfo* node : feasible) {
      const std::string_view zone = node->has_zone ? node->zone : std::string_view();
      if (std::ranges::find(zones, zone) == zones.end()) zones.push_back(zone);
    }
    zone_weight_ = SpreadWeight(zones.size());
    if (zones.size() > 1 || !zones[0].empty()) CountZones(pod, cluster);
  }

  int64_t Score(const NodeInfo& node) const override {
    double cost = 0;
    if (node.has_hostname) cost += SpreadCost(PodsOn(node), kHostSkew, host_weight_);
    if (node.has_zone) {
      const auto zone = in_zone_.find(node.zone);
      cost += SpreadCost(zone == in_zone_.end() ? 0 : zone->second, kZoneSkew, zone_weight_);
    }
    return std::llround(cost);
  }
  void Normalize(std::vector<int64_t>& scores) const override { NormalizeSpread(scores); }

 private:
  int64_t PodsOn(const NodeInfo& node) const {
    if (groups_.size() != 1) return groups_.empty() ? 0 : CountOn(node, groups_);
    const auto found = groups_[0]->on_nodes.find(&node.groups);
    return found == groups_[0]->on_nodes.end() ? 0 : found->second;
  }

  // Only on nodes that the pod may go to by its selector and node affinity.
  void CountZones(const PodInfo& pod, const ClusterState& cluster) {
    const api::PodView view(pod.pod);
    const api::Value& required = view.NodeAffinity()["requiredDuringSchedulingIgnoredDuringExecution"];
    if (view.NodeSelector().empty() && required.is_null()) {
      for (const PodGroup* group : groups_) {
        for (const auto& [zone, pods] : cluster.DomainsOf(*group, kZoneLabel).all()) in_zone_[zone] += pods;
      }
      return;
    }
    for (const NodeInfo* node : cluster.nodes()) {
      if (node->groups.empty() || node->zone.empty()) continue;
      if (api::AllowsNode(view.NodeSelector(), required, node->node)) in_zone_[node->zone] += CountOn(*node, groups_);
    }
  }

  std::vector<const PodGroup*> groups_;
  double host_weight_;
  double zone_weight_;
  std::map<std::string, int64_t, std::less<>> in_zone_;
};

}  // namespace

int64_t CountOn(const NodeInfo& node, const std::vector<const PodGroup*>& groups) {
  int64_t pods = 0;
  for (const auto& [group, count] : node.groups) {
    if (std::ranges::binary_search(groups, group, std::less<const PodGroup*>())) pods += count;
  }
  return pods;
}

void NormalizeSpread(std::vector<int64_t>& scores) {
  int64_t least = std::numeric_limits<int64_t>::max();
  int64_t most = 0;
  for (int64_t score : scores) {
    if (score == kOutsideSpread) continue;
    least = std::min(least, score);
    most = std::max(most, score);
  }
  for (int64_t& score : scores) {
    if (score == kOutsideSpread) {
      score = 0;
    } else {
      score = most == 0 ? kMaxScore : kMaxScore * (most + least - score) / most;
    }
  }
}

double SpreadCost(int64_t pods, int64_t max_skew, double weight) {
  return static_cast<double>(pods) * weight + static_cast<double>(max_skew - 1);
}

double SpreadWeight(size_t domains) { return NaturalLogarithm(static_cast<double>(domains + 2)); }

std::unique_ptr<ScoreState> ScoreDefaultSpread(const PodInfo& pod, const ClusterState& cluster, const Nodes& feasible) {
  const api::Selector selector = cluster.workloads().SelectorFor(pod.pod);
  if (feasible.empty() || selector.selects_everything()) return nullptr;
  return std::make_unique<DefaultSpread>(pod, cluster, selector, feasible);
}

}  // namespace kp::scheduler
