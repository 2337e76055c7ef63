// kubeproof tool component nodes: simulated nodes, as many as are wanted, for any cluster.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/kubelet_server_flags.h"
#include "bindings/components/node_rules.h"
#include "fixtures/clients/service_browser.h"
#include "reference/base/emulated_version.h"
#include "reference/kubelet/simulated/played_nodes.h"

namespace kp::cli {
namespace {

constexpr int kMostNodes = 10000;

}  // namespace

int RunNodes(int argc, char** argv) {
  ProcessFlags process{.name = "nodes"};
  KubeletServerFlags server{.port = 0};
  kubelet::PlayedNodesOptions options;
  std::string kubeconfig;
  std::string rules;
  std::vector<std::string> versions;
  Flags flags;
  process.AddTo(flags);
  server.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Integer("count", &options.count);
  flags.Text("prefix", &options.prefix);
  flags.Text("rules", &rules);
  flags.List("emulated-version", &versions);
  flags.List("cluster-dns", &options.resolver.cluster_dns);
  flags.Text("cluster-domain", &options.resolver.cluster_domain);
  if (Status status = flags.Parse(argc, argv); !status.ok())
    return Complain("tool component nodes", status.message(), kUsage);
  if (kubeconfig.empty()) return Complain("tool component nodes", "--kubeconfig is required", kUsage);
  if (options.count < 0 || options.count > kMostNodes)
    return Complain("tool component nodes", "--count must be 0 to 10000", kUsage);
  const Result<int> release = EmulatedRelease(versions);
  if (!release.ok()) return Complain("tool component nodes", release.status().message(), kUsage);
  options.release = *release;
  TakeAllDescriptors();  // each node has a port of its own
  return RunComponent(
      "tool component nodes", process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
        auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
        if (!client.ok()) return client.status();
        options.client = *client;
        const Status read = server.Read(env, "nodes", options.server);
        if (!read.ok()) return read;
        auto parsed = ReadNodeRules(env.disk(), rules);
        if (!parsed.ok()) return parsed.status();
        options.rules = std::move(*parsed);
        options.browser = [&env, client = *client](const std::string& node, const std::string& address) {
          return fixtures::MakeServiceBrowser(env, client, node, address);
        };
        auto nodes = kubelet::PlayedNodes::Create(env, options);
        if (!nodes.ok()) return nodes.status();
        return runtime::HoldActor<std::unique_ptr<kubelet::PlayedNodes>>(std::move(*nodes));
      });
}

}  // namespace kp::cli
