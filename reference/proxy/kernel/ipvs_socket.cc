#include "reference/proxy/kernel/ipvs_socket.h"

#include <linux/genetlink.h>
#include <linux/ip_vs.h>

#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"

namespace kp::proxy {

using containers::NetlinkRequest;
using containers::NetlinkSocket;

Result<IpvsSocket> IpvsSocket::Open(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  auto socket = NetlinkSocket::Open(NETLINK_GENERIC);
  if (!socket.ok()) return socket.status();
  uint16_t family = 0;
  // The question alone makes the kernel load its module.
  NetlinkRequest request(GENL_ID_CTRL, 0, genlmsghdr{CTRL_CMD_GETFAMILY, 1, 0});
  request.Put(CTRL_ATTR_FAMILY_NAME, std::string(IPVS_GENL_NAME));
  const Status found = socket->Ask(request, "look for IPVS", [&family](int, std::string_view answer) {
    family =
        containers::NumberIn<uint16_t>(containers::ReadAttributes(answer.substr(GENL_HDRLEN)), CTRL_ATTR_FAMILY_ID);
  });
  if (found.code() == Code::kNotFound) return Status(Code::kUnimplemented, "this kernel has no IPVS (CONFIG_IP_VS)");
  if (!found.ok()) return found;
  return IpvsSocket(network, std::move(*socket), family);
}

Status IpvsSocket::Configure() {
  const containers::NetworkVisit visit(network_);
  Status status = visit.status();
  // conntrack: nf_tables can masquerade what IPVS sends on. The others: a client goes to another endpoint as soon as
  // its own one is gone, or leaving.
  for (const char* setting : {"conntrack", "expire_nodest_conn", "expire_quiescent_template"}) {
    if (status.ok()) status = containers::WriteSetting(std::string("/proc/sys/net/ipv4/vs/") + setting, "1");
  }
  return status;
}

Result<VirtualServers> IpvsSocket::Read() {
  VirtualServers servers;
  NetlinkRequest request = ListServers(family_);
  const Status listed = socket_.Ask(request, "list virtual servers", [&servers](int, std::string_view answer) {
    if (auto server = ReadServer(answer)) servers.insert(std::move(*server));
  });
  if (!listed.ok()) return listed;
  for (auto& [frontend, server] : servers) {
    const auto endpoints = EndpointsOf(frontend);
    if (!endpoints.ok()) return endpoints.status();
    for (const ListedEndpoint& each : *endpoints) server.weights[each.endpoint] = each.weight;
  }
  return servers;
}

Result<std::vector<ListedEndpoint>> IpvsSocket::EndpointsOf(const Frontend& frontend) {
  std::vector<ListedEndpoint> endpoints;
  NetlinkRequest request = ListEndpoints(family_, frontend);
  const Status listed = socket_.Ask(request, "list the endpoints of " + Text(frontend),
                                    [&](int, std::string_view answer) { endpoints.push_back(ReadEndpoint(answer)); });
  if (!listed.ok()) return listed;
  return endpoints;
}

Status IpvsSocket::Send(const IpvsChange& change) {
  NetlinkRequest request = MessageOf(family_, change);
  return socket_.Ask(request, "tell IPVS " + Quote(Trim(Text(change))));
}

}  // namespace kp::proxy
