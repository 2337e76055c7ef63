#include "chaos/api/load_cluster.h"

namespace kp::chaos {

Result<std::unique_ptr<LoadCluster>> LoadCluster::Open(fixtures::Cluster& cluster, BrokenApi& broken) {
  std::unique_ptr<LoadCluster> load(new LoadCluster(cluster));
  const bool guarded = cluster.backend() != fixtures::Backend::kSim;
  auto door = ApiDoor::Open(cluster.env(), broken, cluster.client(), {.name = "load", .guarded = guarded});
  if (!door.ok()) return door.status();
  load->door_ = std::move(*door);
  return load;
}

// With the rights of the cluster's own client, whoever is asked for.
Result<std::unique_ptr<client::KubeClient>> LoadCluster::ClientAs(const fixtures::Identity& identity) {
  if (!identity.empty()) return cluster_.ClientAs(identity);
  return client::KubeClient::Create(cluster_.env(), door_->Way());
}

}  // namespace kp::chaos
