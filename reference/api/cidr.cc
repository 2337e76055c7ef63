#include "reference/api/cidr.h"

#include <algorithm>

#include "reference/api/ip_address.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

uint64_t LowBits(int count) { return count <= 0 ? 0 : count >= 64 ? UINT64_MAX : (uint64_t{1} << count) - 1; }

}  // namespace

std::string_view NameOf(IpFamily family) { return family == IpFamily::kIpv4 ? "IPv4" : "IPv6"; }

std::optional<IpFamily> ParseIpFamily(std::string_view name) {
  for (const IpFamily family : kIpFamilies) {
    if (NameOf(family) == name) return family;
  }
  return std::nullopt;
}

Ip::Ip(IpFamily family, uint64_t high, uint64_t low)
    : family_(family), high_(is_v4() ? 0 : high), low_(is_v4() ? low & UINT32_MAX : low) {}

std::optional<Ip> Ip::Parse(std::string_view text) {
  if (const std::optional<uint32_t> ipv4 = ParseIpv4(text)) return Ip(*ipv4);
  const std::optional<IpAddress> address = IpAddress::Parse(text);
  return address ? std::optional(OfBytes(address->bytes())) : std::nullopt;
}

Ip Ip::OfBytes(std::string_view bytes) {
  uint64_t high = 0;
  uint64_t low = 0;
  for (const char byte : bytes) {
    high = high << 8 | low >> 56;
    low = low << 8 | static_cast<unsigned char>(byte);
  }
  return {bytes.size() == 16 ? IpFamily::kIpv6 : IpFamily::kIpv4, high, low};
}

Ip Ip::WithLow(uint32_t low) const { return {family_, high_, (low_ & ~uint64_t{UINT32_MAX}) | low}; }

Ip Ip::HostMask(int prefix) const { return {family_, LowBits(bits() - prefix - 64), LowBits(bits() - prefix)}; }

Ip Ip::First(int prefix) const {
  const Ip host = HostMask(prefix);
  return {family_, high_ & ~host.high_, low_ & ~host.low_};
}

Ip Ip::Last(int prefix) const {
  const Ip host = HostMask(prefix);
  return {family_, high_ | host.high_, low_ | host.low_};
}

Ip Ip::Next() const { return {family_, low_ == UINT64_MAX ? high_ + 1 : high_, low_ + 1}; }
Ip Ip::Previous() const { return {family_, low_ == 0 ? high_ - 1 : high_, low_ - 1}; }

std::string Ip::Bytes() const {
  std::string bytes;
  for (int shift = bits() - 8; shift >= 0; shift -= 8) {
    bytes += static_cast<char>(shift >= 64 ? high_ >> (shift - 64) : low_ >> shift);
  }
  return bytes;
}

std::string Ip::ToString() const { return is_v4() ? FormatIpv4(low()) : IpAddress::OfBytes(Bytes()).ToString(); }

std::string Ip::WithPort(uint16_t port) const {
  return (is_v4() ? ToString() : "[" + ToString() + "]") + ":" + std::to_string(port);
}

std::optional<Ip> ParseHostIp(std::string_view text) {
  if (const std::optional<Ip> plain = Ip::Parse(text)) return plain;
  const char end = ConsumePrefix(text, "[") ? ']' : ':';
  return Ip::Parse(text.substr(0, text.find(end)));
}

std::optional<Cidr> Cidr::Parse(std::string_view text) {
  const size_t slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const std::optional<Ip> address = Ip::Parse(text.substr(0, slash));
  const std::optional<int64_t> length = ParseInt(text.substr(slash + 1));
  if (!address || !length || *length < 0 || *length > address->bits()) return std::nullopt;
  return Cidr(*address, static_cast<int>(*length));
}

std::string Cidr::ToString() const { return first.ToString() + "/" + std::to_string(prefix); }

Result<std::vector<Cidr>> ParseCidrPerFamily(std::string_view text) {
  std::vector<Cidr> ranges;
  for (const std::string_view each : Split(text, ',')) {
    const std::optional<Cidr> range = Cidr::Parse(Trim(each));
    if (!range) return Status(Code::kInvalidArgument, Quote(each) + " is not a CIDR range");
    if (std::ranges::find(ranges, range->family(), &Cidr::family) != ranges.end()) {
      return Status(Code::kInvalidArgument,
                    Quote(text) + " has more than one range of " + std::string(NameOf(range->family())));
    }
    ranges.push_back(*range);
  }
  if (ranges.empty()) return Status(Code::kInvalidArgument, "expected a CIDR range");
  return ranges;
}

}  // namespace kp::api
