#include "reference/proxy/kernel/ipvs_message.h"

#include <arpa/inet.h>
#include <linux/genetlink.h>
#include <linux/ip_vs.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstring>

namespace kp::proxy {

using containers::NetlinkAttributes;
using containers::NetlinkRequest;
using containers::NumberIn;
using containers::PartOf;
using containers::ReadAttributes;

namespace {

constexpr uint32_t kOneClient = 0xffffffff;  // netmask of those that stay with the same endpoint

// Which message says it, by kind.
constexpr uint8_t kCommands[] = {IPVS_CMD_NEW_SERVICE, IPVS_CMD_SET_SERVICE, IPVS_CMD_DEL_SERVICE,
                                 IPVS_CMD_NEW_DEST,    IPVS_CMD_SET_DEST,    IPVS_CMD_DEL_DEST};

NetlinkRequest Begin(uint16_t family, uint8_t command, int flags = 0) {
  return {family, flags, genlmsghdr{command, IPVS_GENL_VERSION, 0}};
}

// The kernel has room for an address of IPv6.
void PutAddress(NetlinkRequest& request, int type, const Ip& address) {
  const uint32_t bytes[4] = {htonl(address.low()), 0, 0, 0};
  request.Put(type, bytes, sizeof bytes);
}

void PutShort(NetlinkRequest& request, int type, uint16_t number) { request.Put(type, &number, sizeof number); }

void PutFrontend(NetlinkRequest& request, const Frontend& frontend) {
  PutShort(request, IPVS_SVC_ATTR_AF, AF_INET);
  PutShort(request, IPVS_SVC_ATTR_PROTOCOL, static_cast<uint16_t>(frontend.protocol));
  PutAddress(request, IPVS_SVC_ATTR_ADDR, frontend.address);
  PutShort(request, IPVS_SVC_ATTR_PORT, htons(frontend.port));
}

NetlinkAttributes PartsOf(std::string_view answer, int type) {
  return ReadAttributes(PartOf(ReadAttributes(answer.substr(GENL_HDRLEN)), type));
}

uint32_t AddressIn(const NetlinkAttributes& parts, int type) {
  uint32_t address = 0;
  const std::string_view bytes = PartOf(parts, type);
  std::memcpy(&address, bytes.data(), std::min(bytes.size(), sizeof address));
  return ntohl(address);
}

}  // namespace

NetlinkRequest MessageOf(uint16_t family, const IpvsChange& change) {
  using Kind = IpvsChange::Kind;
  NetlinkRequest request = Begin(family, kCommands[static_cast<int>(change.kind)]);
  const size_t server = request.Begin(IPVS_CMD_ATTR_SERVICE | NLA_F_NESTED);
  PutFrontend(request, change.frontend);
  if (change.kind == Kind::kAddServer || change.kind == Kind::kEditServer) {
    request.Put(IPVS_SVC_ATTR_SCHED_NAME, change.scheduler);
    const ip_vs_flags flags{change.affinity_seconds > 0 ? uint32_t{IP_VS_SVC_F_PERSISTENT} : 0, IP_VS_SVC_F_PERSISTENT};
    request.Put(IPVS_SVC_ATTR_FLAGS, &flags, sizeof flags);
    request.Put(IPVS_SVC_ATTR_TIMEOUT, static_cast<uint32_t>(change.affinity_seconds));
    request.Put(IPVS_SVC_ATTR_NETMASK, kOneClient);
  }
  request.End(server);
  if (change.kind < Kind::kAddEndpoint) return request;
  const size_t endpoint = request.Begin(IPVS_CMD_ATTR_DEST | NLA_F_NESTED);
  PutAddress(request, IPVS_DEST_ATTR_ADDR, change.endpoint.address);
  PutShort(request, IPVS_DEST_ATTR_PORT, htons(change.endpoint.port));
  request.Put(IPVS_DEST_ATTR_FWD_METHOD, uint32_t{IP_VS_CONN_F_MASQ});
  request.Put(IPVS_DEST_ATTR_WEIGHT, static_cast<uint32_t>(change.weight));
  request.Put(IPVS_DEST_ATTR_U_THRESH, uint32_t{0});
  request.Put(IPVS_DEST_ATTR_L_THRESH, uint32_t{0});
  request.End(endpoint);
  return request;
}

NetlinkRequest ListServers(uint16_t family) { return Begin(family, IPVS_CMD_GET_SERVICE, NLM_F_DUMP); }

NetlinkRequest ListEndpoints(uint16_t family, const Frontend& frontend) {
  NetlinkRequest request = Begin(family, IPVS_CMD_GET_DEST, NLM_F_DUMP);
  const size_t server = request.Begin(IPVS_CMD_ATTR_SERVICE | NLA_F_NESTED);
  PutFrontend(request, frontend);
  request.End(server);
  return request;
}

std::optional<std::pair<Frontend, VirtualServer>> ReadServer(std::string_view answer) {
  const NetlinkAttributes parts = PartsOf(answer, IPVS_CMD_ATTR_SERVICE);
  if (NumberIn<uint16_t>(parts, IPVS_SVC_ATTR_AF) != AF_INET || parts.contains(IPVS_SVC_ATTR_FWMARK)) return {};
  const Frontend frontend{AddressIn(parts, IPVS_SVC_ATTR_ADDR),
                          static_cast<Protocol>(NumberIn<uint16_t>(parts, IPVS_SVC_ATTR_PROTOCOL)),
                          ntohs(NumberIn<uint16_t>(parts, IPVS_SVC_ATTR_PORT))};
  const std::string_view scheduler = PartOf(parts, IPVS_SVC_ATTR_SCHED_NAME);
  VirtualServer server{.scheduler = std::string(scheduler.substr(0, scheduler.find('\0')))};
  if ((NumberIn<ip_vs_flags>(parts, IPVS_SVC_ATTR_FLAGS).flags & IP_VS_SVC_F_PERSISTENT) != 0) {
    server.affinity_seconds = static_cast<int>(NumberIn<uint32_t>(parts, IPVS_SVC_ATTR_TIMEOUT));
  }
  return std::pair(frontend, server);
}

ListedEndpoint ReadEndpoint(std::string_view answer) {
  const NetlinkAttributes parts = PartsOf(answer, IPVS_CMD_ATTR_DEST);
  return {.endpoint = {AddressIn(parts, IPVS_DEST_ATTR_ADDR), ntohs(NumberIn<uint16_t>(parts, IPVS_DEST_ATTR_PORT))},
          .weight = static_cast<int>(NumberIn<uint32_t>(parts, IPVS_DEST_ATTR_WEIGHT)),
          .connections = NumberIn<uint32_t>(parts, IPVS_DEST_ATTR_ACTIVE_CONNS) +
                         NumberIn<uint32_t>(parts, IPVS_DEST_ATTR_INACT_CONNS)};
}

}  // namespace kp::proxy
