#include "chaos/agent/host/node_links.h"

#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <map>
#include <set>

#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"

namespace kp::chaos {
namespace {

using containers::NumberIn;
using containers::PartOf;
using containers::ReadAttributes;

constexpr int kLoopbackIndex = 1;
// A physical interface has no kind.
constexpr std::string_view kUplinkKinds[] = {"", "bond", "team", "vlan"};
constexpr std::string_view kTunnelKinds[] = {"vxlan", "geneve", "ipip", "ip6tnl", "sit", "gre", "wireguard", "tun"};

struct Interface {
  std::string name;
  std::string kind;
  int master = 0;
  bool has_default_route = false;
  bool has_subnet_route = false;
};
using Interfaces = std::map<int, Interface>;

std::string UpToNul(std::string_view bytes) { return std::string(bytes.substr(0, bytes.find('\0'))); }

Result<Interfaces> ListInterfaces(containers::NetlinkSocket& socket) {
  Interfaces all;
  containers::NetlinkRequest links(RTM_GETLINK, NLM_F_DUMP, ifinfomsg{});
  Status listed = socket.Ask(links, "list network interfaces", [&](int, std::string_view body) {
    ifinfomsg link{};
    const auto attributes = ReadAttributes(body.substr(body.copy(reinterpret_cast<char*>(&link), sizeof link)));
    if (link.ifi_index == kLoopbackIndex) return;
    all[link.ifi_index] = {.name = UpToNul(PartOf(attributes, IFLA_IFNAME)),
                           .kind = UpToNul(PartOf(ReadAttributes(PartOf(attributes, IFLA_LINKINFO)), IFLA_INFO_KIND)),
                           .master = NumberIn<int>(attributes, IFLA_MASTER)};
  });
  if (!listed.ok()) return listed;
  containers::NetlinkRequest routes(RTM_GETROUTE, NLM_F_DUMP, rtmsg{});
  listed = socket.Ask(routes, "list routes", [&](int, std::string_view body) {
    rtmsg route{};
    const auto attributes = ReadAttributes(body.substr(body.copy(reinterpret_cast<char*>(&route), sizeof route)));
    const auto link = all.find(NumberIn<int>(attributes, RTA_OIF));
    if (link == all.end() || route.rtm_table != RT_TABLE_MAIN) return;
    if (route.rtm_dst_len == 0) link->second.has_default_route = true;
    if (route.rtm_family == AF_INET && route.rtm_dst_len < 32) link->second.has_subnet_route = true;
  });
  if (!listed.ok()) return listed;
  return all;
}

}  // namespace

Result<NodeLinks> FindNodeLinks(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  auto socket = containers::NetlinkSocket::Open(NETLINK_ROUTE);
  if (!socket.ok()) return socket.status();
  const auto all = ListInterfaces(*socket);
  if (!all.ok()) return all.status();
  std::set<std::string> uplinks;
  std::vector<std::string> tunnels;
  std::vector<std::string> routed_veths;
  for (const auto& [index, link] : *all) {
    if (std::ranges::count(kTunnelKinds, link.kind) != 0) {
      tunnels.push_back(link.name);
    } else if (link.has_default_route || std::ranges::count(kUplinkKinds, link.kind) != 0) {
      // Netfilter reports the bond or the bridge that an interface belongs to.
      uplinks.insert(all->contains(link.master) ? all->at(link.master).name : link.name);
    } else if (link.kind == "veth" && link.has_subnet_route) {
      routed_veths.push_back(link.name);
    }
  }
  if (!uplinks.empty()) return NodeLinks{{uplinks.begin(), uplinks.end()}, tunnels};
  // The node is a container without a default route, as in the bundled cluster.
  if (!routed_veths.empty()) return NodeLinks{routed_veths, tunnels};
  return Status(Code::kFailedPrecondition, "the node has no physical network interface and no default route");
}

}  // namespace kp::chaos
