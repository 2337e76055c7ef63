#include "reference/proxy/nft_parts.h"

#include <linux/netfilter/nf_tables.h>
#include <linux/netlink.h>

namespace kp::proxy {
namespace {

// An attribute counts its size in 16 bits; an element takes 200 bytes at most.
constexpr size_t kFullList = 65000;

// A concatenation has six bits for each.
uint32_t TypeOf(const std::vector<uint32_t>& parts) {
  uint32_t type = 0;
  for (uint32_t part : parts) type = type << 6 | part;
  return type;
}

uint32_t SizeOf(uint32_t type) { return type == kIpv6AddressType ? 16 : 4; }

uint32_t SizeOf(const std::vector<uint32_t>& parts) {
  uint32_t size = 0;
  for (uint32_t part : parts) size += SizeOf(part);
  return size;
}

void WriteValue(NftBatch& batch, int attribute, const std::string& bytes) {
  batch.Open(attribute);
  batch.Bytes(NFTA_DATA_VALUE, bytes);
  batch.Close();
}

void WriteElement(NftBatch& batch, const NftElement& element) {
  batch.Open(NFTA_LIST_ELEM);
  WriteValue(batch, NFTA_SET_ELEM_KEY, element.key);
  if (!element.key_end.empty()) WriteValue(batch, NFTA_SET_ELEM_KEY_END, element.key_end);
  if (element.timeout_ms > 0) batch.LongNumber(NFTA_SET_ELEM_TIMEOUT, element.timeout_ms);
  if (!element.value.empty()) WriteValue(batch, NFTA_SET_ELEM_DATA, element.value);
  if (!element.chain.empty() || element.drop) {
    batch.Open(NFTA_SET_ELEM_DATA);
    batch.Open(NFTA_DATA_VERDICT);
    batch.Number(NFTA_VERDICT_CODE, element.drop ? 0 : static_cast<uint32_t>(NFT_GOTO));
    if (!element.drop) batch.Text(NFTA_VERDICT_CHAIN, element.chain);
    batch.Close();
    batch.Close();
  }
  batch.Close();
}

}  // namespace

void MakeSet(NftBatch& batch, const std::string& table, const NftSet& set, uint32_t id) {
  batch.Begin(NFT_MSG_NEWSET, NLM_F_CREATE);
  batch.Text(NFTA_SET_TABLE, table);
  batch.Text(NFTA_SET_NAME, set.name);
  batch.Number(NFTA_SET_ID, id);
  batch.Number(NFTA_SET_FLAGS, set.flags);
  batch.Number(NFTA_SET_KEY_TYPE, TypeOf(set.key));
  batch.Number(NFTA_SET_KEY_LEN, SizeOf(set.key));
  if ((set.flags & NFT_SET_MAP) != 0) {
    batch.Number(NFTA_SET_DATA_TYPE, set.value.empty() ? static_cast<uint32_t>(NFT_DATA_VERDICT) : TypeOf(set.value));
    if (!set.value.empty()) batch.Number(NFTA_SET_DATA_LEN, SizeOf(set.value));
  }
  if (set.most_elements > 0) {
    batch.Open(NFTA_SET_DESC);
    batch.Number(NFTA_SET_DESC_SIZE, set.most_elements);
    batch.Close();
  }
  if ((set.flags & NFT_SET_CONCAT) == 0) return;
  batch.Open(NFTA_SET_DESC);
  batch.Open(NFTA_SET_DESC_CONCAT);
  for (uint32_t part : set.key) {
    batch.Open(NFTA_LIST_ELEM);
    batch.Number(NFTA_SET_FIELD_LEN, SizeOf(part));
    batch.Close();
  }
  batch.Close();
  batch.Close();
}

void WriteElements(NftBatch& batch, const std::string& table, const std::string& set, int message,
                   const std::vector<NftElement>& elements) {
  for (auto element = elements.begin(); element != elements.end();) {
    batch.Begin(message, message == NFT_MSG_NEWSETELEM ? NLM_F_CREATE : 0);
    batch.Text(NFTA_SET_ELEM_LIST_TABLE, table);
    batch.Text(NFTA_SET_ELEM_LIST_SET, set);
    batch.Open(NFTA_SET_ELEM_LIST_ELEMENTS);
    for (; element != elements.end() && batch.OpenSize() < kFullList; ++element) WriteElement(batch, *element);
    batch.Close();
  }
}

void MakeChain(NftBatch& batch, const std::string& table, const std::string& chain) {
  batch.Begin(NFT_MSG_NEWCHAIN, NLM_F_CREATE);
  batch.Text(NFTA_CHAIN_TABLE, table);
  batch.Text(NFTA_CHAIN_NAME, chain);
}

void MakeChain(NftBatch& batch, const std::string& table, const NftHook& hook) {
  MakeChain(batch, table, std::string(hook.chain));
  batch.Text(NFTA_CHAIN_TYPE, hook.type);
  batch.Open(NFTA_CHAIN_HOOK);
  batch.Number(NFTA_HOOK_HOOKNUM, hook.number);
  batch.Number(NFTA_HOOK_PRIORITY, static_cast<uint32_t>(hook.priority));
  batch.Close();
}

}  // namespace kp::proxy
