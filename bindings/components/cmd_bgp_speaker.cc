// kubeproof tool component bgp-speaker: announces the external addresses of Services for one node.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/bgp_flags.h"
#include "reference/addons/bgp/speaker.h"
#include "reference/containers/network/network_visit.h"

namespace kp::cli {

int RunBgpSpeaker(int argc, char** argv) {
  constexpr std::string_view kSubcommand = "tool component bgp-speaker";
  ProcessFlags process{.name = "bgp-speaker"};
  BgpFlags bgp;
  std::string kubeconfig;
  std::string node;
  std::string network;
  Flags flags;
  process.AddTo(flags);
  bgp.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("hostname-override", &node);
  flags.Text("network-namespace", &network);
  if (const Status status = flags.Parse(argc, argv); !status.ok())
    return Complain(kSubcommand, status.message(), kUsage);
  if (kubeconfig.empty() || node.empty() || bgp.peers.empty()) {
    return Complain(kSubcommand, "--kubeconfig, --hostname-override and --bgp-peer are required", kUsage);
  }
  Result<std::vector<bgp::SessionOptions>> sessions = bgp.Sessions();
  if (!sessions.ok()) return Complain(kSubcommand, sessions.status().message(), kUsage);
  return RunComponent(kSubcommand, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    const auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    for (bgp::SessionOptions& session : *sessions) {
      session.inside = [&env, network](const std::function<void()>& open) {
        const containers::NetworkVisit visit(network);
        visit.status().ok() ? open() : env.Fail("bgp", "--network-namespace: " + visit.status().message());
      };
    }
    auto speaker = bgp::Speaker::Create(env, *client, node, *sessions);
    if (!speaker.ok()) return speaker.status();
    return runtime::HoldActor<std::unique_ptr<bgp::Speaker>>(std::move(*speaker));
  });
}

}  // namespace kp::cli
