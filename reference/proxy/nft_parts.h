// What tables of nf_tables are made of, besides rules: sets with their elements, and chains.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "reference/proxy/nft_batch.h"

namespace kp::proxy {

// Data types as the nft tool numbers them, for its listings.
inline constexpr uint32_t kAddressType = 7;
inline constexpr uint32_t kIpv6AddressType = 8;
inline constexpr uint32_t kProtocolType = 12;
inline constexpr uint32_t kPortType = 13;
inline constexpr uint32_t kMarkType = 19;
inline uint32_t AddressTypeOf(api::IpFamily family) {
  return family == api::IpFamily::kIpv6 ? kIpv6AddressType : kAddressType;
}

// Each part of a key or a value takes a register of four bytes, an IPv6 address four of them.
struct NftSet {
  std::string name;
  uint32_t flags = 0;  // NFT_SET_*
  std::vector<uint32_t> key{};
  std::vector<uint32_t> value{};  // of a map; empty: verdicts
  uint32_t most_elements = 0;     // for those that rules add
};
// `id` is its own within the batch.
void MakeSet(NftBatch& batch, const std::string& table, const NftSet& set, uint32_t id);

struct NftElement {
  std::string key;
  std::string key_end{};  // of a range
  std::string value{};
  std::string chain{};  // to go to
  bool drop = false;
  uint64_t timeout_ms = 0;                              // in a set with NFT_SET_TIMEOUT
  auto operator<=>(const NftElement&) const = default;  // NOLINT(modernize-use-nullptr)
};
// `message` is NFT_MSG_NEWSETELEM or NFT_MSG_DELSETELEM.
void WriteElements(NftBatch& batch, const std::string& table, const std::string& set, int message,
                   const std::vector<NftElement>& elements);

struct NftHook {
  const char* chain;
  const char* type;  // "nat", "filter"
  uint32_t number;   // NF_INET_*
  int priority;
};
void MakeChain(NftBatch& batch, const std::string& table, const NftHook& hook);
// One that others go to.
void MakeChain(NftBatch& batch, const std::string& table, const std::string& chain);

}  // namespace kp::proxy
