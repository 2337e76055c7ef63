#include "reference/containers/network/node_network.h"

#include <unistd.h>

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/network/cluster_network.h"
#include "reference/containers/network/network_visit.h"

namespace kp::containers {
Result<NodeNetwork> NodeNetwork::Open(const std::string& path) {
  NetworkVisit visit(path);
  if (!visit.status().ok()) return visit.status();
  auto links = Netlink::Open();
  if (!links.ok()) return links.status();
  return NodeNetwork(path, std::move(*links));
}

void NodeNetwork::Inside(const std::function<void()>& open) const {
  NetworkVisit visit(path_);
  // A network that has gone cannot be entered; what is opened outside of it reaches nobody there.
  open();
}

std::string NodeNetwork::gateway(size_t place) const {
  return place < subnets().size() ? subnets()[place].first.Next().ToString() : "";
}

Status NodeNetwork::SetSubnet(const std::string& cidr) {
  constexpr int kLongestIpv6Prefix = 120;
  const auto wanted = api::ParseCidrPerFamily(cidr);
  if (!wanted.ok() || *wanted == subnets()) return wanted.status();
  const bool is_played = LoopbackNetwork::At(path_).has_value();
  // A node that cannot have IPv6 still runs pods in a cluster that has both families.
  if (wanted->size() == 2 && wanted->front().first.is_v4() && (is_played || access("/proc/net/if_inet6", F_OK) != 0)) {
    return SetSubnet(wanted->front().ToString());
  }
  for (const api::Cidr& subnet : *wanted) {
    const std::string which = "pod subnet " + subnet.ToString();
    if (subnet.first.is_v4() && subnet.prefix != kPrefix)
      return {Code::kUnimplemented, which + ": only /24 is supported"};
    if (subnet.prefix > kLongestIpv6Prefix) return {Code::kUnimplemented, which + ": expected at least a /120"};
    if (!subnet.first.is_v4() && is_played) return {Code::kUnimplemented, which + ": IPv6 needs a network namespace"};
  }
  const Status made = is_played ? Status::Ok() : MakeBridge(*wanted);
  if (made.ok()) addresses_.SetSubnets(*wanted);
  return made;
}

Status NodeNetwork::SetSubnetWithoutBridge(const std::string& cidr) {
  const auto wanted = api::ParseCidrPerFamily(cidr);
  if (!wanted.ok() || *wanted == subnets()) return wanted.status();
  for (const api::Cidr& subnet : *wanted) {
    if (Status forwards = subnet.first.is_v4() ? Status::Ok() : ForwardIpv6(); !forwards.ok()) return forwards;
  }
  addresses_.SetSubnets(*wanted);
  return Status::Ok();
}

Status NodeNetwork::ForwardIpv6() {
  const NetworkVisit visit(path_);
  return visit.status().ok() ? WriteSetting("/proc/sys/net/ipv6/conf/all/forwarding", "1") : visit.status();
}

Status NodeNetwork::Announce(const std::string& address) {
  if (address.find(':') == std::string::npos) return Status::Ok();
  const Result<int> uplink = links_.IndexOf(ClusterNetwork::kUplink);
  return uplink.ok() ? links_.AnswerFor(*uplink, address) : Status::Ok();
}

void NodeNetwork::Withdraw(const std::string& address) {
  if (address.find(':') == std::string::npos) return;
  const Result<int> uplink = links_.IndexOf(ClusterNetwork::kUplink);
  if (uplink.ok()) (void)links_.StopAnsweringFor(*uplink, address);
}

Status NodeNetwork::MakeBridge(const std::vector<api::Cidr>& subnets) {
  Status status = links_.AddBridge(kBridge);
  if (!status.ok()) return status;
  auto bridge = links_.IndexOf(kBridge);
  if (!bridge.ok()) return bridge.status();
  for (const api::Cidr& subnet : subnets) {
    if (status.ok()) status = links_.AddAddress(*bridge, subnet.first.Next().ToString(), subnet.prefix);
    if (subnet.first.is_v4()) continue;
    // A router looks for neighbours from its link-local address. The kernel's own would be usable a second later.
    if (status.ok()) status = links_.AddAddress(*bridge, "fe80::1", 64);
    if (status.ok()) status = ForwardIpv6();
  }
  if (status.ok()) status = links_.BringUp(*bridge);
  if (status.ok()) status = links_.Forward(*bridge);
  if (!status.ok()) return status;
  // A pod that reaches a neighbour through a Service would be shown the way past it, and Linux 6.1 counts that against
  // the refusals that the pod may be told in a second. A host that forbids the setting still has a working network.
  const NetworkVisit visit(path_);
  for (const std::string link : {"all", kBridge}) {
    if (visit.status().ok()) (void)WriteSetting("/proc/sys/net/ipv4/conf/" + link + "/send_redirects", "0");
  }
  return Status::Ok();
}

}  // namespace kp::containers
