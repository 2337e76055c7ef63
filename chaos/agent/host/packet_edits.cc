// Sources: RFC 791 (IPv4), RFC 8200 (IPv6), RFC 768 (UDP), RFC 1071 (checksums).
#include "chaos/agent/host/packet_edits.h"

#include <fnmatch.h>

#include "chaos/agent/host/packet_selection.h"
#include "reference/addons/dns/address.h"
#include "reference/addons/dns/message.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr size_t kV4Header = 20;
constexpr size_t kV6Header = 40;
constexpr size_t kUdpHeader = 8;

uint32_t ByteAt(std::string_view bytes, size_t at) { return static_cast<unsigned char>(bytes[at]); }
bool IsV6(std::string_view packet) { return ByteAt(packet, 0) >> 4 == 6; }
size_t IpHeaderSize(std::string_view packet) { return IsV6(packet) ? kV6Header : size_t{ByteAt(packet, 0) & 15} * 4; }

void PutShort(std::string& bytes, size_t at, size_t number) {
  bytes[at] = static_cast<char>(number >> 8);
  bytes[at + 1] = static_cast<char>(number);
}

uint32_t SumOf(std::string_view bytes) {
  uint32_t sum = 0;
  for (size_t i = 0; i < bytes.size(); ++i) sum += ByteAt(bytes, i) << (i % 2 == 0 ? 8 : 0);
  return sum;
}

uint32_t ChecksumOf(uint32_t sum) {
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >> 16);
  return sum == 0xffff ? sum : ~sum & 0xffff;  // to UDP, 0 means none
}

// The same headers around another datagram.
std::string WithDatagram(std::string_view old, const std::string& datagram) {
  const size_t udp = IpHeaderSize(old);
  const size_t length = kUdpHeader + datagram.size();
  std::string packet = std::string(old.substr(0, udp + kUdpHeader)) + datagram;
  PutShort(packet, udp + 4, length);
  PutShort(packet, udp + 6, 0);
  const uint32_t addresses = SumOf(IsV6(old) ? old.substr(8, 32) : old.substr(12, 8));
  PutShort(packet, udp + 6, ChecksumOf(addresses + kUdp + static_cast<uint32_t>(length) + SumOf(packet.substr(udp))));
  if (IsV6(old)) {
    PutShort(packet, 4, length);
  } else {
    PutShort(packet, 2, packet.size());
    PutShort(packet, 10, 0);
    PutShort(packet, 10, ChecksumOf(SumOf(packet.substr(0, udp))));
  }
  return packet;
}

void Falsify(dns::Message& response, const std::string& answer) {
  const std::string address = dns::ParseAddress(answer);
  const dns::Question& question = response.questions.front();
  const dns::Type type = address.size() == 4 ? dns::Type::kA : dns::Type::kAaaa;
  response.truncated = false;
  response.answers = response.authority = response.additional = {};
  response.rcode = !address.empty()       ? dns::Rcode::kNoError
                   : answer == "SERVFAIL" ? dns::Rcode::kServerFailure
                                          : dns::Rcode::kNameError;
  // No cache keeps it beyond the fault.
  if (!address.empty() && question.type == type) response.answers.push_back({question.name, type, 0, address});
}

}  // namespace

std::string WithFlippedBit(std::string packet, Random& random) {
  const size_t first = packet.empty() ? 0 : IpHeaderSize(packet) + 4;
  if (first >= packet.size()) return packet;
  const size_t at = first + random.Below(packet.size() - first);
  packet[at] = static_cast<char>(ByteAt(packet, at) ^ (1U << random.Below(8)));
  return packet;
}

std::optional<std::string> WithWrongAnswer(std::string_view packet, const std::string& host,
                                           const std::string& answer) {
  if (packet.size() < kV4Header || packet.size() < IpHeaderSize(packet) + kUdpHeader) return std::nullopt;
  if (packet[IsV6(packet) ? 6 : 9] != kUdp) return std::nullopt;
  auto response = dns::Decode(packet.substr(IpHeaderSize(packet) + kUdpHeader));
  if (!response.ok() || !response->response || response->questions.size() != 1) return std::nullopt;
  const std::string name = Lower(response->questions.front().name.Text());
  if (!host.empty() && fnmatch(Lower(host).c_str(), name.c_str(), 0) != 0) return std::nullopt;
  Falsify(*response, answer);
  return WithDatagram(packet, dns::Encode(*response));
}

}  // namespace kp::chaos
