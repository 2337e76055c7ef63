// Workloads that benchmarks create, and how far they are.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "fixtures/backends/processes/process_cluster.h"

namespace kp::cli {

// A pod template with the label app: `app`. Its program gets `arguments`.
api::Value TemplateOf(const std::string& app, const std::vector<std::string>& arguments = {});
// A Deployment or a StatefulSet of this name.
api::Value ReplicatedWorkload(const std::string& kind, const std::string& name, int replicas);
// The image of these pods is on every node. Real ones look for it in a registry unless this was said.
api::Value WithoutPull(const api::Value& workload);

int64_t ReadyReplicasOf(const api::Value& workload);

// Watches all objects of one kind, and adds up a number that each of them has. This is cheap, however many pods they
// have.
class WorkloadWatch : private client::KubeWatchHandler {
 public:
  using Count = int64_t (*)(const api::Value& object);
  WorkloadWatch(fixtures::ProcessCluster& cluster, const client::Resource& resource, Count count);

  // Waits until the sum is `wanted`.
  Status Await(int64_t wanted, Duration budget);

 private:
  void OnEvent(client::EventType type, api::Value object) override;
  void OnEnd(const api::ApiStatus&) override { ended_ = true; }

  fixtures::ProcessCluster& cluster_;
  const std::string resource_;
  const Count count_;
  std::map<std::string, int64_t> counts_;  // by name
  int64_t sum_ = 0;
  bool ended_ = false;
  std::unique_ptr<client::KubeWatch> watch_;
};

}  // namespace kp::cli
