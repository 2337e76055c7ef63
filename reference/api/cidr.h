// IP addresses and ranges of either family as numbers, for code that compares and counts them.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/ipv4.h"
#include "reference/base/status.h"

namespace kp::api {

enum class IpFamily : unsigned char { kIpv4, kIpv6 };
inline constexpr IpFamily kIpFamilies[] = {IpFamily::kIpv4, IpFamily::kIpv6};
std::string_view NameOf(IpFamily family);  // "IPv4"
std::optional<IpFamily> ParseIpFamily(std::string_view name);

// All addresses of IPv4 sort before those of IPv6.
class Ip {
 public:
  constexpr Ip() = default;                    // 0.0.0.0
  constexpr Ip(uint32_t ipv4) : low_(ipv4) {}  // NOLINT(google-explicit-constructor): no information is lost
  // As strict as IpAddress::Parse.
  static std::optional<Ip> Parse(std::string_view text);
  // `bytes` are 4 or 16, in network order.
  static Ip OfBytes(std::string_view bytes);

  IpFamily family() const { return family_; }
  bool is_v4() const { return family_ == IpFamily::kIpv4; }
  bool is_unspecified() const { return high_ == 0 && low_ == 0; }
  int bits() const { return is_v4() ? 32 : 128; }
  // The last 32 bits, which are all of an IPv4 address.
  uint32_t low() const { return static_cast<uint32_t>(low_); }
  Ip WithLow(uint32_t low) const;
  // With all bits after the first `prefix` cleared, or set.
  Ip First(int prefix) const;
  Ip Last(int prefix) const;
  // They wrap around at the ends of the family.
  Ip Next() const;
  Ip Previous() const;

  std::string Bytes() const;                  // in network order
  std::string ToString() const;               // RFC 5952
  std::string WithPort(uint16_t port) const;  // "10.96.0.1:443", "[fd00::1]:443"

  auto operator<=>(const Ip&) const = default;  // NOLINT(modernize-use-nullptr)

 private:
  Ip(IpFamily family, uint64_t high, uint64_t low);
  Ip HostMask(int prefix) const;

  IpFamily family_ = IpFamily::kIpv4;
  uint64_t high_ = 0;
  uint64_t low_ = 0;
};

// Of "10.96.0.1:443" or "[fd00::1]:443", with or without the port.
std::optional<Ip> ParseHostIp(std::string_view text);

// "10.244.1.0/24", "fd00:10:244:1::/64".
struct Cidr {
  Cidr() = default;
  Cidr(const Ip& address, int length) : first(address.First(length)), prefix(length) {}
  Cidr(const Ipv4Range& range) : first(range.first), prefix(range.prefix) {}  // NOLINT(google-explicit-constructor)
  // Bits of the host are dropped.
  static std::optional<Cidr> Parse(std::string_view text);

  IpFamily family() const { return first.family(); }
  Ip last() const { return first.Last(prefix); }
  // False for all addresses of the other family.
  bool Contains(const Ip& address) const { return address.First(prefix) == first; }
  std::string ToString() const;
  auto operator<=>(const Cidr&) const = default;  // NOLINT(modernize-use-nullptr)

  Ip first;
  int prefix = 32;
};

// The value of a flag such as --cluster-cidr: one range, or one of each family with a comma between them.
Result<std::vector<Cidr>> ParseCidrPerFamily(std::string_view text);

}  // namespace kp::api
