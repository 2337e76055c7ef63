#include "reference/proxy/kernel/held_addresses.h"

#include <arpa/inet.h>
#include <linux/rtnetlink.h>

#include "reference/base/ipv4.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"

namespace kp::proxy {

using containers::Netlink;
using containers::NetlinkAttributes;
using containers::NetlinkRequest;
using containers::NetlinkSocket;
using containers::NumberIn;
using containers::ReadAttributes;

namespace {

constexpr uint8_t kWhole = 32;  // bits of an address

rtmsg HeaderOf(std::string_view answer) { return *reinterpret_cast<const rtmsg*>(answer.data()); }
NetlinkAttributes PartsOf(std::string_view answer) { return ReadAttributes(answer.substr(NLMSG_ALIGN(sizeof(rtmsg)))); }

}  // namespace

Result<HeldAddresses> HeldAddresses::Open(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  auto links = Netlink::Open();
  auto socket = NetlinkSocket::Open(NETLINK_ROUTE);
  if (!links.ok()) return links.status();
  if (!socket.ok()) return socket.status();
  if (Status made = links->AddBridge(kLink); !made.ok()) return made;
  const auto link = links->IndexOf(kLink);
  if (!link.ok()) return link.status();
  HeldAddresses held(std::move(*socket), *link);
  if (Status read = held.Read(); !read.ok()) return read;
  return Result<HeldAddresses>(std::move(held));
}

Status HeldAddresses::Read() {
  rtmsg every{};
  every.rtm_family = AF_INET;
  NetlinkRequest request(RTM_GETROUTE, NLM_F_DUMP, every);
  return socket_.Ask(request, "list routes", [this](int, std::string_view answer) {
    const NetlinkAttributes parts = PartsOf(answer);
    if (NumberIn<int>(parts, RTA_OIF) != link_) return;
    all_.insert(ntohl(NumberIn<uint32_t>(parts, RTA_DST)));
  });
}

NetlinkRequest HeldAddresses::RouteOf(int message, int flags, uint32_t address) const {
  rtmsg header{};
  header.rtm_family = AF_INET;
  header.rtm_dst_len = kWhole;
  header.rtm_table = RT_TABLE_LOCAL;
  header.rtm_protocol = RTPROT_STATIC;
  header.rtm_scope = RT_SCOPE_HOST;
  header.rtm_type = RTN_LOCAL;
  NetlinkRequest request(message, flags, header);
  request.Put(RTA_DST, htonl(address));
  request.Put(RTA_OIF, static_cast<uint32_t>(link_));
  return request;
}

Status HeldAddresses::Hold(uint32_t address) {
  rtmsg destination{};
  destination.rtm_family = AF_INET;
  destination.rtm_dst_len = kWhole;
  NetlinkRequest look_up(RTM_GETROUTE, 0, destination);
  look_up.Put(RTA_DST, htonl(address));
  bool is_ours = false;
  uint32_t speaker = 0;
  // No route leads to most addresses outside of the cluster.
  static_cast<void>(socket_.Ask(look_up, "look up a route", [&](int, std::string_view answer) {
    is_ours = HeaderOf(answer).rtm_type == RTN_LOCAL;
    speaker = NumberIn<uint32_t>(PartsOf(answer), RTA_PREFSRC);
  }));
  if (is_ours) return Status::Ok();
  NetlinkRequest request = RouteOf(RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE, address);
  // The address from which programs of the node would have gone there.
  if (speaker != 0) request.Put(RTA_PREFSRC, speaker);
  const Status held = socket_.Ask(request, "hold address " + FormatIpv4(address));
  if (held.ok()) all_.insert(address);
  return held;
}

Status HeldAddresses::Release(uint32_t address) {
  if (all_.erase(address) == 0) return Status::Ok();
  NetlinkRequest request = RouteOf(RTM_DELROUTE, 0, address);
  return socket_.Ask(request, "release address " + FormatIpv4(address));
}

}  // namespace kp::proxy
