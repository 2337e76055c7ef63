// What the scheduler knows of the cluster: all nodes, and on which of them each pod is.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/base/text_hash.h"
#include "reference/scheduler/copies.h"
#include "reference/scheduler/demands.h"
#include "reference/scheduler/node_info.h"
#include "reference/scheduler/workloads.h"

namespace kp::scheduler {

// An image that nodes have.
struct ImageInfo {
  int64_t bytes = 0;
  std::set<const NodeInfo*> nodes;
};

// Pods whose binding is still under way count on their node, too. A NodeInfo keeps its address while there is such a
// node.
class ClusterState {
 public:
  void SetNode(const api::Value& node);
  void RemoveNode(const std::string& name);
  void SetNamespace(const api::Value& object);
  void RemoveNamespace(const std::string& name);
  Workloads& workloads() { return workloads_; }
  const Workloads& workloads() const { return workloads_; }
  void SetCopies(const Copies& copies) { copies_ = copies; }
  const Copies& copies() const { return copies_; }
  Questions& questions() const { return questions_; }
  // VolumeAttachments; null for none, as informers have it.
  void ChangeAttachment(const api::Value& old, const api::Value& now);
  std::vector<api::Value> AttachmentsTo(const std::string& node) const;
  // Counts the pod on its node; replaces what was counted under its key.
  void AddPod(std::shared_ptr<const PodInfo> pod, const std::string& node);
  void RemovePod(const std::string& key);
  // The pod waits for room on the node: see NodeInfo::nominated. Replaces an earlier nomination; "" ends it.
  void Nominate(const std::shared_ptr<const PodInfo>& pod, const std::string& node);
  std::string NominatedNode(const std::string& pod_key) const;  // "" for none

  const std::vector<NodeInfo*>& nodes() const { return order_; }
  NodeInfo* Find(const std::string& name) const;
  // Null where no pod of this key is on a node.
  std::shared_ptr<const PodInfo> FindPod(const std::string& key) const;
  // Some pod is less important.
  bool HasPodsBelow(int64_t priority) const { return !priorities_.empty() && priorities_.begin()->first < priority; }
  // What pods on nodes want of others.
  const DemandIndex& demands() const { return demands_; }
  const PodGroups& groups() const { return groups_; }
  // Where the pods of a group are, by this label of their nodes.
  const DomainPods& DomainsOf(const PodGroup& group, const std::string& topology_key) const;
  const std::map<std::string, ImageInfo>& images() const { return images_; }  // by name with tag
  // Null for a namespace that is not known.
  const api::Value& LabelsOf(const std::string& namespace_name) const;
  bool Matches(const PodTerm& term, const PodInfo& pod) const;
  std::vector<std::string> NamespacesOf(const PodTerm& term) const;
  // Calls visit(pod) for every pod of this namespace that is on a node, in no particular order.
  template <typename Visit>
  void VisitPods(const std::string& ns, Visit&& visit) const {
    const auto pods = pods_.find(ns);
    if (pods == pods_.end()) return;
    for (const auto& [name, placed] : pods->second) visit(*placed.pod);
  }
  void CheckInvariants() const;

 private:
  struct Placed {
    std::shared_ptr<const PodInfo> pod;
    NodeInfo* node;
  };
  NodeInfo& At(const std::string& name);
  void Drop(NodeInfo& info);
  void Uncount(const Placed& placed);
  void ChangeLabels(const NodeInfo& info, const api::Value& now);
  void ChangeImages(const NodeInfo& node, const api::Value& old, const api::Value& now);

  mutable Questions questions_;
  NodePool pool_;
  TextMap<NodeInfo*> by_name_;
  std::vector<NodeInfo*> order_;                  // those with a Node object
  TextMap<TextMap<Placed>> pods_;                 // by namespace and name
  std::map<std::string, NodeInfo*> waiting_;      // nominated pods, by their keys
  std::map<int64_t, size_t> priorities_;          // how many pods have each
  std::map<std::string, api::Value> namespaces_;  // their labels
  mutable PodGroups groups_;                      // learns of topology keys when they are first asked for
  DemandIndex demands_;
  Workloads workloads_;
  std::map<std::string, ImageInfo> images_;
  std::map<std::string, Objects> attachments_;  // by node and name
  Copies copies_;
};

}  // namespace kp::scheduler
