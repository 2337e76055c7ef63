#include "chaos/agent/host/socket_owners.h"

#include <netinet/tcp.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <map>
#include <set>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/network/network_visit.h"

namespace kp::chaos {
namespace {

constexpr std::pair<int, int> kInboundAndOutboundPorts[] = {{15006, 15001}, {4143, 4140}};

struct TcpSocket {
  int local_port;
  int remote_port;
  std::string remote_address;  // in the kernel's hexadecimal form
  bool listens;
  bool is_established;
  uint32_t user;
  uint64_t inode;
};

// Parses "0A", or the port of "0100007F:1F90".
int LastHexNumber(std::string_view text) {
  text.remove_prefix(text.find(':') + 1);
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number, 16);
  return number;
}

std::vector<TcpSocket> TcpSocketsIn(const std::string& network) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return {};
  std::vector<TcpSocket> sockets;
  for (const char* path : {"/proc/thread-self/net/tcp", "/proc/thread-self/net/tcp6"}) {
    const auto table = containers::ReadFile(path);
    if (!table.ok()) continue;
    for (const std::string_view line : Split(*table, '\n')) {
      std::vector<std::string_view> columns = Split(line, ' ');
      std::erase(columns, "");
      if (columns.size() < 10 || columns[0] == "sl") continue;
      sockets.push_back({.local_port = LastHexNumber(columns[1]),
                         .remote_port = LastHexNumber(columns[2]),
                         .remote_address = std::string(columns[2].substr(0, columns[2].find(':'))),
                         .listens = LastHexNumber(columns[3]) == TCP_LISTEN,
                         .is_established = LastHexNumber(columns[3]) == TCP_ESTABLISHED,
                         .user = static_cast<uint32_t>(ParseInt(columns[7]).value_or(0)),
                         .inode = static_cast<uint64_t>(ParseInt(columns[9]).value_or(0))});
    }
  }
  return sockets;
}

// The kernel prints each 32-bit word of an address as a number in the machine's byte order.
std::string AddressBytes(std::string_view hex) {
  std::string bytes;
  for (; hex.size() >= 8; hex.remove_prefix(8)) {
    uint32_t word = 0;
    std::from_chars(hex.data(), hex.data() + 8, word, 16);
    bytes.append(std::bit_cast<std::array<char, 4>>(word).data(), 4);
  }
  const std::string mapped = std::string(10, '\0') + "\xff\xff";
  return bytes.starts_with(mapped) ? bytes.substr(mapped.size()) : bytes;
}

std::set<uint64_t> SparedSocketInodes() {
  std::set<uint64_t> inodes;
  for (const std::string& pid : containers::NamesIn("/proc")) {
    struct stat file {};
    const std::string process = "/proc/" + pid;
    if (stat(process.c_str(), &file) != 0 || file.st_gid != kSparedGroup) continue;
    for (const std::string& descriptor : containers::NamesIn(process + "/fd")) {
      const bool is_socket = stat((process + "/fd/" + descriptor).c_str(), &file) == 0 && S_ISSOCK(file.st_mode);
      if (is_socket && file.st_gid == kSparedGroup) inodes.insert(file.st_ino);
    }
  }
  return inodes;
}

}  // namespace

std::vector<PacketMatch> AgentConnections(const std::string& network) {
  const std::set<uint64_t> inodes = SparedSocketInodes();
  std::vector<PacketMatch> matches;
  for (const TcpSocket& socket : TcpSocketsIn(network)) {
    if (socket.listens || !inodes.contains(socket.inode)) continue;
    matches.push_back({.protocol = kTcp, .client_port = socket.local_port, .server_port = socket.remote_port});
    // If conntrack has not seen the handshake, it takes whichever end sends first for the client.
    matches.push_back({.protocol = kTcp, .client_port = socket.remote_port, .server_port = socket.local_port});
  }
  return matches;
}

std::set<uint64_t> OpenConnectionsTo(const std::string& network, const PacketFault& fault) {
  std::set<uint64_t> inodes;
  for (const TcpSocket& socket : TcpSocketsIn(network)) {
    const int port = fault.direction == Direction::kOut ? socket.remote_port : socket.local_port;
    if (socket.is_established && port == fault.port && socket.inode != 0) inodes.insert(socket.inode);
  }
  return inodes;
}

std::vector<ConnectionPorts> OpenConnectionsWith(const std::string& network, const std::vector<Peer>& peers, int port) {
  std::vector<ConnectionPorts> open;
  for (const TcpSocket& socket : TcpSocketsIn(network)) {
    const std::string address = AddressBytes(socket.remote_address);
    const bool has_port = port == 0 || port == socket.local_port || port == socket.remote_port;
    if (socket.is_established && has_port &&
        std::ranges::any_of(peers, [&](const Peer& peer) { return peer.Contains(address); }))
      open.push_back({socket.local_port, socket.remote_port});
  }
  return open;
}

std::set<TcpPeer> OpenOutgoingConnections(const std::string& network) {
  const std::vector<TcpSocket> sockets = TcpSocketsIn(network);
  std::set<int> served;
  for (const TcpSocket& socket : sockets) {
    if (socket.listens) served.insert(socket.local_port);
  }
  std::set<TcpPeer> peers;
  for (const TcpSocket& socket : sockets) {
    if (!served.contains(socket.local_port)) peers.emplace(AddressBytes(socket.remote_address), socket.remote_port);
  }
  return peers;
}

std::optional<MeshProxy> FindMeshProxy(const std::string& network) {
  std::map<int, uint32_t> users;
  for (const TcpSocket& socket : TcpSocketsIn(network)) {
    if (socket.listens) users[socket.local_port] = socket.user;
  }
  for (const auto& [inbound, outbound] : kInboundAndOutboundPorts) {
    if (users.contains(inbound) && users.contains(outbound)) return MeshProxy{users[outbound], inbound};
  }
  return std::nullopt;
}

}  // namespace kp::chaos
