// The messages of BGP-4 (RFC 4271) that a speaker needs who only announces single IPv4 addresses, with the capabilities
// for IPv4 unicast (RFC 4760) and for AS numbers of four octets (RFC 6793).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kp::bgp {

enum class Type : uint8_t { kOpen = 1, kUpdate = 2, kNotification = 3, kKeepalive = 4 };

struct Notification {
  uint8_t code = 0;
  uint8_t subcode = 0;
  bool operator==(const Notification&) const = default;
};
inline constexpr Notification kNotSynchronized{1, 1};
inline constexpr Notification kBadLength{1, 2};
inline constexpr Notification kBadType{1, 3};
inline constexpr Notification kMalformedOpen{2, 0};
inline constexpr Notification kUnsupportedVersion{2, 1};
inline constexpr Notification kBadPeerAs{2, 2};
inline constexpr Notification kBadIdentifier{2, 3};
inline constexpr Notification kUnacceptableHoldTime{2, 6};
inline constexpr Notification kUnsupportedCapability{2, 7};
inline constexpr Notification kHoldTimerExpired{4, 0};
inline constexpr Notification kUnexpectedMessage{5, 0};
// "bad peer AS (2/2)".
std::string Describe(const Notification& notification);

struct Open {
  uint8_t version = 4;
  uint32_t as = 0;
  uint16_t hold_seconds = 0;
  uint32_t identifier = 0;
  bool has_four_octet_as = true;
  bool operator==(const Open&) const = default;
};

// The attributes of all routes.
struct Path {
  uint32_t next_hop = 0;
  std::optional<uint32_t> as;  // none for a peer of the same AS
  bool has_four_octet_as = true;
};

std::string EncodeOpen(const Open& open);
std::string EncodeKeepalive();
// `message` is the one that is refused, if any.
std::string EncodeNotification(const Notification& notification, std::string_view message);
// As many messages as it takes; none for no addresses.
std::string EncodeAnnouncement(const std::vector<uint32_t>& addresses, const Path& path);
std::string EncodeWithdrawal(const std::vector<uint32_t>& addresses);

struct Frame {
  size_t size = 0;  // with the header; 0: the message is incomplete, or has an error
  Type type = Type::kKeepalive;
  std::string_view body;
  std::optional<Notification> error;
};
// The first message of `bytes`.
Frame ReadFrame(std::string_view bytes);
// Nothing if it is malformed.
std::optional<Open> DecodeOpen(std::string_view body);

}  // namespace kp::bgp
