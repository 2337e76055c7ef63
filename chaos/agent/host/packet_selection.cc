#include "chaos/agent/host/packet_selection.h"

#include <arpa/inet.h>

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::chaos {

Result<Peer> ParsePeer(const std::string& text) {
  if (text.empty()) return Peer();
  const Status wrong(Code::kInvalidArgument, "expected an address or a range of them, got " + Quote(text));
  const size_t slash = text.find('/');
  const std::string address = text.substr(0, slash);
  const bool is_v6 = address.find(':') != std::string::npos;
  Peer peer{std::string(is_v6 ? 16 : 4, '\0'), std::string(is_v6 ? 16 : 4, '\0')};
  if (inet_pton(is_v6 ? AF_INET6 : AF_INET, address.c_str(), peer.address.data()) != 1) return wrong;
  const auto bits = static_cast<int64_t>(peer.address.size() * 8);
  const auto prefix = slash == std::string::npos ? bits : ParseInt(text.substr(slash + 1)).value_or(-1);
  if (prefix < 0 || prefix > bits) return wrong;
  for (size_t byte = 0; byte < peer.mask.size(); ++byte) {
    const auto ones = std::clamp<int64_t>(prefix - static_cast<int64_t>(byte) * 8, 0, 8);
    const auto mask = static_cast<unsigned char>(0xff00U >> ones);
    peer.mask[byte] = static_cast<char>(mask);
    peer.address[byte] = static_cast<char>(static_cast<unsigned char>(peer.address[byte]) & mask);
  }
  return peer;
}

Result<std::vector<Peer>> ParsePeers(const std::string& list) {
  if (list.empty()) return std::vector<Peer>(1);
  std::vector<Peer> peers;
  for (const std::string_view text : Split(list, ',')) {
    if (text.empty()) return Status(Code::kInvalidArgument, "an address is missing in " + Quote(list));
    Result<Peer> peer = ParsePeer(std::string(text));
    if (!peer.ok()) return peer.status();
    peers.push_back(*std::move(peer));
  }
  return peers;
}

std::vector<PacketWay> WaysAt(Hook hook, const PacketFault& fault) {
  const bool comes = hook != Hook::kOutput && fault.direction != Direction::kOut;
  const bool leaves = hook != Hook::kInput && fault.direction != Direction::kIn;
  if ((hook == Hook::kForward && !fault.of_a_node) || (!comes && !leaves)) return {};
  std::vector<char> protocols = {fault.reset ? kTcp : kAnyProtocol};
  if (fault.port != 0 && !fault.reset) protocols = {kTcp, kUdp};
  std::vector<PacketWay> ways;
  for (const char protocol : protocols) {
    for (const bool from_peer : {true, false}) {
      if (fault.peer.empty() ? from_peer : !(from_peer ? comes : leaves)) continue;
      if (fault.port != 0) ways.push_back({protocol, from_peer, true});
      ways.push_back({protocol, from_peer, false});
    }
  }
  return ways;
}

}  // namespace kp::chaos
