#include "bindings/cli/components/firewall_feed.h"

#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

#include <algorithm>
#include <memory>

#include "reference/addons/firewall/domain_sets.h"
#include "reference/addons/firewall/policy_table.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/kernel/nft_socket.h"

namespace kp::cli {
namespace {

struct NodeKernel {
  containers::NetlinkSocket questions;
  proxy::NftSocket changes;

  bool HasSet(api::IpFamily family, const std::string& set) {
    nfgenmsg message{};
    message.nfgen_family = family == api::IpFamily::kIpv6 ? proxy::NftBatch::kIpv6 : proxy::NftBatch::kIpv4;
    containers::NetlinkRequest request(NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETSET, 0, message);
    request.Put(NFTA_SET_TABLE, std::string(firewall::PolicyTable::kName));
    request.Put(NFTA_SET_NAME, set);
    return questions.Ask(request, "look for a set").ok();
  }
};

void AllowAddresses(runtime::Env& env, NodeKernel& kernel, const dns::Message& answer) {
  if (answer.questions.size() != 1) return;
  std::vector<api::Ip> addresses;
  uint32_t ttl = 0;
  for (const dns::Record& record : answer.answers) {
    const size_t size = record.type == dns::Type::kA ? 4 : record.type == dns::Type::kAaaa ? 16 : 0;
    if (size == 0 || record.data.size() != size) continue;
    addresses.push_back(api::Ip::OfBytes(record.data));
    ttl = std::max(ttl, record.ttl);
  }
  const std::string name = answer.questions[0].name.Text();
  const auto has_set = std::bind_front(&NodeKernel::HasSet, &kernel);
  for (const std::string& transaction : firewall::AllowAnswer(name, addresses, std::chrono::seconds(ttl), has_set)) {
    const Status sent = kernel.changes.Send(transaction);
    if (!sent.ok()) env.Log(runtime::Severity::kWarning, "dns", "cannot allow " + name + ": " + sent.message());
  }
}

}  // namespace

std::function<void(const dns::Message&)> FirewallFeed(runtime::Env& env, const std::string& network) {
  if (network.empty() || containers::LoopbackNetwork::At(network)) return nullptr;
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return nullptr;
  auto questions = containers::NetlinkSocket::Open(NETLINK_NETFILTER);
  auto changes = proxy::NftSocket::Open("");
  if (!questions.ok() || !changes.ok()) return nullptr;
  const auto kernel = std::make_shared<NodeKernel>(NodeKernel{std::move(*questions), std::move(*changes)});
  return [&env, kernel](const dns::Message& answer) { AllowAddresses(env, *kernel, answer); };
}

}  // namespace kp::cli
