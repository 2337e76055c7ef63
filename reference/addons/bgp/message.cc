#include "reference/addons/bgp/message.h"

#include <algorithm>
#include <utility>

namespace kp::bgp {
namespace {

constexpr size_t kMarkerBytes = 16;
constexpr size_t kHeaderBytes = 19;
constexpr size_t kMaxMessageBytes = 4096;
constexpr size_t kFixedOpenBytes = 10;
constexpr size_t kAddressesPerUpdate = 800;  // of five bytes each
constexpr uint32_t kTransitionAs = 23456;    // stands for a number that does not fit into two octets
constexpr uint8_t kCapabilities = 2;
constexpr uint8_t kMultiprotocol = 1;
constexpr uint8_t kFourOctetAs = 65;

std::string BigEndian(uint64_t number, size_t octets) {
  std::string bytes;
  while (octets-- > 0) bytes += static_cast<char>(number >> (8 * octets));
  return bytes;
}

uint32_t NumberOf(std::string_view bytes) {
  uint32_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

// Type, length and value.
std::string Item(uint8_t type, const std::string& value) {
  return BigEndian(type, 1) + BigEndian(value.size(), 1) + value;
}

using Items = std::vector<std::pair<uint32_t, std::string_view>>;
std::optional<Items> ReadItems(std::string_view bytes) {
  Items items;
  while (!bytes.empty()) {
    if (bytes.size() < 2) return std::nullopt;
    const size_t size = NumberOf(bytes.substr(1, 1));
    if (bytes.size() < 2 + size) return std::nullopt;
    items.emplace_back(NumberOf(bytes.substr(0, 1)), bytes.substr(2, size));
    bytes.remove_prefix(2 + size);
  }
  return items;
}

std::string Framed(Type type, const std::string& body) {
  return std::string(kMarkerBytes, '\xff') + BigEndian(kHeaderBytes + body.size(), 2) +
         BigEndian(static_cast<uint8_t>(type), 1) + body;
}

std::vector<std::string> PrefixLists(const std::vector<uint32_t>& addresses) {
  std::vector<std::string> lists;
  for (size_t i = 0; i < addresses.size(); ++i) {
    if (i % kAddressesPerUpdate == 0) lists.emplace_back();
    lists.back() += BigEndian(32, 1) + BigEndian(addresses[i], 4);
  }
  return lists;
}

std::string AttributesOf(const Path& path) {
  constexpr uint8_t kOrigin = 1, kAsPath = 2, kNextHop = 3, kLocalPreference = 5;
  constexpr uint8_t kOriginIgp = 0, kAsSequence = 2, kUsualPreference = 100;
  const std::string transitive = BigEndian(0x40, 1);
  std::string segment;
  if (path.as)
    segment = BigEndian(kAsSequence, 1) + BigEndian(1, 1) + BigEndian(*path.as, path.has_four_octet_as ? 4 : 2);
  std::string attributes = transitive + Item(kOrigin, BigEndian(kOriginIgp, 1));
  attributes += transitive + Item(kAsPath, segment);
  attributes += transitive + Item(kNextHop, BigEndian(path.next_hop, 4));
  if (!path.as) attributes += transitive + Item(kLocalPreference, BigEndian(kUsualPreference, 4));
  return attributes;
}

std::string DataOf(const Notification& notification, std::string_view message) {
  if (notification == kBadLength) return std::string(message.substr(kMarkerBytes, 2));
  if (notification == kBadType) return std::string(message.substr(kMarkerBytes + 2, 1));
  return notification == kUnsupportedVersion ? BigEndian(Open().version, 2) : "";
}

}  // namespace

std::string Describe(const Notification& notification) {
  static constexpr const char* kCodes[] = {"unknown error",      "bad message header", "OPEN refused", "UPDATE refused",
                                           "hold timer expired", "unexpected message", "session ended"};
  const char* text = kCodes[notification.code < std::size(kCodes) ? notification.code : 0];
  if (notification == kBadPeerAs) text = "bad peer AS";
  return text + (" (" + std::to_string(notification.code) + "/" + std::to_string(notification.subcode) + ")");
}

std::string EncodeOpen(const Open& open) {
  const std::string ipv4_unicast = BigEndian(1, 2) + BigEndian(1, 2);
  std::string capabilities = Item(kMultiprotocol, ipv4_unicast);
  if (open.has_four_octet_as) capabilities += Item(kFourOctetAs, BigEndian(open.as, 4));
  const std::string parameters = Item(kCapabilities, capabilities);
  return Framed(Type::kOpen, BigEndian(open.version, 1) + BigEndian(open.as > 0xffff ? kTransitionAs : open.as, 2) +
                                 BigEndian(open.hold_seconds, 2) + BigEndian(open.identifier, 4) +
                                 BigEndian(parameters.size(), 1) + parameters);
}

std::string EncodeKeepalive() { return Framed(Type::kKeepalive, ""); }

std::string EncodeNotification(const Notification& notification, std::string_view message) {
  return Framed(Type::kNotification,
                BigEndian(notification.code, 1) + BigEndian(notification.subcode, 1) + DataOf(notification, message));
}

std::string EncodeAnnouncement(const std::vector<uint32_t>& addresses, const Path& path) {
  const std::string attributes = AttributesOf(path);
  const std::string head = BigEndian(0, 2) + BigEndian(attributes.size(), 2) + attributes;
  std::string messages;
  for (const std::string& prefixes : PrefixLists(addresses)) messages += Framed(Type::kUpdate, head + prefixes);
  return messages;
}

std::string EncodeWithdrawal(const std::vector<uint32_t>& addresses) {
  std::string messages;
  for (const std::string& prefixes : PrefixLists(addresses)) {
    messages += Framed(Type::kUpdate, BigEndian(prefixes.size(), 2) + prefixes + BigEndian(0, 2));
  }
  return messages;
}

Frame ReadFrame(std::string_view bytes) {
  // The shortest body of each type.
  static constexpr size_t kLeastBytes[] = {0, kFixedOpenBytes, 4, 2, 0};
  if (bytes.size() < kHeaderBytes) return {};
  if (bytes.substr(0, kMarkerBytes) != std::string(kMarkerBytes, '\xff')) return {.error = kNotSynchronized};
  const size_t size = NumberOf(bytes.substr(kMarkerBytes, 2));
  const uint32_t type = NumberOf(bytes.substr(kMarkerBytes + 2, 1));
  if (type == 0 || type >= std::size(kLeastBytes)) return {.error = kBadType};
  const size_t most = static_cast<Type>(type) == Type::kKeepalive ? kHeaderBytes : kMaxMessageBytes;
  if (size < kHeaderBytes + kLeastBytes[type] || size > most) return {.error = kBadLength};
  if (bytes.size() < size) return {};
  return {size, static_cast<Type>(type), bytes.substr(kHeaderBytes, size - kHeaderBytes), std::nullopt};
}

std::optional<Open> DecodeOpen(std::string_view body) {
  if (body.size() < kFixedOpenBytes || body.size() != kFixedOpenBytes + NumberOf(body.substr(9, 1)))
    return std::nullopt;
  Open open{.version = static_cast<uint8_t>(body[0]),
            .as = NumberOf(body.substr(1, 2)),
            .hold_seconds = static_cast<uint16_t>(NumberOf(body.substr(3, 2))),
            .identifier = NumberOf(body.substr(5, 4)),
            .has_four_octet_as = false};
  const std::optional<Items> parameters = ReadItems(body.substr(kFixedOpenBytes));
  if (!parameters) return std::nullopt;
  for (const auto& [parameter, list] : *parameters) {
    if (parameter != kCapabilities) continue;
    const std::optional<Items> capabilities = ReadItems(list);
    if (!capabilities) return std::nullopt;
    for (const auto& [capability, value] : *capabilities) {
      if (capability != kFourOctetAs) continue;
      if (value.size() != 4) return std::nullopt;
      open.as = NumberOf(value);
      open.has_four_octet_as = true;
    }
  }
  return open;
}

}  // namespace kp::bgp
