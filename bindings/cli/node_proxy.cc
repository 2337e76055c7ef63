#include "bindings/cli/node_proxy.h"

#include "reference/base/strings.h"
#include "reference/containers/network_visit.h"
#include "reference/proxy/kernel/modes.h"

namespace kp::cli {

Result<std::unique_ptr<proxy::Proxy>> ProxyFlags::Make(runtime::Env& env, const client::KubeClientOptions& client,
                                                       const std::string& node, const std::string& node_ip,
                                                       const std::string& network) const {
  auto backend = proxy::MakeBackend(env, mode, network, ipvs_scheduler);
  if (!backend.ok()) return backend.status();
  auto made = MakeWith(env, client, node, node_ip, std::move(*backend));
  if (!made.ok()) return made;
  (*made)->ServeHealthChecks([node_ip, network](transport::HttpServer& server, int port) {
    const containers::NetworkVisit visit(network);
    return visit.status().ok() ? server.Listen(node_ip + ":" + std::to_string(port)) : visit.status();
  });
  return made;
}

Result<std::unique_ptr<proxy::Proxy>> ProxyFlags::MakeWith(runtime::Env& env, const client::KubeClientOptions& client,
                                                           const std::string& node, const std::string& node_ip,
                                                           std::unique_ptr<proxy::Backend> backend) const {
  const auto address = ParseIpv4(node_ip);
  if (!address) return Status(Code::kInvalidArgument, "--node-ip: expected an IPv4 address, got " + Quote(node_ip));
  const proxy::Node served{.name = node, .addresses = {*address}, .masquerade_all = mode == proxy::kGuestMode};
  return proxy::Proxy::Create(env, client, served, std::move(backend));
}

}  // namespace kp::cli
