// Two nodes with pods that are nothing but networks, for tests with real packets.
#pragma once

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/base/ipv4.h"
#include "reference/containers/network/cluster_network.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/network/node_network.h"
#include "reference/proxy/rules.h"

namespace kp::proxy {

constexpr int kPatienceMs = 2000;

class TestNetwork {
 public:
  static bool Possible() { return geteuid() == 0 && containers::ClusterNetwork::Create(1).ok(); }

  static bool HasIpv6() { return Possible() && (*containers::ClusterNetwork::Create(1))->AddIpv6().ok(); }

  // With IPv6, its sockets are of that family alone.
  explicit TestNetwork(IpFamily family = IpFamily::kIpv4)
      : is_ipv6_(family == IpFamily::kIpv6), wire_(std::move(*containers::ClusterNetwork::Create(2))) {
    if (is_ipv6_) CHECK(wire_->AddIpv6().ok());
    for (int node : {1, 2}) {
      auto network = containers::NodeNetwork::Open(wire_->PathOf(node));
      CHECK(network.ok()) << network.status().ToString();
      CHECK(network->SetSubnet(SubnetOf(node) + (is_ipv6_ ? "/64" : "0/24")).ok());
      nodes_.emplace(node, std::move(*network));
      const containers::NetworkVisit visit(PathOf(node));
      for (const char* link : {"uplink", "pods0"}) SolicitOften(link);
    }
  }

  std::string PathOf(int node) const { return wire_->PathOf(node); }
  std::string PathOfPod(const std::string& pod) const { return "/proc/self/fd/" + std::to_string(pods_.at(pod).get()); }

  // "10.244.1.2" or "fd00:10:244:1::2" makes that pod on node 1.
  void AddPod(const std::string& address) {
    const int node = address[is_ipv6_ ? 12 : 7] - '0';
    auto network = containers::MakeNetwork();
    CHECK(network.ok()) << network.status().ToString();
    const std::string link = "pod-" + address.substr(SubnetOf(node).size());
    auto outside = LinksOf(nodes_.at(node).path());
    CHECK(outside.AddVeth(link, "eth0", *network).ok());
    const int port = *outside.IndexOf(link);
    CHECK(outside.BringUp(port, *outside.IndexOf(containers::NodeNetwork::kBridge)).ok());
    CHECK(outside.AllowReturn(port).ok() && nodes_.at(node).Announce(address).ok());
    const int whole = is_ipv6_ ? 128 : 32;
    const containers::NetworkVisit visit(*network);
    auto inside = std::move(*containers::Netlink::Open());
    const int eth0 = *inside.IndexOf("eth0");
    CHECK(inside.BringUp(1).ok() && inside.AddAddress(eth0, address, whole).ok() && inside.BringUp(eth0).ok());
    CHECK(inside.AddRoute(SubnetOf(node) + "1", whole, "", eth0).ok());
    const Status routed = inside.AddRoute("", 0, SubnetOf(node) + "1", eth0);
    CHECK(routed.ok()) << routed.ToString();
    CHECK(containers::WriteSetting("/proc/sys/net/ipv4/conf/all/accept_redirects", "0").ok());
    CHECK(containers::WriteSetting("/proc/sys/net/ipv4/conf/eth0/accept_redirects", "0").ok());
    SolicitOften("eth0");
    pods_[address] = std::move(*network);
    // The kernel answers neighbour solicitations for a new address a moment later.
    for (const char* from : {"node-1", "node-2"}) {
      for (int tries = 0; is_ipv6_ && Connect(from, address, 1) != "Connection refused"; ++tries) CHECK(tries < 10);
    }
  }

  // Pod "machine" is the network of a machine that the nodes are on.
  void AddMachine() {
    auto network = containers::MakeNetwork();
    CHECK(network.ok()) << network.status().ToString();
    const containers::NetworkVisit visit(*network);
    const Status opened = wire_->OpenToMachine();
    CHECK(opened.ok()) << opened.ToString();
    CHECK(!wire_->OpenToMachine().ok()) << "another cluster must not take the addresses";
    pods_["machine"] = std::move(*network);
  }

  // A socket in a pod, or in node "node-1".
  containers::Fd Socket(const std::string& where, int type, int protocol = 0) {
    const containers::NetworkVisit visit(where.starts_with("node-") ? PathOf(where[5] - '0') : PathOfPod(where));
    CHECK(visit.status().ok()) << visit.status().ToString();
    containers::Fd socket(::socket(is_ipv6_ ? AF_INET6 : AF_INET, type | SOCK_CLOEXEC, protocol));
    const timeval patience{kPatienceMs / 1000, 0};
    setsockopt(socket.get(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);  // bounds connect(), too
    setsockopt(socket.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    return socket;
  }

  void Serve(const std::string& pod, uint16_t port, int type = SOCK_STREAM) {
    containers::Fd socket = Socket(pod, type);
    const sockaddr_in6 address = AddressOf(is_ipv6_ ? "::" : "0.0.0.0", port);
    CHECK(bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
    if (type == SOCK_STREAM) CHECK(listen(socket.get(), 64) == 0);
    servers_[pod] = std::move(socket);
  }

  // Who served a connection, and whom it saw: "10.244.2.2 saw 10.244.1.2". Else the error: "Connection refused".
  std::string Connect(const std::string& from, const std::string& to, uint16_t port) {
    std::string error;
    const containers::Fd client = Dial(from, to, port, error);
    return error.empty() ? Accept() : error;
  }

  containers::Fd Dial(const std::string& from, const std::string& to, uint16_t port, std::string& error,
                      int type = SOCK_STREAM, int protocol = 0) {
    containers::Fd client = Socket(from, type, protocol);
    const sockaddr_in6 address = AddressOf(to, port);
    if (connect(client.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
      error = errno == EINPROGRESS ? "no answer" : strerror(errno);
    }
    return client;
  }

  // The connection that waits at one of the servers.
  std::string Accept(int patience_ms = kPatienceMs) {
    const std::string pod = AwaitServer(-1, patience_ms);
    if (pod.empty()) return kNobody;
    sockaddr_in6 peer{};
    socklen_t size = sizeof peer;
    const containers::Fd accepted(accept(servers_.at(pod).get(), reinterpret_cast<sockaddr*>(&peer), &size));
    return pod + " saw " + TextOf(peer);
  }
  static constexpr char kNobody[] = "connected to nobody";

  containers::Fd AcceptAt(const std::string& pod) {
    return containers::Fd(accept(servers_.at(pod).get(), nullptr, nullptr));
  }

  // As Connect, for a datagram and its answer.
  std::string Ask(const std::string& from, const std::string& to, uint16_t port) {
    std::string error;
    return Ask(Dial(from, to, port, error, SOCK_DGRAM));
  }

  std::string Ask(const containers::Fd& client) {
    char byte = 'x';
    if (send(client.get(), &byte, 1, 0) != 1) return strerror(errno);
    const std::string pod = AwaitServer(client.get(), kPatienceMs);
    if (pod.empty()) return recv(client.get(), &byte, 1, 0) == 1 ? "answered by nobody" : strerror(errno);
    const int server = servers_.at(pod).get();
    sockaddr_in6 peer{};
    socklen_t size = sizeof peer;
    recvfrom(server, &byte, 1, 0, reinterpret_cast<sockaddr*>(&peer), &size);
    sendto(server, &byte, 1, 0, reinterpret_cast<sockaddr*>(&peer), size);
    if (recv(client.get(), &byte, 1, 0) != 1) return "no answer";
    return pod + " saw " + TextOf(peer);
  }

 private:
  // The pod whose server has something to take: a busy kernel passes packets on a moment later. "" when there is none
  // in time, or when `client` hears of an end before.
  std::string AwaitServer(int client, int patience_ms) {
    std::vector<pollfd> ready = {{client, POLLIN, 0}};
    for (const auto& [pod, server] : servers_) ready.push_back({server.get(), POLLIN, 0});
    if (poll(ready.data(), ready.size(), patience_ms) <= 0) return "";
    size_t place = 0;
    for (const auto& [pod, server] : servers_) {
      if (ready[++place].revents != 0) return pod;
    }
    return "";
  }

  // A solicitation that comes too early would be repeated a second later.
  void SolicitOften(const std::string& link) const {
    if (!is_ipv6_) return;
    CHECK(containers::WriteSetting("/proc/sys/net/ipv6/neigh/" + link + "/retrans_time_ms", "20").ok());
    CHECK(containers::WriteSetting("/proc/sys/net/ipv6/neigh/" + link + "/mcast_solicit", "200").ok());
  }
  std::string SubnetOf(int node) const {
    return is_ipv6_ ? "fd00:10:244:" + std::to_string(node) + "::" : "10.244." + std::to_string(node) + ".";
  }
  // An address of IPv4 lies where one of IPv6 has its flow label.
  static sockaddr_in6 AddressOf(const std::string& text, uint16_t port) {
    const Ip address = *Ip::Parse(text);
    sockaddr_in6 result{};
    result.sin6_family = address.is_v4() ? AF_INET : AF_INET6;
    result.sin6_port = htons(port);
    if (address.is_v4()) result.sin6_flowinfo = htonl(address.low());
    if (!address.is_v4()) address.Bytes().copy(reinterpret_cast<char*>(&result.sin6_addr), sizeof result.sin6_addr);
    return result;
  }
  static std::string TextOf(const sockaddr_in6& peer) {
    if (peer.sin6_family == AF_INET) return FormatIpv4(ntohl(peer.sin6_flowinfo));
    return Ip::OfBytes({reinterpret_cast<const char*>(&peer.sin6_addr), sizeof peer.sin6_addr}).ToString();
  }
  static containers::Netlink LinksOf(const std::string& network) {
    const containers::NetworkVisit visit(network);
    return std::move(*containers::Netlink::Open());
  }

  bool is_ipv6_;
  std::unique_ptr<containers::ClusterNetwork> wire_;
  std::map<int, containers::NodeNetwork> nodes_;
  std::map<std::string, containers::Fd> pods_;
  std::map<std::string, containers::Fd> servers_;
};

}  // namespace kp::proxy
