#include "reference/scheduler/node_info.h"

#include <algorithm>

#include "reference/api/quantity.h"
#include "reference/api/views/node.h"

namespace kp::scheduler {

void NodeInfo::SetNode(const api::Value& object) {
  const api::NodeView view(object);
  node = object;
  node_labels = object["metadata"]["labels"];
  zone = view.Zone();
  has_zone = !zone.empty();
  has_hostname = !Label("kubernetes.io/hostname").is_null();
  taints = view.Spec()["taints"];
  repels = discourages = false;
  for (const api::TaintView taint : view.Taints()) {
    repels |= taint.RepelsPods();
    discourages |= taint.Effect() == "PreferNoSchedule";
  }
  unschedulable = view.Unschedulable();
  allocatable = ResourcesOf(view.Allocatable());
  auto pods = api::Quantity::Of(view.Allocatable()["pods"]);
  allowed_pods = pods.ok() ? pods->Value() : 0;
}

void NodeInfo::AddPod(PlacedPod pod) {
  scored_milli_cpu += pod.scored_milli_cpu;
  scored_memory += pod.scored_memory;
  if (pod.has_more) {
    requested.Add(pod->requests);
    for (const HostPort& port : pod->host_ports) host_ports.emplace_back(pod->key, port);
  } else {
    requested.milli_cpu += pod.milli_cpu;
    requested.memory += pod.memory;
  }
  least_priority = std::min<int64_t>(least_priority, pod.priority);
  pods.push_back(std::move(pod));
}

void NodeInfo::Uncount(const PlacedPod& pod) {
  scored_milli_cpu -= pod.scored_milli_cpu;
  scored_memory -= pod.scored_memory;
  if (pod.has_more) {
    requested.Subtract(pod->requests);
    std::erase_if(host_ports, [&](const auto& entry) { return entry.first == pod->key; });
  } else {
    requested.milli_cpu -= pod.milli_cpu;
    requested.memory -= pod.memory;
  }
}

void NodeInfo::RemovePod(const PodInfo& pod) {
  // Mostly the one that has come last: it was put there to see what would be.
  const auto last =
      std::ranges::find(pods.rbegin(), pods.rend(), &pod, [](const PlacedPod& each) { return each.info.get(); });
  Uncount(*last);
  pods.erase(std::next(last).base());
}

PlacedPod NodeInfo::RemoveLastPod() {
  PlacedPod pod = std::move(pods.back());
  pods.pop_back();
  Uncount(pod);
  return pod;
}

void NodeInfo::RemovePodsBelow(int64_t priority, std::vector<PlacedPod>& removed) {
  if (least_priority >= priority) return;
  int64_t least = std::numeric_limits<int64_t>::max();
  auto left = pods.begin();
  for (PlacedPod& pod : pods) {
    least = std::min<int64_t>(least, pod.priority);
    if (pod.priority < priority && !pod.is_mirror) {
      Uncount(pod);
      removed.push_back(std::move(pod));
    } else {
      if (&*left != &pod) *left = std::move(pod);
      ++left;
    }
  }
  pods.erase(left, pods.end());
  least_priority = least;
}

NodeInfo* NodePool::Make() {
  if (free_.empty()) {
    chunks_.push_back(std::make_unique<Chunk>());
    for (auto node = chunks_.back()->rbegin(); node != chunks_.back()->rend(); ++node) free_.push_back(&*node);
  }
  NodeInfo* const node = free_.back();
  free_.pop_back();
  return node;
}

void NodePool::Release(NodeInfo* node) {
  *node = NodeInfo();
  free_.push_back(node);
}

}  // namespace kp::scheduler
