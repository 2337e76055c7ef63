// kubeproof relay: the load balancer and egress proxy of a cluster's API servers. It is internal.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/backends/stock/relay.h"

namespace kp::cli {

int RunRelay(int argc, char** argv) {
  ProcessFlags process{.name = "relay"};
  fixtures::RelayOptions options;
  std::string kubeconfig;
  Flags flags;
  flags.Text("kubeconfig", &kubeconfig);
  process.AddTo(flags);
  flags.List("servers", &options.servers);
  flags.Text("listen", &options.address);
  flags.Text("network-namespace", &options.network);
  flags.Text("listen-in-network", &options.network_address);
  flags.Text("egress-socket", &options.egress_socket);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("relay", status.message(), kUsage);
  TakeAllDescriptors();
  return RunComponent("relay", process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    options.client = std::move(*client);
    auto relay = fixtures::Relay::Create(env, options);
    if (!relay.ok()) return relay.status();
    return std::unique_ptr<runtime::Actor>(std::move(*relay));
  });
}

}  // namespace kp::cli
