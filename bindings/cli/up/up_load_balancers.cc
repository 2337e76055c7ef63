#include "bindings/cli/up/up_load_balancers.h"

#include "reference/containers/network/network_visit.h"

namespace kp::cli {
namespace {

using containers::ClusterNetwork;

constexpr char kPoolStart[] = "10.242.0.128";
constexpr int kPoolPrefix = 25;

// In the network at this path; "" is the caller's. The route goes with its link, so with the cluster.
Status RouteToBalancer(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  auto links = containers::Netlink::Open();
  if (!links.ok()) return links.status();
  // Link 0: the one that leads to the gateway.
  return links->AddRoute(kPoolStart, kPoolPrefix, ClusterNetwork::kMachineAddress, 0);
}

Status RouteMachineToBalancer() {
  auto links = containers::Netlink::Open();
  if (!links.ok()) return links.status();
  if (links->HasRouteTo(kPoolStart)) return {Code::kAlreadyExists, std::string("it already uses ") + kPoolStart};
  return RouteToBalancer("");
}

Status ConnectNode(fixtures::ProcessCluster& cluster, int number, const BgpFlags& bgp) {
  Status routed = RouteToBalancer(cluster.NetworkOf(number));
  if (!routed.ok() || bgp.peers.empty()) return routed;
  const std::string node = "node-" + std::to_string(number);
  std::vector<std::string> arguments = bgp.Arguments();
  arguments.insert(arguments.begin(),
                   {"bgp-speaker", "--hostname-override=" + node, "--network-namespace=" + cluster.NetworkOf(number)});
  return cluster.AddComponent("bgp-" + node, fixtures::NodeIdentity(node), std::move(arguments));
}

}  // namespace

void UpLoadBalancers::AddTo(Flags& flags) {
  flags.Boolean("load-balancers", &enabled);
  bgp.AddTo(flags);
}

Status UpLoadBalancers::Check(const fixtures::ProcessClusterOptions& options) const {
  if (!enabled && !bgp.peers.empty()) return {Code::kInvalidArgument, "--bgp-peer needs --load-balancers"};
  if (enabled && options.static_control_plane) {
    return {Code::kInvalidArgument, "--load-balancers and --static-pods cannot be used together"};
  }
  return bgp.Sessions().status();
}

Status UpLoadBalancers::Start(fixtures::ProcessCluster& cluster, const fixtures::ProcessClusterOptions& options,
                              bool machine_reaches_nodes, const std::function<void(const std::string&)>& tell) const {
  if (!enabled) return Status::Ok();
  const bool nodes_have_networks =
      !cluster.WireNetwork().empty() && !options.traced && options.runtime_endpoint.empty();
  if (!nodes_have_networks && !bgp.peers.empty()) {
    return {Code::kUnavailable, "BGP needs nodes with real containers and network namespaces of their own"};
  }
  const std::string pool = kPoolStart + ("/" + std::to_string(kPoolPrefix));
  const std::string cloud = cluster.folder() + "/cloud.yaml";
  Status status = fixtures::WriteWhole(cluster.env().disk(), cloud, "loadBalancers: " + pool + "\n");
  if (!status.ok()) return status;
  status = cluster.AddComponent("cloud-controller-manager-0", cluster.AddOnIdentity(),
                                {"cloud-controller-manager", "--controllers=service", "--cloud-config=" + cloud,
                                 "--leader-elect=false", "--secure-port=0"});
  if (!nodes_have_networks) {
    tell("load balancers get addresses, but nothing serves them: the nodes have no network namespaces of their own");
    return status;
  }
  for (int node = 1; node <= options.nodes && status.ok(); ++node) status = ConnectNode(cluster, node, bgp);
  if (!status.ok()) return status;
  const Status routed =
      machine_reaches_nodes ? RouteMachineToBalancer() : Status(Code::kUnavailable, "it cannot reach the nodes");
  if (!routed.ok()) tell("pods reach load balancers, but this machine does not: " + routed.message());
  return cluster.AddComponent("load-balancer-0", cluster.AddOnIdentity(),
                              {"load-balancer", "--addresses=" + pool, "--network-namespace=" + cluster.WireNetwork()});
}

}  // namespace kp::cli
