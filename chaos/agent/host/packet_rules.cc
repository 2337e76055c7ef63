#include "chaos/agent/host/packet_rules.h"

#include <arpa/inet.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nf_tables_compat.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netfilter/xt_NFQUEUE.h>
#include <linux/netlink.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/nft_batch.h"

namespace kp::chaos {

using proxy::NftBatch;
using proxy::NftKey;

namespace {

constexpr char kCounter[] = "hits";
constexpr const char* kChains[] = {"prerouting", "input", "forward", "output"};  // by hook
constexpr uint32_t kOf = 1'000'000;                                              // shares are drawn in such parts

std::string PortBytes(int port) { return NftKey().Port(static_cast<uint16_t>(port)).bytes().substr(0, 2); }

// Some kernels have only the iptables way.
enum class QueueBy : unsigned char { kExpression, kIptablesTarget };

// One rule, expression by expression. It uses a register, which holds up to 16 bytes.
class Rule {
 public:
  Rule(NftBatch& batch, const std::string& table, const std::string& chain) : batch_(batch) {
    batch_.Begin(NFT_MSG_NEWRULE, NLM_F_CREATE | NLM_F_APPEND);
    batch_.Text(NFTA_RULE_TABLE, table);
    batch_.Text(NFTA_RULE_CHAIN, chain);
    batch_.Open(NFTA_RULE_EXPRESSIONS);
  }
  ~Rule() { batch_.Close(); }
  Rule(const Rule&) = delete;
  Rule& operator=(const Rule&) = delete;

  Rule& MetaIs(uint32_t key, const std::string& value) {
    Open("meta");
    batch_.Number(NFTA_META_KEY, key);
    batch_.Number(NFTA_META_DREG, NFT_REG_1);
    Close();
    return Is(NFT_CMP_EQ, value);
  }
  Rule& PayloadIs(uint32_t base, uint32_t offset, const std::string& value, const std::string& mask = "") {
    Open("payload");
    batch_.Number(NFTA_PAYLOAD_DREG, NFT_REG_1);
    batch_.Number(NFTA_PAYLOAD_BASE, base);
    batch_.Number(NFTA_PAYLOAD_OFFSET, offset);
    batch_.Number(NFTA_PAYLOAD_LEN, static_cast<uint32_t>(value.size()));
    Close();
    if (!mask.empty()) Mask(mask);
    return Is(NFT_CMP_EQ, value);
  }
  Rule& OneIn(double share) {
    if (share >= 1) return *this;
    Open("numgen");
    batch_.Number(NFTA_NG_DREG, NFT_REG_1);
    batch_.Number(NFTA_NG_MODULUS, kOf);
    batch_.Number(NFTA_NG_TYPE, NFT_NG_RANDOM);
    Close();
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
  // A tenth of a second's bytes may come at once.
  Rule& Exceeds(int64_t bytes_a_second) {
    if (bytes_a_second == 0) return *this;
    Open("limit");
    batch_.LongNumber(NFTA_LIMIT_RATE, static_cast<uint64_t>(bytes_a_second));
    batch_.LongNumber(NFTA_LIMIT_UNIT, 1);
    batch_.Number(NFTA_LIMIT_BURST, static_cast<uint32_t>(std::max<int64_t>(bytes_a_second / 10, 3000)));
    batch_.Number(NFTA_LIMIT_TYPE, NFT_LIMIT_PKT_BYTES);
    batch_.Number(NFTA_LIMIT_FLAGS, NFT_LIMIT_F_INV);
    Close();
    return *this;
  }
  Rule& Count() {
    Open("objref");
    batch_.Number(NFTA_OBJREF_IMM_TYPE, NFT_OBJECT_COUNTER);
    batch_.Text(NFTA_OBJREF_IMM_NAME, kCounter);
    Close();
    return *this;
  }
  void Reset() {
    Open("reject");
    batch_.Number(NFTA_REJECT_TYPE, NFT_REJECT_TCP_RST);
    Close();
  }
  // Packets pass while nobody has the queue.
  void HandTo(int queue, QueueBy by) {
    const auto number = static_cast<uint16_t>(queue);
    if (by == QueueBy::kExpression) {
      Open("queue");
      batch_.Bytes(NFTA_QUEUE_NUM, NftKey().Port(number).bytes().substr(0, 2));
      batch_.Bytes(NFTA_QUEUE_TOTAL, NftKey().Port(1).bytes().substr(0, 2));
      batch_.Bytes(NFTA_QUEUE_FLAGS, NftKey().Port(NFT_QUEUE_FLAG_BYPASS).bytes().substr(0, 2));
    } else {
      const uint16_t target[] = {number, 1, NFQ_FLAG_BYPASS, 0};  // xt_NFQ_info_v3, and what fills it up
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
  void Drop() { Decide(0); }
  void Accept() { Decide(1); }

 private:
  void Open(const char* name) {
    batch_.Open(NFTA_LIST_ELEM);
    batch_.Text(NFTA_EXPR_NAME, name);
    batch_.Open(NFTA_EXPR_DATA);
  }
  void Close() {
    batch_.Close();
    batch_.Close();
  }
  void Data(int attribute, const std::string& value) {
    batch_.Open(attribute);
    batch_.Bytes(NFTA_DATA_VALUE, value);
    batch_.Close();
  }
  Rule& Is(uint32_t operation, const std::string& value) {
    Open("cmp");
    batch_.Number(NFTA_CMP_SREG, NFT_REG_1);
    batch_.Number(NFTA_CMP_OP, operation);
    Data(NFTA_CMP_DATA, value);
    Close();
    return *this;
  }
  void Mask(const std::string& mask) {
    Open("bitwise");
    batch_.Number(NFTA_BITWISE_SREG, NFT_REG_1);
    batch_.Number(NFTA_BITWISE_DREG, NFT_REG_1);
    batch_.Number(NFTA_BITWISE_LEN, static_cast<uint32_t>(mask.size()));
    Data(NFTA_BITWISE_MASK, mask);
    Data(NFTA_BITWISE_XOR, std::string(mask.size(), '\0'));
    Close();
  }
  void Decide(uint32_t verdict) {  // NF_DROP, NF_ACCEPT
    Open("immediate");
    batch_.Number(NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT);
    batch_.Open(NFTA_IMMEDIATE_DATA);
    batch_.Open(NFTA_DATA_VERDICT);
    batch_.Number(NFTA_VERDICT_CODE, verdict);
    batch_.Close();
    batch_.Close();
    Close();
  }

  NftBatch& batch_;
};

void MakeChain(NftBatch& batch, const std::string& table, const char* type, uint32_t hook, int priority) {
  batch.Begin(NFT_MSG_NEWCHAIN, NLM_F_CREATE);
  batch.Text(NFTA_CHAIN_TABLE, table);
  batch.Text(NFTA_CHAIN_NAME, kChains[hook]);
  batch.Text(NFTA_CHAIN_TYPE, type);
  batch.Open(NFTA_CHAIN_HOOK);
  batch.Number(NFTA_HOOK_HOOKNUM, hook);
  batch.Number(NFTA_HOOK_PRIORITY, static_cast<uint32_t>(priority));
  batch.Close();
}

// What programs of one network say to each other there goes on, and what the agent and its faults say.
void SpareOthers(NftBatch& batch, const std::string& table, uint32_t hook, const PacketFault& fault) {
  const char* chain = kChains[hook];
  const bool leaves = hook >= static_cast<uint32_t>(Hook::kForward);
  Rule(batch, table, chain).MetaIs(leaves ? NFT_META_OIF : NFT_META_IIF, NftKey().Number(1).bytes()).Accept();
  if (fault.queue != 0 || fault.redirect != 0) {
    Rule(batch, table, chain).MetaIs(NFT_META_MARK, NftKey().Number(kOwnMark).bytes()).Accept();
  }
  if (fault.reset) {
    constexpr uint32_t kFlags = 13;
    const std::string reset = "\x04";
    Rule(batch, table, chain)
        .MetaIs(NFT_META_L4PROTO, std::string(1, kTcp))
        .PayloadIs(NFT_PAYLOAD_TRANSPORT_HEADER, kFlags, reset, reset)
        .Accept();
  }
  if (!fault.of_a_node || hook == static_cast<uint32_t>(Hook::kForward)) return;
  Rule(batch, table, chain).MetaIs(NFT_META_SKGID, NftKey().Number(kSparedGroup).bytes()).Accept();
}

using Peers = std::vector<Peer>;

void Select(Rule& rule, const PacketFault& fault, const Peer& peer, const PacketWay& way) {
  if (way.protocol != kAnyProtocol) rule.MetaIs(NFT_META_L4PROTO, std::string(1, way.protocol));
  if (fault.port != 0) rule.PayloadIs(NFT_PAYLOAD_TRANSPORT_HEADER, way.source_port ? 0 : 2, PortBytes(fault.port));
  if (!fault.peer.empty()) {
    rule.MetaIs(NFT_META_NFPROTO, std::string(1, peer.is_v6() ? 10 : 2));
    const uint32_t source = peer.is_v6() ? 8 : 12;
    const uint32_t destination = source + static_cast<uint32_t>(peer.address.size());
    rule.PayloadIs(NFT_PAYLOAD_NETWORK_HEADER, way.from_peer ? source : destination, peer.address, peer.mask);
  }
  rule.OneIn(fault.share).Exceeds(fault.bytes_a_second).Count();
}

void Filter(NftBatch& batch, const std::string& table, Hook hook, const PacketFault& fault, const Peers& peers,
            QueueBy by) {
  const std::vector<PacketWay> ways = WaysAt(hook, fault);
  if (ways.empty()) return;
  const auto number = static_cast<uint32_t>(hook);
  MakeChain(batch, table, "filter", number, 0);  // after a Service's address has become an endpoint's
  SpareOthers(batch, table, number, fault);
  for (const Peer& peer : peers) {
    for (const PacketWay& way : ways) {
      Rule rule(batch, table, kChains[number]);
      Select(rule, fault, peer, way);
      if (fault.queue != 0) {
        rule.HandTo(fault.queue, by);
      } else {
        fault.reset ? rule.Reset() : rule.Drop();
      }
    }
  }
}

void Redirect(NftBatch& batch, const std::string& table, const PacketFault& fault, const Peers& peers) {
  constexpr int kBeforeOtherNat = -101;
  const bool comes = fault.direction != Direction::kOut;
  const uint32_t hook = comes ? 0 : static_cast<uint32_t>(Hook::kOutput);
  MakeChain(batch, table, "nat", hook, kBeforeOtherNat);
  SpareOthers(batch, table, hook, fault);
  for (const Peer& peer : peers) {
    Rule rule(batch, table, kChains[hook]);
    Select(rule, fault, peer, {kTcp, comes, false});
    rule.RedirectTo(fault.redirect);
  }
}

std::string TableOf(const std::string& name, const PacketFault& fault, const Peers& peers, QueueBy by) {
  NftBatch batch(NftBatch::kBothVersions);
  batch.Begin(NFT_MSG_NEWTABLE, NLM_F_CREATE | NLM_F_EXCL);
  batch.Text(NFTA_TABLE_NAME, name);
  batch.Number(NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
  batch.Begin(NFT_MSG_NEWOBJ, NLM_F_CREATE);
  batch.Text(NFTA_OBJ_TABLE, name);
  batch.Text(NFTA_OBJ_NAME, kCounter);
  batch.Number(NFTA_OBJ_TYPE, NFT_OBJECT_COUNTER);
  batch.Open(NFTA_OBJ_DATA);
  batch.Close();
  if (fault.redirect != 0) {
    Redirect(batch, name, fault, peers);
  } else {
    for (const Hook hook : {Hook::kInput, Hook::kForward, Hook::kOutput}) Filter(batch, name, hook, fault, peers, by);
  }
  return batch.Finish();
}

}  // namespace

Result<PacketRules> PacketRules::Make(const std::string& network, const std::string& name, const PacketFault& fault) {
  const auto peers = ParsePeers(fault.peer);
  if (!peers.ok()) return peers.status();
  auto socket = proxy::NftSocket::Open(network);
  if (!socket.ok()) return socket.status();
  Status made = socket->Send(TableOf(name, fault, *peers, QueueBy::kExpression));
  if (!made.ok() && fault.queue != 0) made = socket->Send(TableOf(name, fault, *peers, QueueBy::kIptablesTarget));
  if (!made.ok()) return made;
  return PacketRules(network, name, std::move(*socket));
}

Result<uint64_t> PacketRules::Hits() const {
  const containers::NetworkVisit visit(network_);
  if (!visit.status().ok()) return visit.status();
  auto socket = containers::NetlinkSocket::Open(NETLINK_NETFILTER);
  if (!socket.ok()) return socket.status();
  nfgenmsg family{};
  family.nfgen_family = NftBatch::kBothVersions;
  containers::NetlinkRequest request(NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETOBJ, 0, family);
  request.Put(NFTA_OBJ_TABLE, name_);
  request.Put(NFTA_OBJ_NAME, std::string(kCounter));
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
