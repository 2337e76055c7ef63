// tidy: allow-file thread, because <thread> declares sleep_for
// tidy: allow-file sleep, because the agent calls this through Env::Compute
#include "chaos/agent/host/dialed_servers.h"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <thread>

#include "chaos/agent/host/pod_containers.h"
#include "chaos/agent/host/socket_owners.h"
#include "reference/containers/network/network_visit.h"

namespace kp::chaos {
namespace {

using containers::Fd;

constexpr uint32_t kHeaderBytes = 80;
constexpr int kMostPackets = 10'000;

// Accepts the first packet of each outgoing TCP connection. Offsets count from the IP header.
constexpr std::array<sock_filter, 18> kOutgoingSyn = {{
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<uint32_t>(SKF_AD_OFF + SKF_AD_PKTTYPE)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PACKET_OUTGOING, 0, 15),
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<uint32_t>(SKF_AD_OFF + SKF_AD_PROTOCOL)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ETH_P_IP, 0, 5),
    BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 9),  // the protocol of IPv4
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_TCP, 0, 11),
    BPF_STMT(BPF_LDX | BPF_B | BPF_MSH, 0),  // the length of its header
    BPF_STMT(BPF_LD | BPF_B | BPF_IND, 13),  // the flags of TCP
    BPF_STMT(BPF_JMP | BPF_JA, 4),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ETH_P_IPV6, 0, 7),
    BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 6),  // the next header of IPv6
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_TCP, 0, 5),
    BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 40 + 13),
    BPF_STMT(BPF_ALU | BPF_AND | BPF_K, TH_SYN | TH_ACK),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, TH_SYN, 0, 2),
    BPF_STMT(BPF_LD | BPF_IMM, kHeaderBytes),
    BPF_STMT(BPF_RET | BPF_A, 0),
    BPF_STMT(BPF_RET | BPF_K, 0),
}};

// The socket receives nothing until it is bound, and by then it has its filter.
Fd CaptureHandshakes(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return {};
  Fd capture(socket(AF_PACKET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  auto instructions = kOutgoingSyn;
  const sock_fprog program{.len = instructions.size(), .filter = instructions.data()};
  const sockaddr_ll all_links{.sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_ALL)};
  if (setsockopt(capture.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) != 0 ||
      bind(capture.get(), reinterpret_cast<const sockaddr*>(&all_links), sizeof all_links) != 0) {
    return {};
  }
  return capture;
}

std::set<TcpPeer> CapturedPeers(const Fd& capture) {
  std::set<TcpPeer> peers;
  std::string packet(kHeaderBytes, '\0');
  for (int i = 0; i < kMostPackets && recv(capture.get(), packet.data(), packet.size(), 0) > 0; ++i) {
    const auto byte = [&](size_t at) { return static_cast<unsigned char>(packet[at]); };
    const bool is_ipv4 = byte(0) >> 4 == 4;
    const size_t tcp = is_ipv4 ? 4 * (byte(0) & 0xf) : 40;
    peers.emplace(is_ipv4 ? packet.substr(16, 4) : packet.substr(24, 16), byte(tcp + 2) << 8 | byte(tcp + 3));
  }
  return peers;
}

// Returns "" for a loopback address.
std::string TextOf(const TcpPeer& peer) {
  const std::string& bytes = peer.first;
  std::array<char, INET6_ADDRSTRLEN> text{};
  inet_ntop(bytes.size() == 4 ? AF_INET : AF_INET6, bytes.data(), text.data(), text.size());
  const std::string address = text.data();
  if (address.starts_with("127.") || address == "::1") return "";
  return (bytes.size() == 4 ? address : "[" + address + "]") + ":" + std::to_string(peer.second);
}

}  // namespace

std::set<std::string> DialedServers(const std::vector<std::string>& networks, Duration time) {
  std::vector<Fd> captures;
  captures.reserve(networks.size());
  for (const std::string& network : networks) captures.push_back(CaptureHandshakes(network));
  std::this_thread::sleep_for(time);
  std::set<TcpPeer> peers;
  for (const Fd& capture : captures) peers.merge(CapturedPeers(capture));
  for (const std::string& network : networks) peers.merge(OpenOutgoingConnections(network));
  std::set<std::string> servers;
  for (const TcpPeer& peer : peers) servers.insert(TextOf(peer));
  servers.erase("");
  return servers;
}

std::vector<std::string> NetworksOfPods(const std::vector<std::string>& uids) {
  const auto running = FindPodContainers();
  std::vector<std::string> networks;
  for (const std::string& uid : uids) {
    const auto first = running.lower_bound(uid + "/");
    if (first != running.end() && first->first.starts_with(uid + "/"))
      networks.push_back("/proc/" + std::to_string(first->second.pid) + "/ns/net");
  }
  return networks;
}

}  // namespace kp::chaos
