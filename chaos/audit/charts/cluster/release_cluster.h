// The control plane of one life of a release, and a copy of its objects that watches keep current.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "chaos/audit/charts/inputs/providers.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/backends/stock/stock_options.h"
#include "fixtures/install/applier.h"
#include "reference/base/kubernetes_version.h"
#include "reference/client/informer.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::chaos::charts {

struct ControlPlaneOptions {
  int release = kNewestRelease;
  fixtures::StockOptions stock = {};  // without any, it runs in the simulator
};

class ReleaseCluster {
 public:
  // With stock components, the calling process first moves to a network namespace without a route out.
  static Result<std::unique_ptr<ReleaseCluster>> Start(const ControlPlaneOptions& options,
                                                       const Neighbours& neighbours);
  ~ReleaseCluster();

  fixtures::Cluster& cluster() const { return *cluster_; }
  runtime::Env& env() const { return cluster_->env(); }
  // The loop of this process. It is the same as env() unless the cluster is simulated.
  runtime::posix::PosixEnv& host() const { return *host_; }
  bool is_simulated() const { return own_host_ != nullptr; }
  const client::KubeClientOptions& admin() const { return admin_; }
  int release() const { return release_; }
  const Neighbours& neighbours() const { return neighbours_; }

  // The copy has the kinds that concern pods. Its objects may lack their kind.
  const client::Informer::Objects& All(const std::string& kind) const { return informers_.at(kind)->objects(); }
  const api::Value& Get(const std::string& kind, const std::string& ns, const std::string& name) const;
  // It is emptied whenever a pod, a ReplicaSet or a Job changes.
  using PodIndex = std::map<std::string, std::vector<api::Value>>;
  PodIndex& pod_index() const { return pod_index_; }
  // Null if the entry's object does not exist. It asks the server unless the copy has the kind.
  api::Value Live(const Entry& entry);
  void OnEndpoints(std::function<void(const api::Value& slice)> on_change) { on_endpoints_ = std::move(on_change); }
  // Waits until the copy has all changes that were made before the call.
  void Sync();
  // Of the workloads, pods, nodes and volumes.
  Time last_change() const { return last_change_; }
  uint64_t changes() const { return changes_; }
  void Wait(Duration time) const;

  fixtures::Applier& applier() { return *applier_; }
  // Nothing if the server does not have the kind.
  std::optional<client::Resource> ResourceOf(const api::Value& object);
  // Waits for a kind whose CRD has been created.
  std::optional<client::ObjectRef> AwaitRef(const Entry& entry);
  api::ApiResult<api::Value> Create(const client::ObjectRef& ref, const api::Value& object);
  api::ApiResult<api::Value> Patch(const client::ObjectRef& ref, const api::Value& merge_patch,
                                   const std::string& manager = "kubeproof");
  api::ApiResult<api::Value> Delete(const client::ObjectRef& ref, const client::DeleteOptions& options = {});

  // While it is set, the containers of Jobs do not start. They end so fast that a client could miss them.
  void HoldTasks(bool holds) { holds_tasks_ = holds; }
  bool holds_tasks() const { return holds_tasks_; }

  // The first request that the cluster did not answer.
  const Status& trouble() const { return trouble_; }
  // Records something that the cluster has because the release needs it. `what` is a noun phrase.
  void Assume(std::string what) { assumptions_.insert(std::move(what)); }
  const std::set<std::string>& assumptions() const { return assumptions_; }
  // The same for something that the release refers to. The reference is also recorded if it is unresolved.
  void Assume(const std::string& what, const Standing& standing, Unresolved reference);
  const std::vector<Unresolved>& unresolved() const { return unresolved_; }

 private:
  explicit ReleaseCluster(const Neighbours& neighbours) : neighbours_(neighbours) {}
  Status StartControlPlane(const ControlPlaneOptions& options);
  void Watch(const std::string& kind, const client::Resource& resource, bool shows_progress);
  void NoteFailure(const api::ApiStatus& error);
  api::ApiResult<api::Value> Await(const std::function<void(client::ObjectDone)>& start);

  const Neighbours& neighbours_;
  std::unique_ptr<runtime::posix::PosixEnv> own_host_;
  std::unique_ptr<fixtures::Cluster> cluster_;
  runtime::posix::PosixEnv* host_ = nullptr;
  client::KubeClientOptions admin_;
  int release_ = kNewestRelease;
  std::map<std::string, std::unique_ptr<client::Informer>> informers_;
  std::optional<fixtures::Applier> applier_;
  std::function<void(const api::Value&)> on_endpoints_;
  mutable PodIndex pod_index_;
  Time last_change_;
  uint64_t changes_ = 0;
  bool holds_tasks_ = false;
  Status trouble_;
  std::set<std::string> assumptions_;
  std::vector<Unresolved> unresolved_;
};

}  // namespace kp::chaos::charts
