// What authorization knows, kept up to date from the watch caches: the RBAC objects as one policy, and which node uses
// what.
#pragma once

#include "reference/apiserver/auth/node_graph.h"
#include "reference/apiserver/auth/rbac_policy.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

class PolicyCache {
 public:
  explicit PolicyCache(Storage& storage);
  PolicyCache(const PolicyCache&) = delete;
  PolicyCache& operator=(const PolicyCache&) = delete;

  const RbacPolicy& policy() const { return policy_; }
  const NodeGraph& nodes() const { return nodes_; }
  // Runs `done` once the policy holds the bootstrap roles and bindings.
  void WhenBootstrapped(runtime::Env& env, runtime::Task done);

 private:
  void FollowPods();
  void FollowVolumes();
  void FollowSlices();

  Storage& storage_;
  RbacPolicy policy_;
  NodeGraph nodes_;
  Alive alive_;
};

}  // namespace kp::apiserver
