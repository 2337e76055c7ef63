// The Node object and its Lease as a kubelet keeps them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/architecture.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/time.h"
#include "reference/kubelet/eviction/pressure.h"
#include "reference/kubelet/runtime.h"

namespace kp::kubelet {

struct NodeOptions {
  std::string name;
  std::string ip = "127.0.0.1";
  std::string server_host;  // where the kubelet itself is reached when that is elsewhere
  int port = 10250;         // the kubelet's
  std::string kernel = "6.1.0";
  std::string architecture = kSimulatedArchitecture;
  std::map<std::string, std::string> labels;
  // capacity and allocatable
  std::map<std::string, std::string> resources = {
      {"cpu", "8"}, {"memory", "32Gi"}, {"ephemeral-storage", "100Gi"}, {"pods", "110"}};
  std::vector<api::Value> taints;
  bool register_unschedulable = false;
  int release = kNewestRelease;  // of Kubernetes, as the node tells it
  // The cloud controller manager gives the node its addresses, and keeps pods away until then.
  bool external_cloud = false;
  std::string second_ip = {};  // of the other family
  std::string boot_id = {};    // of the kernel; a simulated node has none, and reports its name
};

// As it is registered: labels, addresses, capacity, no conditions true yet.
api::Value NewNode(const NodeOptions& options);
// Status as of now; transition times stay where nothing changed.
api::Value NodeStatus(const api::Value& node, const NodeOptions& options, const std::string& runtime_version,
                      const Pressures& pressures, WallTime now);
// For events about it: whom they are about. Kubelets say its name where others have its uid.
api::Value NodeInEvents(const std::string& name);
// status.declaredFeatures. The scheduler and the API server keep a pod that needs a feature from nodes without it.
api::Value DeclaredFeatures(int release);
// status.images: the largest ones first, and not all.
api::Value NodeImages(std::vector<NodeImage> images);
// Whether the conditions say the same but for their times, and the rest is equal.
bool SameNodeStatus(const api::Value& a, const api::Value& b);
api::Value NodeLease(const NodeOptions& options, const std::string& node_uid, WallTime now);

}  // namespace kp::kubelet
