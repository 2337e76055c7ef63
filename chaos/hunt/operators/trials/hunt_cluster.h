// The new cluster of one run, with its nodes, its storage and the operator's installation.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/operators/hunted_operator.h"
#include "chaos/hunt/operators/trials/mirror.h"
#include "chaos/hunt/operators/trials/scenario.h"
#include "fixtures/install/applier.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::fixtures {
class ProcessCluster;
class GuardedFolder;
}  // namespace kp::fixtures

namespace kp::chaos::operators {

struct InstalledOperator {
  api::Value pod;
  std::string token;  // of its service account
  std::vector<std::string> notes;
};

// The conduct of the pods in one run.
struct PodConduct {
  JobPods job_pods = JobPods::kSucceed;
  bool is_slow = false;
  bool fails_job = false;  // the first that gets a pod
  bool is_stuck = false;   // no pod becomes ready, and no Job ends
};

class HuntCluster {
 public:
  // `on_change` is told of the changes in the mirror.
  static Result<std::unique_ptr<HuntCluster>> Start(const HuntedOperator& hunted, PodConduct pods,
                                                    const Mirror::OnChange& on_change);
  ~HuntCluster();

  fixtures::Cluster& cluster() const;
  runtime::posix::PosixEnv& env() const;
  fixtures::Applier& world() const { return *world_; }
  Mirror& mirror() const { return *mirror_; }
  const std::string& directory() const;
  client::KubeClientOptions AdminOptions() const;
  std::string NodeNetwork() const;  // which reaches pods and Services; "" unless the containers are real
  void Wait(Duration time) const;

  // Creates the objects, or updates those of an earlier release. Returns kInvalidArgument if one is rejected.
  Result<InstalledOperator> Install(const ShippedOperator& shipped, const std::function<int(int)>& port_of);
  std::set<std::string> ServedGroups() const;
  // With its service account, without which it could have no pod.
  Status EnsureNamespace(const std::string& name);
  // Until then, the cluster gets nodes with the labels and devices that its pods ask for.
  void StopGrowing() { grows_ = false; }
  // Those of a process that has been killed, so that its successor need not wait for them to expire.
  void DropLeases();

  // See StepRecord::crash. It is empty if every container that has crashed is ready again.
  std::vector<std::string> CrashedContainer() const;
  bool has_failed_job() const { return has_failed_job_; }

  // The address of a pod or Service with this DNS name, or "".
  std::string Resolve(const std::string& name) const;
  bool HasAddress(const std::string& address) const;

 private:
  HuntCluster(const HuntedOperator& hunted, PodConduct pods);
  Status Begin(const Mirror::OnChange& on_change);
  Status AddNodes();
  void FailJobOf(const api::Value& pod);
  void AddNodesFor(const api::Value& pod);
  void OfferStorageClass(const std::string& name, bool is_default);
  Status Put(const api::Value& object);
  api::ApiResult<api::Value> Post(const client::ObjectRef& ref, const api::Value& object) const;

  const HuntedOperator& hunted_;
  const PodConduct pods_;
  bool has_failed_job_ = false;
  std::unique_ptr<fixtures::GuardedFolder> scratch_;
  std::unique_ptr<fixtures::ProcessCluster> cluster_;
  std::unique_ptr<fixtures::Applier> world_;
  std::unique_ptr<Mirror> mirror_;
  std::set<std::string> storage_classes_;
  std::set<std::string> namespaces_;
  int nodes_ = 0;  // that are simulated
  bool grows_ = true;
  std::set<std::string> node_kinds_;
};

}  // namespace kp::chaos::operators
