#include "reference/proxy/nft_rule.h"

#include <linux/netfilter/nf_tables.h>
#include <linux/netlink.h>

namespace kp::proxy {
namespace {

constexpr uint8_t kPortUnreachable = 3;  // ICMP code
constexpr uint8_t kIpv6PortUnreachable = 4;
constexpr int kNone = -1;

// The old name of the first register, by which tools that list rules know it.
uint32_t NumberOf(int reg) { return static_cast<uint32_t>(reg == 0 ? int{NFT_REG_1} : NFT_REG32_00 + reg); }

}  // namespace

NftRule::NftRule(NftBatch& batch, const std::string& table, const std::string& chain) : batch_(batch) {
  batch_.Begin(NFT_MSG_NEWRULE, NLM_F_CREATE | NLM_F_APPEND);
  batch_.Text(NFTA_RULE_TABLE, table);
  batch_.Text(NFTA_RULE_CHAIN, chain);
  batch_.Open(NFTA_RULE_EXPRESSIONS);
}

NftRule::~NftRule() { batch_.Close(); }

void NftRule::Open(const char* name) {
  batch_.Open(NFTA_LIST_ELEM);
  batch_.Text(NFTA_EXPR_NAME, name);
  batch_.Open(NFTA_EXPR_DATA);
}

void NftRule::Close() {
  batch_.Close();
  batch_.Close();
}

void NftRule::Register(int attribute, int reg) { batch_.Number(attribute, NumberOf(reg)); }

void NftRule::Data(int attribute, const std::string& value) {
  batch_.Open(attribute);
  batch_.Bytes(NFTA_DATA_VALUE, value);
  batch_.Close();
}

void NftRule::Load(uint32_t base, uint32_t offset, uint32_t size, int to) {
  Open("payload");
  Register(NFTA_PAYLOAD_DREG, to);
  batch_.Number(NFTA_PAYLOAD_BASE, base);
  batch_.Number(NFTA_PAYLOAD_OFFSET, offset);
  batch_.Number(NFTA_PAYLOAD_LEN, size);
  Close();
}

NftRule& NftRule::LoadSource(int to) {
  is_ipv6() ? Load(NFT_PAYLOAD_NETWORK_HEADER, 8, 16, to) : Load(NFT_PAYLOAD_NETWORK_HEADER, 12, 4, to);
  return *this;
}

NftRule& NftRule::LoadDestination(int to) {
  is_ipv6() ? Load(NFT_PAYLOAD_NETWORK_HEADER, 24, 16, to) : Load(NFT_PAYLOAD_NETWORK_HEADER, 16, 4, to);
  return *this;
}

NftRule& NftRule::LoadPort(int to) {
  Load(NFT_PAYLOAD_TRANSPORT_HEADER, 2, 2, to);
  return *this;
}

void NftRule::Meta(int attribute, int reg, uint32_t key) {
  Open("meta");
  batch_.Number(NFTA_META_KEY, key);
  Register(attribute, reg);
  Close();
}

NftRule& NftRule::LoadProtocol(int to) {
  Meta(NFTA_META_DREG, to, NFT_META_L4PROTO);
  return *this;
}

NftRule& NftRule::LoadMark(int to) {
  Meta(NFTA_META_DREG, to, NFT_META_MARK);
  return *this;
}

NftRule& NftRule::SetMark(int from) {
  Meta(NFTA_META_SREG, from, NFT_META_MARK);
  return *this;
}

NftRule& NftRule::Draw(int to, uint32_t below) {
  Open("numgen");
  Register(NFTA_NG_DREG, to);
  batch_.Number(NFTA_NG_MODULUS, below);
  batch_.Number(NFTA_NG_TYPE, NFT_NG_RANDOM);
  Close();
  return *this;
}

void NftRule::Bitwise(int reg, const std::string& mask, const std::string& flip) {
  Open("bitwise");
  Register(NFTA_BITWISE_SREG, reg);
  Register(NFTA_BITWISE_DREG, reg);
  batch_.Number(NFTA_BITWISE_LEN, static_cast<uint32_t>(mask.size()));
  Data(NFTA_BITWISE_MASK, mask);
  Data(NFTA_BITWISE_XOR, flip);
  Close();
}

NftRule& NftRule::Mix(int reg, uint32_t mask, uint32_t flip) {
  Bitwise(reg, NftKey().Number(mask).bytes(), NftKey().Number(flip).bytes());
  return *this;
}

void NftRule::Compare(int reg, uint32_t operation, const std::string& with) {
  Open("cmp");
  Register(NFTA_CMP_SREG, reg);
  batch_.Number(NFTA_CMP_OP, operation);
  Data(NFTA_CMP_DATA, with);
  Close();
}

NftRule& NftRule::StopIfZero(int reg) {
  Compare(reg, NFT_CMP_NEQ, NftKey().Number(0).bytes());
  return *this;
}

NftRule& NftRule::OnlyProtocol(Protocol protocol, int reg) {
  LoadProtocol(reg).Compare(reg, NFT_CMP_EQ, std::string(1, static_cast<char>(protocol)));
  return *this;
}

NftRule& NftRule::OnlyKnownConnections(int reg) {
  constexpr uint32_t kEstablished = 2;  // NF_CT_STATE_BIT
  constexpr uint32_t kRelated = 4;
  Open("ct");
  Register(NFTA_CT_DREG, reg);
  batch_.Number(NFTA_CT_KEY, NFT_CT_STATE);
  Close();
  return Mix(reg, kEstablished | kRelated, 0).StopIfZero(reg);
}

NftRule& NftRule::Within(int reg, const std::string& first, const std::string& last) {
  Open("range");
  Register(NFTA_RANGE_SREG, reg);
  batch_.Number(NFTA_RANGE_OP, NFT_RANGE_EQ);
  Data(NFTA_RANGE_FROM_DATA, first);
  Data(NFTA_RANGE_TO_DATA, last);
  Close();
  return *this;
}

NftRule& NftRule::OnlyOutBy(std::string link, int reg) {
  constexpr size_t kNameSize = 16;  // IFNAMSIZ
  link.resize(kNameSize);
  Meta(NFTA_META_DREG, reg, NFT_META_OIFNAME);
  Compare(reg, NFT_CMP_EQ, link);
  return *this;
}

void NftRule::Lookup(const std::string& set, int key, int to, bool absent) {
  Open("lookup");
  batch_.Text(NFTA_LOOKUP_SET, set);
  Register(NFTA_LOOKUP_SREG, key);
  if (to != kNone) batch_.Number(NFTA_LOOKUP_DREG, static_cast<uint32_t>(to));
  if (absent) batch_.Number(NFTA_LOOKUP_FLAGS, NFT_LOOKUP_F_INV);
  Close();
}

NftRule& NftRule::Find(const std::string& set, int key) {
  Lookup(set, key, kNone, false);
  return *this;
}

NftRule& NftRule::FindNot(const std::string& set, int key) {
  Lookup(set, key, kNone, true);
  return *this;
}

NftRule& NftRule::Map(const std::string& map, int key, int to) {
  Lookup(map, key, static_cast<int>(NumberOf(to)), false);
  return *this;
}

NftRule& NftRule::Decide(const std::string& map, int key) {
  Lookup(map, key, NFT_REG_VERDICT, false);
  return *this;
}

void NftRule::Change(const std::string& map, uint32_t operation, int key, int value, int seconds) {
  Open("dynset");
  batch_.Text(NFTA_DYNSET_SET_NAME, map);
  batch_.Number(NFTA_DYNSET_OP, operation);
  Register(NFTA_DYNSET_SREG_KEY, key);
  Register(NFTA_DYNSET_SREG_DATA, value);
  batch_.LongNumber(NFTA_DYNSET_TIMEOUT, static_cast<uint64_t>(seconds) * 1000);
  Close();
}

NftRule& NftRule::Remember(const std::string& map, int key, int value, int seconds) {
  Change(map, NFT_DYNSET_OP_UPDATE, key, value, seconds);
  return *this;
}

NftRule& NftRule::Forget(const std::string& map, int key, int value) {
  Change(map, NFT_DYNSET_OP_DELETE, key, value, 0);
  return *this;
}

void NftRule::SendTo(int address, int port) {
  Open("nat");
  batch_.Number(NFTA_NAT_TYPE, NFT_NAT_DNAT);
  batch_.Number(NFTA_NAT_FAMILY, is_ipv6() ? NftBatch::kIpv6 : NftBatch::kIpv4);
  Register(NFTA_NAT_REG_ADDR_MIN, address);
  Register(NFTA_NAT_REG_PROTO_MIN, port);
  Close();
}

void NftRule::Masquerade() {
  Open("masq");
  Close();
}

void NftRule::Reject() {
  Open("reject");
  batch_.Number(NFTA_REJECT_TYPE, NFT_REJECT_ICMP_UNREACH);
  batch_.Byte(NFTA_REJECT_ICMP_CODE, is_ipv6() ? kIpv6PortUnreachable : kPortUnreachable);
  Close();
}

void NftRule::Reset() {
  Open("reject");
  batch_.Number(NFTA_REJECT_TYPE, NFT_REJECT_TCP_RST);
  Close();
}

void NftRule::Verdict(uint32_t code) {
  Open("immediate");
  batch_.Number(NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT);
  batch_.Open(NFTA_IMMEDIATE_DATA);
  batch_.Open(NFTA_DATA_VERDICT);
  batch_.Number(NFTA_VERDICT_CODE, code);
  batch_.Close();
  batch_.Close();
  Close();
}

}  // namespace kp::proxy
