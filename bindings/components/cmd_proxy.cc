// kubeproof tool component proxy: the rules of one node for Services, in a process of its own. Upstream's flag names.
#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/node_proxy.h"
#include "bindings/components/secure_port_flags.h"
#include "reference/base/strings.h"
#include "reference/proxy/iptables.h"
#include "reference/proxy/ipvs.h"
#include "reference/proxy/kernel/leftovers.h"

namespace kp::cli {
namespace {

constexpr Duration kPatience = 10s;
constexpr char kUsualMetricsAddress[] = "127.0.0.1:10249";

struct CommandLine {
  ProxyFlags proxy{.mode = "auto", .metrics_address = kUsualMetricsAddress};
  std::string kubeconfig;
  std::string node;
  std::string node_ip;
  std::string network;
  bool print = false;
  bool cleanup = false;

  void AddTo(Flags& flags) {
    proxy.AddTo(flags);
    flags.Text("kubeconfig", &kubeconfig);
    flags.Text("hostname-override", &node);
    flags.Text("node-ip", &node_ip);
    flags.Text("network-namespace", &network);
    flags.Boolean("print", &print);
    flags.Boolean("cleanup", &cleanup);
    for (const char* ignored : {"config", "cluster-cidr"}) flags.Ignored(ignored);
  }
};

// Keeps the text of the first rules, and changes nothing.
class Printer : public proxy::Backend {
 public:
  Printer(const CommandLine& line, std::optional<std::string>& text) : line_(line), text_(text) {}
  void Replace(const proxy::Rules& rules, Completion<Status>) override {
    // Their texts are for the programs of one family: the node's first.
    const proxy::Rules own = proxy::OfFamily(rules, ParseNodeIps(line_.node_ip)->front().family());
    proxy::IptablesState nothing;
    text_ = line_.proxy.mode == "iptables" ? proxy::IptablesText(own, nothing)
            : line_.proxy.mode == "ipvs"   ? proxy::IpvsText(own, line_.proxy.ipvs_scheduler)
                                           : proxy::Text(rules);
  }
  void Change(const proxy::RuleBook&, const proxy::Difference&, Completion<Status>) override {}

 private:
  const CommandLine& line_;
  std::optional<std::string>& text_;
};

int Print(const CommandLine& line, const ProcessFlags& process) {
  runtime::posix::PosixEnv env(PosixOptionsOf(process));
  const auto client = fixtures::ReadKubeconfig(env.disk(), line.kubeconfig);
  if (!client.ok()) return Complain("tool component proxy", client.status().message(), kUsage);
  std::optional<std::string> text;
  const auto proxy = line.proxy.MakeWith(env, *client, line.node, line.node_ip, std::make_unique<Printer>(line, text));
  if (!proxy.ok()) return Complain("tool component proxy", proxy.status().message(), kUsage);
  // tidy: allow wait, because the proxy that writes `text` is destroyed first
  if (!env.RunUntil([&] { return text.has_value(); }, kPatience).ok()) {
    return Complain("tool component proxy", "the API server does not answer", kEnvironment);
  }
  std::fputs(text->c_str(), stdout);
  return kPass;
}

int CleanUp(const std::string& network) {
  // The rules would look as if they were not there.
  if (geteuid() != 0) return Complain("tool component proxy", "--cleanup needs root", kEnvironment);
  for (const api::IpFamily family : api::kIpFamilies) {
    const Status removed = proxy::RemoveLeftovers(network, family, "");
    if (!removed.ok()) return Complain("tool component proxy", removed.message(), kEnvironment);
  }
  return kPass;
}

}  // namespace

int RunProxy(int argc, char** argv) {
  ProcessFlags process;
  CommandLine line;
  Flags flags;
  process.AddTo(flags);
  line.AddTo(flags);
  if (Status status = flags.Parse(argc, argv); !status.ok())
    return Complain("tool component proxy", status.message(), kUsage);
  if (line.cleanup) return CleanUp(line.network);
  if (line.kubeconfig.empty()) return Complain("tool component proxy", "--kubeconfig is required", kUsage);
  if (line.node.empty())
    return Complain("tool component proxy", "--hostname-override is required: the name of the node", kUsage);
  if (process.name.empty()) process.name = "proxy-" + line.node;
  if (line.print) return Print(line, process);
  return RunComponent(
      "tool component proxy", process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
        auto client = fixtures::ReadKubeconfig(env.disk(), line.kubeconfig);
        if (!client.ok()) return client.status();
        std::string address = line.proxy.metrics_address;
        if (address == kUsualMetricsAddress) address = UsualAddressIfFree(env, address);
        return metrics::WithPort(env, {address}, line.proxy.Make(env, *client, line.node, line.node_ip, line.network));
      });
}

}  // namespace kp::cli
