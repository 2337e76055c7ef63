// A node with what is on it.
#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/scheduler/pod_groups.h"
#include "reference/scheduler/pod_info.h"
#include "reference/scheduler/verdict.h"

namespace kp::scheduler {

struct NodeInfo {
  // What decides about most nodes comes first, in few cache lines: filters see every node for every pod. It is read off
  // the Node once, not once per pod.
  bool repels = false;       // one of the taints is NoSchedule or NoExecute
  bool discourages = false;  // one of them is PreferNoSchedule
  bool unschedulable = false;
  bool has_hostname = false;  // as a label
  bool has_zone = false;
  // No pod on the node is less important; all may be more so once some have left.
  int64_t least_priority = std::numeric_limits<int64_t>::max();
  Verdict verdict;
  // They wait for others to leave this node for them.
  std::vector<PlacedPod> nominated;
  std::vector<PlacedPod> pods;
  int64_t allowed_pods = 0;
  Resources allocatable;
  Resources requested;
  int64_t scored_milli_cpu = 0;
  int64_t scored_memory = 0;

  std::string name;
  api::Value node;
  api::Value node_labels;
  api::Value taints;  // all of them
  std::string zone;   // "": none
  // Only pods with host ports are looked at one by one.
  std::vector<std::pair<std::string, HostPort>> host_ports;
  GroupCounts groups;

  // Null when the node lacks it.
  const api::Value& Label(std::string_view key) const { return labels()[key]; }
  const api::Value& labels() const { return node_labels; }
  void SetNode(const api::Value& object);  // null: there is none any more
  void AddPod(PlacedPod pod);
  void RemovePod(const PodInfo& pod);  // one of `pods`
  PlacedPod RemoveLastPod();
  // Moves those of less priority to `removed`, which is empty, but for mirrors of static pods.
  void RemovePodsBelow(int64_t priority, std::vector<PlacedPod>& removed);

 private:
  void Uncount(const PlacedPod& pod);
};

// Where they are kept: close together, because a decision looks at all of them, and much of its time would go into
// finding their pages.
class NodePool {
 public:
  NodeInfo* Make();
  void Release(NodeInfo* node);

 private:
  using Chunk = std::array<NodeInfo, 64>;
  std::vector<std::unique_ptr<Chunk>> chunks_;
  std::vector<NodeInfo*> free_;
};

// Most of a large cluster is in no cache: this fetches nodes that are looked at soon. `next(i)` is the node after i
// others. Of those that have answered the question their verdict is enough.
template <typename Next>
void FetchEarly(uint64_t question, Next&& next) {
  constexpr size_t kLine = 64;
  constexpr size_t kDecisive = 4 * kLine;
  __builtin_prefetch(next(8));
  const NodeInfo& sooner = *next(4);
  if (question != 0 && sooner.verdict.question == question) return;
  const char* const begin = reinterpret_cast<const char*>(&sooner);
  for (size_t at = kLine; at < kDecisive; at += kLine) __builtin_prefetch(begin + at);
}

}  // namespace kp::scheduler
