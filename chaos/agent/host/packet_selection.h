// Which packets of a network a fault hits, whatever the packet filter of the node is.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

// The group of a process whose packets are spared: a node's agent goes on to hear from its cluster.
inline constexpr uint32_t kSparedGroup = 0x6b70;
// Marks of packets, in bits that kube-proxy and the common network plugins leave alone.
inline constexpr uint32_t kOwnMark = 0x6b;    // sent by a fault, which must not hit it again
inline constexpr uint32_t kResetMark = 0x6c;  // to be answered with a reset

enum class Direction : unsigned char { kBoth, kIn, kOut };

struct PacketFault {
  std::string peer;            // addresses or ranges of version 4 or 6, with commas between them; "": all
  int port = 0;                // at either end; 0: all
  double share = 1;            // of the packets
  int64_t bytes_a_second = 0;  // what exceeds this alone; 0: all
  int queue = 0;               // hands packets to the process that has this queue; 0: none
  bool reset = false;          // refuses TCP connections instead of dropping packets
  bool of_a_node = false;      // also what it passes on, and not what its agent sends
  Direction direction = Direction::kBoth;
  int redirect = 0;  // leads TCP connections for `port` to this local port; 0: none
  bool operator==(const PacketFault&) const = default;
};

struct Peer {
  std::string address;  // 4 or 16 bytes; none: all
  std::string mask;
  bool is_v6() const { return address.size() == 16; }
};
Result<Peer> ParsePeer(const std::string& text);
// At least one: "" is the peer without an address.
Result<std::vector<Peer>> ParsePeers(const std::string& list);

enum class Hook : unsigned char { kInput = 1, kForward = 2, kOutput = 3 };  // as netfilter numbers them
inline constexpr char kTcp = 6;
inline constexpr char kUdp = 17;
inline constexpr char kAnyProtocol = 0;

// One rule: whether the peer is the source or the destination, and whose port is meant.
struct PacketWay {
  char protocol;
  bool from_peer;
  bool source_port;
};
// None where the fault leaves the hook alone.
std::vector<PacketWay> WaysAt(Hook hook, const PacketFault& fault);

}  // namespace kp::chaos
