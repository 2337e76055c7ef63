// Which packets of a network a fault hits, whatever the packet filter of the node is.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chaos/agent/host/own_node.h"
#include "reference/base/status.h"

namespace kp::chaos {

// The group of a process whose packets are spared: a node's agent goes on to hear from its cluster.
inline constexpr uint32_t kSparedGroup = 0x6b70;
// Marks of packets, in bits that kube-proxy and the common network plugins leave alone.
inline constexpr uint32_t kOwnMark = 0x6b;    // sent by a fault, which must not hit it again
inline constexpr uint32_t kResetMark = 0x6c;  // to be answered with a reset
// A bit of the conntrack mark. An incoming packet has no socket until NAT is reversed, so its group is unknown.
inline constexpr uint32_t kAgentConnection = 0x40;

enum class Direction : unsigned char { kBoth, kIn, kOut };

// A sidecar to which NAT rules redirect the connections of its pod.
struct MeshProxy {
  uint32_t user = 0;
  int inbound_port = 0;
  bool operator==(const MeshProxy&) const = default;
};

struct ConnectionPorts {
  int local = 0;
  int remote = 0;
  bool operator==(const ConnectionPorts&) const = default;
};

struct PacketFault {
  std::string peer;            // addresses or ranges of version 4 or 6, with commas between them; "": all
  int port = 0;                // at either end; 0: all
  double share = 1;            // of the packets
  int64_t bytes_a_second = 0;  // what exceeds this alone; 0: all
  int queue = 0;               // hands packets to the process that has this queue; 0: none
  bool reset = false;          // refuses TCP connections instead of dropping packets
  // The interfaces by which a node's packets come and leave, including the forwarded ones. Empty for a pod.
  std::vector<std::string> links;
  std::vector<int> ports;  // selects the TCP packets of the node's servers at these ports instead, also on loopback
  bool answers = false;    // selects what the node and its pods receive from `port` instead, wherever the server is
  std::vector<ConnectionPorts> connections;  // selects the packets of these TCP connections instead
  std::optional<MeshProxy> mesh;
  Direction direction = Direction::kBoth;
  int redirect = 0;      // leads TCP connections for `port` to this local port; 0: none
  NodeSources own_node;  // of a pod; if there are any, the traffic with all other peers is counted separately

  bool of_a_node() const { return !links.empty(); }
  bool operator==(const PacketFault&) const = default;
};

struct Peer {
  std::string address;  // 4 or 16 bytes; none: all
  std::string mask;
  bool is_v6() const { return address.size() == 16; }
  bool Contains(const std::string& other) const;
};
Result<Peer> ParsePeer(const std::string& text);
// At least one: "" is the peer without an address.
Result<std::vector<Peer>> ParsePeers(const std::string& list);

enum class Hook : unsigned char { kInput = 1, kForward = 2, kOutput = 3 };  // as netfilter numbers them
inline constexpr char kIgmp = 2;
inline constexpr char kTcp = 6;
inline constexpr char kUdp = 17;
inline constexpr char kIcmpV6 = 58;
inline constexpr char kAnyProtocol = 0;

// The conditions of one rule. A field that is empty or 0 matches every packet.
struct PacketMatch {
  bool leaves = false;  // the fault's peer is the destination, not the source
  std::string in_link;
  std::string out_link;
  char protocol = kAnyProtocol;
  int source_port = 0;
  int destination_port = 0;
  int client_port = 0;  // of the connection, before NAT
  int server_port = 0;
  int icmp_type = 0;
  bool is_reset = false;
  bool is_first = false;  // of a TCP connection; only nf_tables knows this condition
  uint32_t mark = 0;
  bool of_agent = false;  // the connection has kAgentConnection
};
// Returns the packets that the fault hits, unless they are spared. None if the fault does not use this hook.
std::vector<PacketMatch> SelectedAt(Hook hook, const PacketFault& fault);
std::vector<PacketMatch> SparedAt(Hook hook, const PacketFault& fault);

}  // namespace kp::chaos
