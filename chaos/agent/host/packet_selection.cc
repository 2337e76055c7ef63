#include "chaos/agent/host/packet_selection.h"

#include <arpa/inet.h>

#include <algorithm>
#include <iterator>

#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr int kEtcdPeerPort = 2380;
// The ICMPv6 types of multicast listener discovery and of neighbour discovery. Like ARP and IGMP, they pass. The kernel
// sends them by itself, so they would count as an effect on a target without traffic, and the agent needs some of them.
constexpr int kLinkMaintenance[] = {130, 131, 132, 143, 133, 134, 135, 136};

PacketMatch WithLocalPort(PacketMatch match, int port) {
  (match.leaves ? match.source_port : match.destination_port) = port;
  return match;
}

PacketMatch WithRemotePort(PacketMatch match, int port) {
  (match.leaves ? match.destination_port : match.source_port) = port;
  return match;
}

std::vector<PacketMatch> ByServerPorts(PacketMatch match, const PacketFault& fault) {
  match.protocol = kTcp;
  std::vector<PacketMatch> matches;
  for (const int port : fault.ports) {
    if (fault.port != 0 && fault.port != port) continue;
    matches.push_back(WithLocalPort(match, port));
    // A member of etcd is also a client of the other members.
    if (port == kEtcdPeerPort) matches.push_back(WithRemotePort(match, port));
  }
  return matches;
}

std::vector<PacketMatch> ByConnections(PacketMatch match, const PacketFault& fault) {
  match.protocol = kTcp;
  std::vector<PacketMatch> matches;
  matches.reserve(fault.connections.size());
  for (const auto [local, remote] : fault.connections)
    matches.push_back(WithRemotePort(WithLocalPort(match, local), remote));
  return matches;
}

std::vector<PacketMatch> ByPort(PacketMatch match, const PacketFault& fault) {
  if (!fault.connections.empty()) return ByConnections(match, fault);
  if (!fault.ports.empty()) return ByServerPorts(match, fault);
  if (fault.reset) match.protocol = kTcp;
  if (fault.port == 0) return {match};
  std::vector<PacketMatch> matches;
  for (const char protocol : fault.reset ? std::vector{kTcp} : std::vector{kTcp, kUdp}) {
    match.protocol = protocol;
    matches.push_back(WithRemotePort(match, fault.port));
    if (!fault.answers) matches.push_back(WithLocalPort(match, fault.port));
  }
  if (fault.mesh) {
    match.protocol = kTcp;
    match.server_port = fault.port;
    matches.push_back(WithLocalPort(match, fault.mesh->inbound_port));
  }
  return matches;
}

}  // namespace

bool Peer::Contains(const std::string& other) const {
  if (other.size() != address.size()) return address.empty();
  for (size_t i = 0; i < other.size(); ++i) {
    if ((other[i] & mask[i]) != address[i]) return false;
  }
  return true;
}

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

std::vector<PacketMatch> SelectedAt(Hook hook, const PacketFault& fault) {
  const bool of_whole_node = fault.of_a_node() && fault.ports.empty();
  if (hook == Hook::kForward && !of_whole_node) return {};
  const bool comes = hook != Hook::kOutput && fault.direction != Direction::kOut;
  const bool leaves = hook != Hook::kInput && fault.direction != Direction::kIn && !fault.answers;
  std::vector<PacketMatch> matches;
  const auto add = [&](const PacketMatch& way) { std::ranges::move(ByPort(way, fault), std::back_inserter(matches)); };
  for (const std::string& link : of_whole_node && !fault.answers ? fault.links : std::vector<std::string>(1)) {
    if (comes) add({.in_link = link});
    if (leaves) add({.leaves = true, .out_link = link});
  }
  return matches;
}

std::vector<PacketMatch> SparedAt(Hook hook, const PacketFault& fault) {
  std::vector<PacketMatch> spared;
  if (fault.ports.empty() && hook == Hook::kInput) spared.push_back({.in_link = "lo"});
  if (fault.ports.empty() && hook == Hook::kOutput) spared.push_back({.out_link = "lo"});
  if (fault.queue != 0) spared.push_back({.mark = kOwnMark});
  if (fault.reset) spared.push_back({.protocol = kTcp, .is_reset = true});
  if (fault.of_a_node() && hook != Hook::kForward) spared.push_back({.of_agent = true});
  // With br_netfilter, they also cross the forward hook.
  spared.push_back({.protocol = kIgmp});
  for (const int type : kLinkMaintenance) spared.push_back({.protocol = kIcmpV6, .icmp_type = type});
  if (fault.answers && hook == Hook::kForward) {
    for (const std::string& link : fault.links) spared.push_back({.out_link = link});
  }
  return spared;
}

}  // namespace kp::chaos
