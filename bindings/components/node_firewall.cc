#include "bindings/components/node_firewall.h"

#include "bindings/cli/invocation/component.h"
#include "reference/addons/firewall/policy_table.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/proxy/kernel/modes.h"
#include "reference/proxy/kernel/nft_socket.h"

namespace kp::cli {
namespace {

class KernelFilter : public firewall::Filter {
 public:
  KernelFilter(proxy::NftSocket socket, bool as_guest) : socket_(std::move(socket)), table_(as_guest) {}

  Status Try() {
    if (!socket_.Send(table_.Probe(api::IpFamily::kIpv6)).ok()) table_.DoWithoutIpv6();
    return socket_.Send(table_.Probe());
  }

  Status Follow(const firewall::NodeRules& rules) override {
    const std::string transaction = table_.Set(rules);
    if (transaction.empty()) return Status::Ok();
    const Status done = socket_.Send(transaction);
    if (!done.ok()) table_.Forget();
    return done;
  }

 private:
  proxy::NftSocket socket_;
  firewall::PolicyTable table_;
};

}  // namespace

Result<std::unique_ptr<firewall::Firewall>> MakeFirewall(runtime::Env& env, const std::string& kubeconfig,
                                                         const std::string& node, const std::string& network,
                                                         const std::string& proxy_mode) {
  const auto without = [&env](const std::string& why) {
    env.Log(runtime::Severity::kWarning, "firewall", "NetworkPolicies have no effect on this node: " + why);
    return std::unique_ptr<firewall::Firewall>();
  };
  if (containers::LoopbackNetwork::At(network)) return without("its pods have no network of their own");
  auto socket = proxy::NftSocket::Open(network);
  if (!socket.ok()) return without(socket.status().message());
  auto filter = std::make_unique<KernelFilter>(std::move(*socket), proxy_mode == proxy::kGuestMode);
  // The rules of an earlier process hold until there are new ones.
  if (Status first = filter->Try(); !first.ok()) return without(first.message());
  if (proxy_mode == "ipvs" || proxy_mode == "userspace") {
    env.Log(runtime::Severity::kWarning, "firewall",
            "with --proxy-mode=" + proxy_mode + ", NetworkPolicies have no effect on connections to Services");
  }
  auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
  if (!client.ok()) return client.status();
  return firewall::Firewall::Create(env, *client, node, std::move(filter));
}

}  // namespace kp::cli
