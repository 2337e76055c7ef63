#include "chaos/agent/host/packet_rules.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nf_tables_compat.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netfilter/xt_NFQUEUE.h>
#include <linux/netlink.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "chaos/agent/host/socket_owners.h"
#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/nft_parts.h"
#include "reference/proxy/nft_rule.h"

namespace kp::chaos {

using proxy::NftBatch;
using proxy::NftKey;

namespace {

constexpr char kCounter[] = "hits";
constexpr char kOthersCounter[] = "others";
constexpr const char* kChains[] = {"prerouting", "input", "forward", "output"};  // by hook
constexpr uint32_t kOf = 1'000'000;                                              // shares are drawn in such parts
constexpr uint32_t kTcpFlags = 13;                                               // their offset in the header
constexpr char kAgentChain[] = "agent";
// The kernel discards packets for a queue that no process has bound, and reports success to their sender. A drop
// verdict in the output hook would make the sender's system call fail with EPERM.
constexpr int kUnboundQueue = 27499;

// All rules of one direction share a rate.
const char* LimitOf(bool leaves) { return leaves ? "rate-out" : "rate-in"; }
std::string NumberBytes(uint32_t number) { return NftKey().Number(number).bytes(); }
std::string PortBytes(int port) { return NftKey().Port(static_cast<uint16_t>(port)).bytes().substr(0, 2); }

// Some kernels have only the iptables way.
enum class QueueBy : unsigned char { kExpression, kIptablesTarget, kNothing };

// A rule with the matches and actions of faults. They all use the first register, which holds up to 16 bytes.
class Rule : public proxy::NftRule {
 public:
  using NftRule::NftRule;

  Rule& MetaIs(uint32_t key, const std::string& value) {
    Meta(NFTA_META_DREG, 0, key);
    return Is(NFT_CMP_EQ, value);
  }
  Rule& PayloadIs(uint32_t base, uint32_t offset, const std::string& value, const std::string& mask = "") {
    Load(base, offset, static_cast<uint32_t>(value.size()), 0);
    if (!mask.empty()) Bitwise(0, mask, std::string(mask.size(), '\0'));
    return Is(NFT_CMP_EQ, value);
  }
  Rule& Matches(const PacketMatch& match) {
    constexpr uint32_t kTransport = NFT_PAYLOAD_TRANSPORT_HEADER;
    if (!match.in_link.empty()) MetaIs(NFT_META_IIFNAME, match.in_link + '\0');
    if (!match.out_link.empty()) MetaIs(NFT_META_OIFNAME, match.out_link + '\0');
    if (match.protocol != kAnyProtocol) MetaIs(NFT_META_L4PROTO, std::string(1, match.protocol));
    if (match.source_port != 0) PayloadIs(kTransport, 0, PortBytes(match.source_port));
    if (match.destination_port != 0) PayloadIs(kTransport, 2, PortBytes(match.destination_port));
    if (match.client_port != 0) LoadConntrack(NFT_CT_PROTO_SRC).Is(NFT_CMP_EQ, PortBytes(match.client_port));
    if (match.server_port != 0) LoadConntrack(NFT_CT_PROTO_DST).Is(NFT_CMP_EQ, PortBytes(match.server_port));
    if (match.icmp_type != 0) PayloadIs(kTransport, 0, std::string(1, static_cast<char>(match.icmp_type)));
    if (match.is_reset) PayloadIs(kTransport, kTcpFlags, "\x04", "\x04");
    if (match.is_first) PayloadIs(kTransport, kTcpFlags, "\x02", "\x12");  // SYN without ACK
    if (match.mark != 0) MetaIs(NFT_META_MARK, NumberBytes(match.mark));
    if (!match.of_agent) return *this;
    LoadConntrack(NFT_CT_MARK).Mix(0, kAgentConnection, 0);
    return Is(NFT_CMP_EQ, NumberBytes(kAgentConnection));
  }
  void MarkAsAgentConnection() {
    LoadConntrack(NFT_CT_MARK).Mix(0, ~kAgentConnection, kAgentConnection);
    Open("ct");
    batch_.Number(NFTA_CT_KEY, NFT_CT_MARK);
    batch_.Number(NFTA_CT_SREG, NFT_REG_1);
    Close();
  }
  Rule& OneIn(double share) {
    if (share >= 1) return *this;
    Draw(0, kOf);
    // Numbers are compared as bytes: the first one has to count most.
    Open("byteorder");
    batch_.Number(NFTA_BYTEORDER_SREG, NFT_REG_1);
    batch_.Number(NFTA_BYTEORDER_DREG, NFT_REG_1);
    batch_.Number(NFTA_BYTEORDER_OP, NFT_BYTEORDER_HTON);
    batch_.Number(NFTA_BYTEORDER_LEN, 4);
    batch_.Number(NFTA_BYTEORDER_SIZE, 4);
    Close();
    return Is(NFT_CMP_LT, NftKey().Address(static_cast<uint32_t>(std::lround(share * kOf))).bytes());
  }
  Rule& Apply(uint32_t object_type, const char* name) {
    Open("objref");
    batch_.Number(NFTA_OBJREF_IMM_TYPE, object_type);
    batch_.Text(NFTA_OBJREF_IMM_NAME, name);
    Close();
    return *this;
  }
  // Packets pass while nobody has the queue, except for kUnboundQueue.
  void HandTo(int queue, QueueBy by) {
    const auto number = static_cast<uint16_t>(queue);
    const uint16_t flags = queue == kUnboundQueue ? 0 : NFQ_FLAG_BYPASS;
    if (by == QueueBy::kExpression) {
      Open("queue");
      batch_.Bytes(NFTA_QUEUE_NUM, NftKey().Port(number).bytes().substr(0, 2));
      batch_.Bytes(NFTA_QUEUE_TOTAL, NftKey().Port(1).bytes().substr(0, 2));
      batch_.Bytes(NFTA_QUEUE_FLAGS, NftKey().Port(flags).bytes().substr(0, 2));
    } else {
      const uint16_t target[] = {number, 1, flags, 0};  // xt_NFQ_info_v3, and what fills it up
      Open("target");
      batch_.Text(NFTA_TARGET_NAME, "NFQUEUE");
      batch_.Number(NFTA_TARGET_REV, 3);
      batch_.Bytes(NFTA_TARGET_INFO, {reinterpret_cast<const char*>(target), sizeof target});
    }
    Close();
  }
  void RedirectTo(int port) {
    Open("immediate");
    batch_.Number(NFTA_IMMEDIATE_DREG, NFT_REG_1);
    Data(NFTA_IMMEDIATE_DATA, PortBytes(port));
    Close();
    Open("redir");
    batch_.Number(NFTA_REDIR_REG_PROTO_MIN, NFT_REG_1);
    Close();
  }

 private:
  Rule& Is(uint32_t operation, const std::string& value) {
    Compare(0, operation, value);
    return *this;
  }
  Rule& LoadConntrack(uint32_t key) {
    Open("ct");
    batch_.Number(NFTA_CT_KEY, key);
    batch_.Number(NFTA_CT_DREG, NFT_REG_1);
    if (key != NFT_CT_MARK) batch_.Bytes(NFTA_CT_DIRECTION, std::string(1, '\0'));  // IP_CT_DIR_ORIGINAL
    Close();
    return *this;
  }
};

using Peers = std::vector<Peer>;

Rule& MatchWithPeer(Rule& rule, const PacketMatch& match, const Peer& peer) {
  rule.Matches(match);
  if (peer.address.empty()) return rule;
  rule.MetaIs(NFT_META_NFPROTO, std::string(1, peer.is_v6() ? 10 : 2));
  const uint32_t source = peer.is_v6() ? 8 : 12;
  const uint32_t destination = source + static_cast<uint32_t>(peer.address.size());
  return rule.PayloadIs(NFT_PAYLOAD_NETWORK_HEADER, match.leaves ? destination : source, peer.address, peer.mask);
}

void Select(Rule& rule, const PacketFault& fault, const Peer& peer, const PacketMatch& match) {
  MatchWithPeer(rule, match, peer);
  rule.OneIn(fault.share);
  if (fault.bytes_a_second != 0) rule.Apply(NFT_OBJECT_LIMIT, LimitOf(match.leaves));
  rule.Apply(NFT_OBJECT_COUNTER, kCounter);
}

void Act(Rule& rule, Hook hook, const PacketFault& fault, QueueBy by) {
  if (fault.queue != 0) return rule.HandTo(fault.queue, by);
  if (fault.reset) return rule.Reset();
  if (hook == Hook::kOutput && by != QueueBy::kNothing) return rule.HandTo(kUnboundQueue, by);
  rule.Drop();
}

std::string Filters(const std::string& table, const PacketFault& fault, const Peers& peers,
                    const std::vector<PacketMatch>& agent, QueueBy by) {
  NftBatch batch(NftBatch::kBothVersions);
  for (const Hook hook : {Hook::kInput, Hook::kForward, Hook::kOutput}) {
    const std::vector<PacketMatch> selected = SelectedAt(hook, fault);
    if (selected.empty()) continue;
    const auto number = static_cast<uint32_t>(hook);
    const char* chain = kChains[number];
    proxy::MakeChain(batch, table, {chain, "filter", number, 0});  // after a Service's address has become an endpoint's
    std::vector<PacketMatch> spared = SparedAt(hook, fault);
    if (hook != Hook::kForward) spared.insert(spared.end(), agent.begin(), agent.end());
    for (const PacketMatch& match : spared) Rule(batch, table, chain).Matches(match).Accept();
    for (const Peer& peer : peers) {
      for (const PacketMatch& match : selected) {
        Rule rule(batch, table, chain);
        Select(rule, fault, peer, match);
        Act(rule, hook, fault, by);
      }
    }
  }
  return batch.Finish();
}

// Accepts the TCP packets of the node's programs, and all replies to the node's address. A SYN of the pod goes on.
void SkipOwnNode(NftBatch& batch, const std::string& table, const char* chain, Hook hook, const NodeSource& source) {
  const Peer node = {.address = source.address};
  if (hook == Hook::kInput) {
    Rule rule(batch, table, chain);
    const std::string hop_limit(1, static_cast<char>(source.hop_limit));
    MatchWithPeer(rule, {.protocol = kTcp}, node)
        .PayloadIs(NFT_PAYLOAD_NETWORK_HEADER, node.is_v6() ? 7 : 8, hop_limit)
        .Accept();
    return;
  }
  for (const char* flag : {"\x10", "\x04"}) {  // ACK, RST
    Rule rule(batch, table, chain);
    MatchWithPeer(rule, {.leaves = true, .protocol = kTcp}, node)
        .PayloadIs(NFT_PAYLOAD_TRANSPORT_HEADER, kTcpFlags, flag, flag)
        .Accept();
  }
}

// Chains that only count, before those of the fault. A reply does not show whether its client is behind the node's NAT,
// so incoming packets are counted for a fault of outgoing ones as well.
std::string OthersCounters(const std::string& table, PacketFault fault, const Peers& peers) {
  if (fault.direction == Direction::kOut) fault.direction = Direction::kBoth;
  NftBatch batch(NftBatch::kBothVersions);
  for (const auto& [hook, chain] : {std::pair(Hook::kInput, "others-in"), std::pair(Hook::kOutput, "others-out")}) {
    proxy::MakeChain(batch, table, {chain, "filter", static_cast<uint32_t>(hook), -1});
    for (const PacketMatch& match : SparedAt(hook, fault)) Rule(batch, table, chain).Matches(match).Accept();
    Rule(batch, table, chain).Matches({.protocol = kIcmpV6}).Accept();  // the kernel's own neighbour discovery
    for (const NodeSource& source : fault.own_node) SkipOwnNode(batch, table, chain, hook, source);
    for (const Peer& peer : peers) {
      for (const PacketMatch& match : SelectedAt(hook, fault)) {
        Rule rule(batch, table, chain);
        MatchWithPeer(rule, match, peer).Apply(NFT_OBJECT_COUNTER, kOthersCounter);
      }
    }
  }
  return batch.Finish();
}

// The first NAT rule that matches a connection wins. The order puts the proxy between the application and a sidecar,
// where the traffic is not encrypted, and where the mesh has authorized it or still will.
std::string Redirects(const std::string& table, const PacketFault& fault, const Peers& peers) {
  constexpr int kOtherNat = -100;
  constexpr auto kOutputHook = static_cast<uint32_t>(Hook::kOutput);
  const char* output = kChains[kOutputHook];
  const bool leaves = fault.direction == Direction::kOut;
  const uint32_t hook = leaves ? kOutputHook : 0;
  // Conntrack takes a connection that it has not seen before for a new one, and the proxy would reset it.
  const PacketMatch to_port = {.leaves = leaves, .protocol = kTcp, .destination_port = fault.port, .is_first = true};
  NftBatch batch(NftBatch::kBothVersions);
  proxy::MakeChain(batch, table, {kChains[hook], "nat", hook, leaves ? kOtherNat - 1 : kOtherNat + 1});
  if (leaves) {
    Rule(batch, table, output).Matches({.out_link = "lo"}).Accept();
    Rule(batch, table, output).Matches({.mark = kOwnMark}).Accept();
    if (fault.mesh) Rule(batch, table, output).MetaIs(NFT_META_SKUID, NumberBytes(fault.mesh->user)).Accept();
  } else {
    Rule(batch, table, kChains[hook]).Matches({.in_link = "lo"}).Accept();
  }
  if (!leaves && fault.mesh) {
    proxy::MakeChain(batch, table, {output, "nat", kOutputHook, kOtherNat + 1});
    Rule(batch, table, output)
        .Matches({.out_link = "lo"})
        .MetaIs(NFT_META_SKUID, NumberBytes(fault.mesh->user))
        .Matches(to_port)
        .RedirectTo(fault.redirect);
  }
  for (const Peer& peer : peers) {
    Rule rule(batch, table, kChains[hook]);
    Select(rule, fault, peer, to_port);
    rule.RedirectTo(fault.redirect);
  }
  return batch.Finish();
}

void OpenObject(NftBatch& batch, const std::string& table, uint32_t type, const char* name) {
  batch.Begin(NFT_MSG_NEWOBJ, NLM_F_CREATE);
  batch.Text(NFTA_OBJ_TABLE, table);
  batch.Text(NFTA_OBJ_NAME, name);
  batch.Number(NFTA_OBJ_TYPE, type);
  batch.Open(NFTA_OBJ_DATA);
}

// A tenth of a second's bytes may come at once.
void MakeLimit(NftBatch& batch, const std::string& table, const char* name, int64_t bytes_a_second) {
  OpenObject(batch, table, NFT_OBJECT_LIMIT, name);
  batch.LongNumber(NFTA_LIMIT_RATE, static_cast<uint64_t>(bytes_a_second));
  batch.LongNumber(NFTA_LIMIT_UNIT, 1);
  batch.Number(NFTA_LIMIT_BURST, static_cast<uint32_t>(std::max<int64_t>(bytes_a_second / 10, 3000)));
  batch.Number(NFTA_LIMIT_TYPE, NFT_LIMIT_PKT_BYTES);
  batch.Number(NFTA_LIMIT_FLAGS, NFT_LIMIT_F_INV);
  batch.Close();
}

// The table, without the rules that hit packets.
std::string TableOf(const std::string& name, const PacketFault& fault) {
  NftBatch batch(NftBatch::kBothVersions);
  batch.Begin(NFT_MSG_NEWTABLE, NLM_F_CREATE | NLM_F_EXCL);
  batch.Text(NFTA_TABLE_NAME, name);
  batch.Number(NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
  for (const char* counter : {kCounter, kOthersCounter}) {
    OpenObject(batch, name, NFT_OBJECT_COUNTER, counter);
    batch.Close();
  }
  if (fault.bytes_a_second != 0) {
    for (const bool leaves : {false, true}) MakeLimit(batch, name, LimitOf(leaves), fault.bytes_a_second);
  }
  if (fault.of_a_node()) {
    proxy::MakeChain(batch, name, {kAgentChain, "filter", static_cast<uint32_t>(Hook::kOutput), -1});
    Rule(batch, name, kAgentChain).MetaIs(NFT_META_SKGID, NumberBytes(kSparedGroup)).MarkAsAgentConnection();
  }
  return batch.Finish();
}

Status AddFilters(proxy::NftSocket& socket, const std::string& network, const std::string& table,
                  const PacketFault& fault, const Peers& peers) {
  if (!fault.own_node.empty()) {
    if (Status counts = socket.Send(OthersCounters(table, fault, peers)); !counts.ok()) return counts;
  }
  // The table marks a connection when the agent sends on it, which it never does on a watch that is open already.
  const auto agent = fault.of_a_node() ? AgentConnections(network) : std::vector<PacketMatch>();
  Status added = socket.Send(Filters(table, fault, peers, agent, QueueBy::kExpression));
  if (!added.ok()) added = socket.Send(Filters(table, fault, peers, agent, QueueBy::kIptablesTarget));
  if (!added.ok() && fault.queue == 0) added = socket.Send(Filters(table, fault, peers, agent, QueueBy::kNothing));
  return added;
}

}  // namespace

Result<PacketRules> PacketRules::Make(const std::string& network, const std::string& name, const PacketFault& fault) {
  const auto peers = ParsePeers(fault.peer);
  if (!peers.ok()) return peers.status();
  containers::Fd kept(open(network.empty() ? "/proc/thread-self/ns/net" : network.c_str(), O_RDONLY | O_CLOEXEC));
  if (!kept) return containers::SystemError("open the network " + network);
  auto socket = proxy::NftSocket::Open(network);
  if (!socket.ok()) return socket.status();
  if (Status made = socket->Send(TableOf(name, fault)); !made.ok()) return made;
  const Status added = fault.redirect != 0 ? socket->Send(Redirects(name, fault, *peers))
                                           : AddFilters(*socket, network, name, fault, *peers);
  if (!added.ok()) return added;
  return PacketRules(std::move(kept), name, std::move(*socket));
}

Result<uint64_t> PacketRules::Hits() const { return Read(kCounter); }
Result<uint64_t> PacketRules::Others() const { return Read(kOthersCounter); }

Result<uint64_t> PacketRules::Read(const char* counter) const {
  const containers::NetworkVisit visit(network_);
  if (!visit.status().ok()) return visit.status();
  auto socket = containers::NetlinkSocket::Open(NETLINK_NETFILTER);
  if (!socket.ok()) return socket.status();
  nfgenmsg family{};
  family.nfgen_family = NftBatch::kBothVersions;
  containers::NetlinkRequest request(NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETOBJ, 0, family);
  request.Put(NFTA_OBJ_TABLE, name_);
  request.Put(NFTA_OBJ_NAME, std::string(counter));
  request.Put(NFTA_OBJ_TYPE, htonl(NFT_OBJECT_COUNTER));
  uint64_t packets = 0;
  const Status asked = socket->Ask(request, "count packets", [&](int, std::string_view body) {
    const auto object = containers::ReadAttributes(body.substr(std::min(body.size(), sizeof(nfgenmsg))));
    const auto data = containers::ReadAttributes(containers::PartOf(object, NFTA_OBJ_DATA));
    packets = be64toh(containers::NumberIn<uint64_t>(data, NFTA_COUNTER_PACKETS));
  });
  if (!asked.ok()) return asked;
  return packets;
}

}  // namespace kp::chaos
