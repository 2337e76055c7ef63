// Messages to the kernel's nf_tables, gathered into one transaction: all of it happens or nothing.
//
// Source: linux/netfilter/nf_tables.h. Numbers travel in network order; registers hold addresses and ports so, too.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/cidr.h"

namespace kp::proxy {

// Bytes as a register holds them: values one after the other, each filled up to four bytes.
class NftKey {
 public:
  NftKey& Address(const api::Ip& address);
  NftKey& Port(uint16_t port);
  NftKey& Byte(uint8_t byte);
  NftKey& Number(uint32_t number);  // in the machine's order, as the kernel computes with it
  const std::string& bytes() const { return bytes_; }

 private:
  std::string bytes_;
};

class NftBatch {
 public:
  static constexpr uint8_t kIpv4 = 2;          // NFPROTO_IPV4
  static constexpr uint8_t kIpv6 = 10;         // NFPROTO_IPV6
  static constexpr uint8_t kBothVersions = 1;  // NFPROTO_INET
  // `family` is that of its tables.
  explicit NftBatch(uint8_t family = kIpv4);
  // For the messages that follow: one transaction can change tables of both families.
  void UseFamily(api::IpFamily family) { family_ = family == api::IpFamily::kIpv6 ? kIpv6 : kIpv4; }
  uint8_t family() const { return family_; }
  // The registers that an address of that family takes.
  int AddressWidth() const { return family_ == kIpv6 ? 4 : 1; }

  // Opens a message: `type` is one of NFT_MSG_*, `flags` of NLM_F_*. The next Begin, or Finish, ends it.
  void Begin(int type, int flags = 0);
  void Text(int attribute, std::string_view text);
  void Number(int attribute, uint32_t number);
  void LongNumber(int attribute, uint64_t number);
  void Byte(int attribute, uint8_t byte);
  void Bytes(int attribute, std::string_view bytes);
  // Attributes until Close are inside of this one.
  void Open(int attribute);
  void Close();

  bool empty() const { return count_ == 0; }
  // Of the attribute that is open; the kernel counts it in 16 bits.
  size_t OpenSize() const { return bytes_.size() - open_.back(); }
  std::string Finish();

 private:
  void Header(int type, int flags, uint16_t resource);
  void EndMessage();
  void Pad();

  uint8_t family_;
  std::string bytes_;
  std::vector<size_t> open_;
  size_t message_ = 0;
  uint32_t count_ = 0;
};

}  // namespace kp::proxy
