// kubeproof tool component dns: the names of a cluster, for its pods.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/nodes/firewall_feed.h"
#include "reference/addons/dns/server.h"
#include "reference/containers/network/network_visit.h"
#include "reference/metrics/serving/port.h"
#include "reference/runtime/posix/datagrams.h"

namespace kp::cli {
namespace {

struct DnsFlags {
  std::string kubeconfig;
  std::vector<std::string> listen;
  std::string network;  // whose sockets answer; "": the caller's
  std::string domain = "cluster.local";
  std::string resolv_conf = "/etc/resolv.conf";
  std::vector<std::string> forward;
  std::string metrics_address;

  void AddTo(Flags& flags) {
    flags.Text("kubeconfig", &kubeconfig);
    flags.List("listen", &listen);
    flags.Text("network-namespace", &network);
    flags.Text("cluster-domain", &domain);
    flags.Text("resolv-conf", &resolv_conf);
    flags.List("forward", &forward);
    flags.Text("metrics-bind-address", &metrics_address);
  }
};

// Holds the sockets' side beside the server.
struct Component : runtime::Actor {
  explicit Component(runtime::posix::EventLoop& loop) : datagrams(loop) {}
  runtime::posix::PosixDatagrams datagrams;
  std::unique_ptr<dns::Server> server;
  std::unique_ptr<metrics::Port> port;
};

Result<std::unique_ptr<runtime::Actor>> Start(runtime::posix::PosixEnv& env, const DnsFlags& flags) {
  auto client = fixtures::ReadKubeconfig(env.disk(), flags.kubeconfig);
  if (!client.ok()) return client.status();
  dns::ServerOptions options;
  options.client = *client;
  options.domain = flags.domain;
  options.resolvers = flags.forward;
  options.on_forwarded = fixtures::FirewallFeed(env, flags.network);
  if (options.resolvers.empty() && !flags.resolv_conf.empty()) {
    // A host without the file has no resolvers: other names are refused.
    const auto text = env.disk().ReadAll(flags.resolv_conf);
    if (text.ok()) options.resolvers = dns::ResolversIn(*text, flags.listen);
  }
  auto component = std::make_unique<Component>(env.loop());
  auto server = dns::Server::Create(env, &component->datagrams, options);
  if (!server.ok()) return server.status();
  component->server = std::move(*server);
  auto port = metrics::Port::Open(env, {flags.metrics_address},
                                  [source = component->server.get()](auto& page) { source->WriteMetrics(page); });
  if (!port.ok()) return port.status();
  component->port = std::move(*port);
  // Questions come from the node's pods; the apiserver and other resolvers are asked from here.
  containers::NetworkVisit visit(flags.network);
  if (!visit.status().ok()) return visit.status();
  for (const std::string& address : flags.listen) {
    if (Status listening = component->server->Listen(address); !listening.ok()) return listening;
  }
  return std::unique_ptr<runtime::Actor>(std::move(component));
}

}  // namespace

int RunDns(int argc, char** argv) {
  ProcessFlags process{.name = "dns"};
  DnsFlags dns;
  Flags flags;
  process.AddTo(flags);
  dns.AddTo(flags);
  if (Status status = flags.Parse(argc, argv); !status.ok())
    return Complain("tool component dns", status.message(), kUsage);
  if (dns.kubeconfig.empty()) return Complain("tool component dns", "--kubeconfig is required", kUsage);
  if (dns.listen.empty())
    return Complain("tool component dns", "--listen is required: IP:PORT, such as 169.254.20.10:53", kUsage);
  return RunComponent("tool component dns", process, [&](runtime::Env& env) {
    // A component of a process has no other.
    return Start(static_cast<runtime::posix::PosixEnv&>(env), dns);
  });
}

}  // namespace kp::cli
