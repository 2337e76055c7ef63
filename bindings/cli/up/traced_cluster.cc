#include "bindings/cli/up/traced_cluster.h"

#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/network/cluster_network.h"

namespace kp::cli {

using containers::ClusterNetwork;
using containers::LoopbackNetwork;

TracedCluster::TracedCluster(fixtures::ProcessCluster& cluster, const std::function<void(const std::string&)>& tell)
    : cluster_(cluster),
      node_ports_(cluster.posix_env(), cluster.client(),
                  {.open = [this](fixtures::OutsidePort port) { return Open(port); },
                   .close = [this](fixtures::OutsidePort port) { doors_.erase(port.number); }},
                  tell) {}

Status TracedCluster::Open(fixtures::OutsidePort wanted) {
  const int port = wanted.number;
  if (wanted.datagrams) return {Code::kUnimplemented, "UDP node ports need network namespaces"};
  const auto node = LoopbackNetwork::At(cluster_.NetworkOf(1));
  if (!node) return {Code::kUnavailable, "the cluster's directory no longer exists"};
  const std::string server = Text(node->ToMachine({node->own(), static_cast<uint16_t>(port)}));
  auto door = fixtures::Doorway::Open(cluster_.posix_env(), "", "127.0.0.1:" + std::to_string(port), server);
  if (door.ok()) doors_[port] = std::move(*door);
  return door.status();
}

}  // namespace kp::cli
