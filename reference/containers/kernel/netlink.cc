#include "reference/containers/kernel/netlink.h"

#include <arpa/inet.h>
#include <linux/if_link.h>
#include <linux/ip.h>
#include <linux/rtnetlink.h>
#include <linux/veth.h>
#include <net/if.h>
#include <sys/socket.h>

namespace kp::containers {

namespace {

constexpr uint16_t kCreate = NLM_F_CREATE | NLM_F_EXCL;

Status IgnoreExisting(const Status& status) { return status.code() == Code::kAlreadyExists ? Status::Ok() : status; }

ifinfomsg Link(int index, unsigned flags = 0) {
  ifinfomsg link{};
  link.ifi_index = index;
  link.ifi_flags = flags;
  link.ifi_change = flags;
  return link;
}

uint8_t FamilyOf(const std::string& address) { return address.find(':') == std::string::npos ? AF_INET : AF_INET6; }

// In network order.
Result<std::string> Parse(const std::string& address) {
  const bool is_ipv4 = FamilyOf(address) == AF_INET;
  std::string bytes(is_ipv4 ? sizeof(in_addr) : sizeof(in6_addr), '\0');
  if (inet_pton(FamilyOf(address), address.c_str(), bytes.data()) != 1) {
    return Status(Code::kInvalidArgument, (is_ipv4 ? "no IPv4 address: " : "no IPv6 address: ") + address);
  }
  return bytes;
}

}  // namespace

Result<Netlink> Netlink::Open() {
  auto socket = NetlinkSocket::Open(NETLINK_ROUTE);
  if (!socket.ok()) return socket.status();
  return Netlink(std::move(*socket));
}

Result<int> Netlink::Ask(NetlinkRequest& request, const std::string& what) {
  int answer = 0;
  const Status status = socket_.Ask(request, what, [&answer](int type, std::string_view body) {
    if (type == RTM_NEWLINK) answer = reinterpret_cast<const ifinfomsg*>(body.data())->ifi_index;
    if (type == RTM_NEWROUTE) answer = reinterpret_cast<const rtmsg*>(body.data())->rtm_dst_len;
  });
  if (!status.ok()) return status;
  return answer;
}

Result<int> Netlink::IndexOf(const std::string& link) {
  NetlinkRequest request(RTM_GETLINK, 0, Link(0));
  request.Put(IFLA_IFNAME, link);
  return Ask(request, "look up link " + link);
}

Status Netlink::AddBridge(const std::string& name) {
  // Else it takes the lowest hardware address of its ports, which changes as pods come and go. Their IPv6 packets would
  // go to the old one for half a minute. No two bridges of ours are on one segment.
  constexpr uint8_t kHardwareAddress[] = {0x02, 0x6b, 0x70, 0, 0, 1};
  NetlinkRequest request(RTM_NEWLINK, kCreate, Link(0));
  request.Put(IFLA_IFNAME, name);
  request.Put(IFLA_ADDRESS, kHardwareAddress, sizeof kHardwareAddress);
  const size_t info = request.Begin(IFLA_LINKINFO);
  request.Put(IFLA_INFO_KIND, "bridge", 6);
  request.End(info);
  return IgnoreExisting(Ask(request, "add bridge " + name).status());
}

Status Netlink::AddVeth(const std::string& name, const std::string& peer, const Fd& peer_namespace) {
  NetlinkRequest request(RTM_NEWLINK, kCreate, Link(0));
  request.Put(IFLA_IFNAME, name);
  const size_t info = request.Begin(IFLA_LINKINFO);
  request.Put(IFLA_INFO_KIND, "veth", 4);
  const size_t data = request.Begin(IFLA_INFO_DATA);
  const size_t other = request.Begin(VETH_INFO_PEER);
  const ifinfomsg link = Link(0);
  request.Append(&link, sizeof link);
  request.Put(IFLA_IFNAME, peer);
  request.Put(IFLA_NET_NS_FD, static_cast<uint32_t>(peer_namespace.get()));
  request.End(other);
  request.End(data);
  request.End(info);
  return Ask(request, "add link " + name).status();
}

Status Netlink::BringUp(int link, int bridge) {
  NetlinkRequest request(RTM_NEWLINK, 0, Link(link, IFF_UP));
  if (bridge != 0) request.Put(IFLA_MASTER, static_cast<uint32_t>(bridge));
  return Ask(request, "bring a link up").status();
}

Status Netlink::AllowReturn(int port) { return SetPort(port, IFLA_BRPORT_MODE, 1); }
Status Netlink::KeepMulticastFrom(int port) { return SetPort(port, IFLA_BRPORT_MCAST_FLOOD, 0); }

Status Netlink::SetPort(int port, int setting, uint8_t value) {
  NetlinkRequest request(RTM_NEWLINK, 0, Link(port));
  const size_t info = request.Begin(IFLA_LINKINFO);
  request.Put(IFLA_INFO_SLAVE_KIND, "bridge", 6);
  const size_t data = request.Begin(IFLA_INFO_SLAVE_DATA);
  request.Put(setting, &value, sizeof value);
  request.End(data);
  request.End(info);
  return Ask(request, "configure a port of a bridge").status();
}

Status Netlink::Configure(int link, const std::vector<int>& settings) {
  NetlinkRequest request(RTM_SETLINK, 0, Link(link));
  const size_t families = request.Begin(IFLA_AF_SPEC);
  const size_t family = request.Begin(AF_INET);
  const size_t list = request.Begin(IFLA_INET_CONF);
  for (int setting : settings) request.Put(setting, uint32_t{1});
  request.End(list);
  request.End(family);
  request.End(families);
  return Ask(request, "configure a link").status();
}

Status Netlink::Forward(int link) { return Configure(link, {IPV4_DEVCONF_FORWARDING}); }

Status Netlink::AnswerForOthers(int link) {
  Status set = Configure(link, {IPV4_DEVCONF_FORWARDING, IPV4_DEVCONF_PROXY_ARP});
  return set.ok() ? AnswerAtOnce(link, AF_INET) : set;
}

Status Netlink::ForgoLinkLocal(int link) {
  NetlinkRequest request(RTM_SETLINK, 0, Link(link));
  const size_t families = request.Begin(IFLA_AF_SPEC);
  const size_t family = request.Begin(AF_INET6);
  const uint8_t mode = IN6_ADDR_GEN_MODE_NONE;
  request.Put(IFLA_INET6_ADDR_GEN_MODE, &mode, sizeof mode);
  request.End(family);
  request.End(families);
  return Ask(request, "configure IPv6 on a link").status();
}

Status Netlink::AnswerFor(int link, const std::string& address) {
  const Status quick = AnswerAtOnce(link, AF_INET6);
  return quick.ok() ? ChangeProxy(RTM_NEWNEIGH, NLM_F_CREATE | NLM_F_REPLACE, link, address) : quick;
}

Status Netlink::StopAnsweringFor(int link, const std::string& address) {
  return ChangeProxy(RTM_DELNEIGH, 0, link, address);
}

Status Netlink::ChangeProxy(int message, int flags, int link, const std::string& address) {
  const auto parsed = Parse(address);
  if (!parsed.ok()) return parsed.status();
  ndmsg neighbour{};
  neighbour.ndm_family = FamilyOf(address);
  neighbour.ndm_ifindex = link;
  neighbour.ndm_state = NUD_PERMANENT;
  neighbour.ndm_flags = NTF_PROXY;
  NetlinkRequest request(message, flags, neighbour);
  request.Put(NDA_DST, parsed->data(), parsed->size());
  return Ask(request, "answer for " + address).status();
}

// A proxied answer waits up to `proxy_delay`, 0.8 s by default.
Status Netlink::AnswerAtOnce(int link, int family) {
  ndtmsg table{};
  table.ndtm_family = static_cast<uint8_t>(family);
  NetlinkRequest quick(RTM_SETNEIGHTBL, 0, table);
  quick.Put(NDTA_NAME, std::string(family == AF_INET ? "arp_cache" : "ndisc_cache"));
  const size_t parameters = quick.Begin(NDTA_PARMS);
  quick.Put(NDTPA_IFINDEX, static_cast<uint32_t>(link));
  const uint64_t none = 0;
  quick.Put(NDTPA_PROXY_DELAY, &none, sizeof none);
  quick.End(parameters);
  return Ask(quick, "let a link answer at once").status();
}

Status Netlink::AddAddress(int link, const std::string& address, int prefix) {
  auto parsed = Parse(address);
  if (!parsed.ok()) return parsed.status();
  ifaddrmsg message{};
  message.ifa_family = FamilyOf(address);
  message.ifa_flags = message.ifa_family == AF_INET6 ? IFA_F_NODAD : 0;
  message.ifa_prefixlen = static_cast<uint8_t>(prefix);
  message.ifa_index = static_cast<uint32_t>(link);
  NetlinkRequest request(RTM_NEWADDR, kCreate, message);
  request.Put(IFA_LOCAL, parsed->data(), parsed->size());
  return IgnoreExisting(Ask(request, "add address " + address).status());
}

Status Netlink::AddRoute(const std::string& network, int prefix, const std::string& gateway, int link) {
  rtmsg message{};
  message.rtm_family = FamilyOf(network + gateway);
  message.rtm_dst_len = static_cast<uint8_t>(prefix);
  message.rtm_table = RT_TABLE_MAIN;
  message.rtm_protocol = RTPROT_BOOT;
  message.rtm_scope = gateway.empty() ? RT_SCOPE_LINK : RT_SCOPE_UNIVERSE;
  message.rtm_type = RTN_UNICAST;
  // Right after a link has come up, the kernel's own search for a route to an IPv6 gateway sometimes fails.
  if (network.empty() && message.rtm_family == AF_INET6) message.rtm_flags = RTNH_F_ONLINK;
  NetlinkRequest request(RTM_NEWROUTE, kCreate, message);
  for (const auto& [type, address] : {std::pair(RTA_DST, network), std::pair(RTA_GATEWAY, gateway)}) {
    if (address.empty()) continue;
    auto parsed = Parse(address);
    if (!parsed.ok()) return parsed.status();
    request.Put(type, parsed->data(), parsed->size());
  }
  request.Put(RTA_OIF, static_cast<uint32_t>(link));
  return IgnoreExisting(Ask(request, "add route to " + (network.empty() ? "all" : network)).status());
}

bool Netlink::HasRouteTo(const std::string& address) {
  const auto parsed = Parse(address);
  if (!parsed.ok()) return false;
  rtmsg message{};
  message.rtm_family = FamilyOf(address);
  message.rtm_dst_len = static_cast<uint8_t>(parsed->size() * 8);
  message.rtm_flags = RTM_F_FIB_MATCH;
  NetlinkRequest request(RTM_GETROUTE, 0, message);
  request.Put(RTA_DST, parsed->data(), parsed->size());
  const auto looks_at = Ask(request, "look up the route to " + address);
  return looks_at.ok() && *looks_at > 0;
}

Status Netlink::Remove(int link) {
  NetlinkRequest request(RTM_DELLINK, 0, Link(link));
  return Ask(request, "remove a link").status();
}

}  // namespace kp::containers
