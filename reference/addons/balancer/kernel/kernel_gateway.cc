#include "reference/addons/balancer/kernel/kernel_gateway.h"

#include <arpa/inet.h>
#include <linux/rtnetlink.h>

#include <filesystem>
#include <utility>

#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"

namespace kp::balancer {
namespace {

using containers::NetlinkRequest;

constexpr uint32_t kLoopbackLink = 1;

// `type` RTN_UNSPEC matches every route of the address in the table.
NetlinkRequest RouteRequest(int command, uint32_t address, uint8_t table, uint8_t type) {
  rtmsg message{};
  message.rtm_family = AF_INET;
  message.rtm_dst_len = 32;
  message.rtm_table = table;
  message.rtm_protocol = RTPROT_STATIC;
  message.rtm_type = type;
  message.rtm_scope = type == RTN_LOCAL ? RT_SCOPE_HOST : type == RTN_UNSPEC ? RT_SCOPE_NOWHERE : RT_SCOPE_UNIVERSE;
  NetlinkRequest request(command, command == RTM_NEWROUTE ? NLM_F_CREATE | NLM_F_REPLACE : 0, message);
  request.Put(RTA_DST, htonl(address));
  return request;
}

class KernelGateway : public Gateway {
 public:
  KernelGateway(std::string network, containers::NetlinkSocket socket)
      : network_(std::move(network)), socket_(std::move(socket)) {}

  void Inside(const std::function<void()>& open) override {
    const containers::NetworkVisit visit(network_);
    if (visit.status().ok()) open();
  }

  Status Hold(uint32_t address) override {
    NetlinkRequest request = RouteRequest(RTM_NEWROUTE, address, RT_TABLE_LOCAL, RTN_LOCAL);
    request.Put(RTA_OIF, kLoopbackLink);
    const Status held = socket_.Ask(request, "hold the address");
    return held.ok() ? Remove(address, RT_TABLE_MAIN) : held;
  }

  Status Route(uint32_t address, const std::vector<uint32_t>& nodes) override {
    NetlinkRequest request =
        RouteRequest(RTM_NEWROUTE, address, RT_TABLE_MAIN, nodes.empty() ? RTN_UNREACHABLE : RTN_UNICAST);
    if (nodes.size() == 1) request.Put(RTA_GATEWAY, htonl(nodes[0]));
    if (nodes.size() > 1) {
      const size_t hops = request.Begin(RTA_MULTIPATH);
      for (const uint32_t node : nodes) {
        rtnexthop hop{};
        hop.rtnh_len = sizeof hop + RTA_LENGTH(sizeof node);
        request.Append(&hop, sizeof hop);
        request.Put(RTA_GATEWAY, htonl(node));
      }
      request.End(hops);
    }
    const Status routed = socket_.Ask(request, "route the address to the nodes");
    return routed.ok() ? Remove(address, RT_TABLE_LOCAL) : routed;
  }

  Status Forget(uint32_t address) override { return Route(address, {}); }

 private:
  // Adding the route first makes every error a real one.
  Status Remove(uint32_t address, uint8_t table) {
    NetlinkRequest blank = RouteRequest(RTM_NEWROUTE, address, table, RTN_UNREACHABLE);
    if (Status added = socket_.Ask(blank, "replace a route"); !added.ok()) return added;
    NetlinkRequest request = RouteRequest(RTM_DELROUTE, address, table, RTN_UNSPEC);
    return socket_.Ask(request, "remove a route");
  }

  const std::string network_;
  containers::NetlinkSocket socket_;
};

// Clients are on the same link as the nodes. A redirect would tie them to one node, whatever its health.
Status MakeRouter() {
  Status status = containers::WriteSetting("/proc/sys/net/ipv4/ip_forward", "1");
  std::error_code error;
  for (const auto& link : std::filesystem::directory_iterator("/proc/sys/net/ipv4/conf", error)) {
    if (status.ok()) status = containers::WriteSetting(link.path() / "send_redirects", "0");
  }
  if (!status.ok()) return status;
  // Nodes are chosen by addresses, protocol and ports. Before Linux 5.14 only policy 1 does that; it prefers the hash
  // of a local client's socket, which changes when a packet is sent again.
  const bool has_fields = containers::WriteSetting("/proc/sys/net/ipv4/fib_multipath_hash_fields", "0x37").ok();
  return containers::WriteSetting("/proc/sys/net/ipv4/fib_multipath_hash_policy", has_fields ? "3" : "1");
}

}  // namespace

Result<std::unique_ptr<Gateway>> MakeKernelGateway(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  if (Status made = MakeRouter(); !made.ok()) return made;
  auto socket = containers::NetlinkSocket::Open(NETLINK_ROUTE);
  if (!socket.ok()) return socket.status();
  return std::unique_ptr<Gateway>(std::make_unique<KernelGateway>(network, std::move(*socket)));
}

}  // namespace kp::balancer
