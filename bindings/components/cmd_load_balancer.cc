// kubeproof tool component load-balancer: serves the addresses that the local cloud gives to Services.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/addons/balancer/balancer.h"
#include "reference/addons/balancer/kernel/kernel_gateway.h"
#include "reference/base/strings.h"

namespace kp::cli {

int RunLoadBalancer(int argc, char** argv) {
  constexpr std::string_view kSubcommand = "tool component load-balancer";
  ProcessFlags process{.name = "load-balancer"};
  std::string kubeconfig;
  std::string addresses;
  std::string network;
  Flags flags;
  process.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("addresses", &addresses);
  flags.Text("network-namespace", &network);
  if (const Status status = flags.Parse(argc, argv); !status.ok())
    return Complain(kSubcommand, status.message(), kUsage);
  // The namespace has no default, because it becomes a router.
  if (kubeconfig.empty() || addresses.empty() || network.empty()) {
    return Complain(kSubcommand, "--kubeconfig, --addresses and --network-namespace are required", kUsage);
  }
  const std::optional<Ipv4Range> pool = ParseIpv4Range(addresses);
  if (!pool)
    return Complain(kSubcommand, "--addresses: expected a range of IPv4 addresses, got " + Quote(addresses), kUsage);
  TakeAllDescriptors();
  return RunComponent(kSubcommand, process,
                      [&, pool = *pool](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
                        const auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
                        if (!client.ok()) return client.status();
                        auto gateway = balancer::MakeKernelGateway(network);
                        if (!gateway.ok())
                          return Status(gateway.status().code(), "--network-namespace: " + gateway.status().message());
                        auto balancer = balancer::Balancer::Create(env, *client, std::move(*gateway), pool);
                        if (!balancer.ok()) return balancer.status();
                        return runtime::HoldActor<std::unique_ptr<balancer::Balancer>>(std::move(*balancer));
                      });
}

}  // namespace kp::cli
