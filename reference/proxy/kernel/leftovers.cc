#include "reference/proxy/kernel/leftovers.h"

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/iptables.h"
#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/held_addresses.h"
#include "reference/proxy/kernel/iptables_backend.h"
#include "reference/proxy/kernel/nft_socket.h"
#include "reference/proxy/nft_table.h"

namespace kp::proxy {
namespace {

Result<containers::Netlink> LinksOf(const std::string& network) {
  const containers::NetworkVisit visit(network);
  return visit.status().ok() ? containers::Netlink::Open() : Result<containers::Netlink>(visit.status());
}

Status RemoveChains(const std::string& network, IpFamily family) {
  const Result<std::string> saved = RunCommandNow(network, {IptablesOf(family) + "-save"}, "");
  const std::string removal = saved.ok() ? IptablesRemoval(*saved) : "";
  if (removal.empty()) return Status::Ok();
  return RunCommandNow(network, {IptablesOf(family) + "-restore", "--noflush", "--wait=5"}, removal).status();
}

// The kernel refuses where it has no such tables, and where the table belongs to a process that still runs.
void RemoveTable(const std::string& network, IpFamily family) {
  if (!MayHaveNftTables(network, family)) return;
  auto socket = NftSocket::Open(network);
  if (socket.ok()) (void)socket->Send(NftTable::Remove(family));
}

// The tables of iptables-legacy. Those of iptables-nft are in nftables. The file is missing until the module is loaded.
bool MayHaveLegacyTables(const std::string& network, IpFamily family) {
  const containers::NetworkVisit visit(network);
  const std::string prefix = family == IpFamily::kIpv6 ? "ip6" : "ip";
  const Result<std::string> names = containers::ReadFile("/proc/thread-self/net/" + prefix + "_tables_names");
  return !visit.status().ok() || (names.ok() ? !names->empty() : names.status().code() != Code::kNotFound);
}

Status RemoveIpvs(const std::string& network) {
  // To ask for IPVS would load its module.
  auto links = LinksOf(network);
  if (!links.ok() || !links->IndexOf(HeldAddresses::kLink).ok()) return links.status();
  auto ipvs = IpvsSocket::Open(network);
  return RemoveVirtualServers(network, ipvs.ok() ? &*ipvs : nullptr);
}

}  // namespace

Status RemoveVirtualServers(const std::string& network, Ipvs* ipvs) {
  auto links = LinksOf(network);
  if (!links.ok()) return links.status();
  const Result<int> link = links->IndexOf(HeldAddresses::kLink);
  if (!link.ok()) return Status::Ok();
  const Result<VirtualServers> servers = ipvs == nullptr ? VirtualServers() : ipvs->Read();
  if (!servers.ok()) return servers.status();
  for (const IpvsChange& change : ChangesBetween(*servers, {})) {
    if (Status sent = ipvs->Send(change); !sent.ok()) return sent;
  }
  return links->Remove(*link);
}

bool MayHaveLeftovers(const std::string& network, IpFamily family) {
  auto links = LinksOf(network);
  return !links.ok() || links->IndexOf(HeldAddresses::kLink).ok() || MayHaveLegacyTables(network, family) ||
         MayHaveNftTables(network, family);
}

Status RemoveLeftovers(const std::string& network, IpFamily family, const std::string& mode) {
  // The modes nftables and ipvs replace each other's table.
  if (mode != "nftables" && mode != "ipvs") RemoveTable(network, family);
  const Status chains = mode == "iptables" ? Status::Ok() : RemoveChains(network, family);
  const Status servers = mode == "ipvs" || family != IpFamily::kIpv4 ? Status::Ok() : RemoveIpvs(network);
  return chains.ok() ? servers : chains;
}

}  // namespace kp::proxy
