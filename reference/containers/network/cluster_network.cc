#include "reference/containers/network/cluster_network.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>

#include "reference/api/cidr.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"

namespace kp::containers {
namespace {

constexpr char kWire[] = "wire0";
constexpr const char* kUplink = ClusterNetwork::kUplink;
constexpr char kLinkHere[] = "kubeproof0";
constexpr char kVisitorAddress[] = "10.243.0.253";  // whom nodes and pods see when the machine connects to them
constexpr char kPodNetwork[] = "10.244.0.0";
constexpr char kServiceNetwork[] = "10.96.0.0";
constexpr int kNetworkPrefix = 16;
constexpr int kWirePrefix = 24;
constexpr int kMachineNumber = 254;
constexpr int kVisitorNumber = 253;
constexpr int kLoopback = 1;  // the first link of any network

Result<Netlink> OpenIn(const Fd& network) {
  NetworkVisit visit(network);
  return visit.status().ok() ? Netlink::Open() : Result<Netlink>(visit.status());
}

// Gives the machine's own network this address on the wire, by a link that is called `port` there.
Status LinkHere(Netlink& wire, const std::string& port, const Fd& here, const std::string& address) {
  auto links = OpenIn(here);
  if (!links.ok()) return links.status();
  Status status = wire.AddVeth(port, kLinkHere, here);
  if (status.code() == Code::kAlreadyExists) return {status.code(), "another cluster uses this machine's network"};
  if (!status.ok()) return status;
  auto bridge = wire.IndexOf(kWire);
  auto outer = wire.IndexOf(port);
  auto link = links->IndexOf(kLinkHere);
  for (const Result<int>* index : {&bridge, &outer, &link}) {
    if (!index->ok()) return index->status();
  }
  status = wire.BringUp(*outer, *bridge);
  if (status.ok()) status = links->AddAddress(*link, address, kWirePrefix);
  return status.ok() ? links->BringUp(*link) : status;
}

// Somebody else's pods are reached by the node.
Status AttachHere(Netlink& wire, int bridge, const Fd& here) {
  Status status = LinkHere(wire, "node-1", here, ClusterNetwork::AddressOf(1));
  if (!status.ok()) return status;
  auto links = OpenIn(here);
  if (!links.ok()) return links.status();
  auto link = links->IndexOf(kLinkHere);
  if (!link.ok()) return link.status();
  status = links->AddRoute(kServiceNetwork, kNetworkPrefix, "", *link);
  return status.ok() ? wire.AddRoute("", 0, ClusterNetwork::AddressOf(1), bridge) : status;
}

Status Attach(Netlink& wire, int bridge, const Fd& node, int number) {
  const std::string port = "node-" + std::to_string(number);
  Status status = wire.AddVeth(port, kUplink, node);
  if (!status.ok()) return status;
  auto inside = OpenIn(node);
  auto outer = wire.IndexOf(port);
  if (!inside.ok()) return inside.status();
  auto uplink = inside->IndexOf(kUplink);
  if (!outer.ok()) return outer.status();
  if (!uplink.ok()) return uplink.status();
  status = wire.BringUp(*outer, bridge);
  if (status.ok()) status = inside->BringUp(kLoopback);
  if (status.ok()) status = inside->AddAddress(*uplink, ClusterNetwork::AddressOf(number), kWirePrefix);
  if (status.ok()) status = inside->BringUp(*uplink);
  if (status.ok()) status = inside->AnswerForOthers(*uplink);
  if (status.ok()) status = inside->AddRoute(kPodNetwork, kNetworkPrefix, "", *uplink);
  // The node's own programs need a way to Services before its rules can send them elsewhere.
  if (status.ok()) status = inside->AddRoute(kServiceNetwork, kNetworkPrefix, "", *uplink);
  return status;
}

// For whoever has this number on the wire, by the link of that name.
Status AttachByIpv6(const Fd& network, const std::string& name, int number, const std::vector<const char*>& routes) {
  constexpr int kPrefix = 64;
  auto links = OpenIn(network);
  if (!links.ok()) return links.status();
  const auto link = links->IndexOf(name);
  if (!link.ok()) return link.status();
  Status status = links->AddAddress(*link, ClusterNetwork::Ipv6AddressOf(number), kPrefix);
  // A router looks for neighbours from its link-local address. The kernel's own would be usable a second later.
  if (status.ok()) status = links->AddAddress(*link, "fe80::" + std::to_string(number), kPrefix);
  for (const char* route : routes) {
    const api::Cidr range = *api::Cidr::Parse(route);
    if (status.ok()) status = links->AddRoute(range.first.ToString(), range.prefix, "", *link);
  }
  return status;
}

Status RouteIpv6(const Fd& node) {
  const NetworkVisit visit(node);
  Status status = visit.status();
  for (const char* setting : {"all/forwarding", "all/proxy_ndp", "uplink/proxy_ndp"}) {
    if (status.ok()) status = WriteSetting(std::string("/proc/sys/net/ipv6/conf/") + setting, "1");
  }
  return status;
}

// An abstract name belongs to one socket of a network namespace, as the loopback range does.
Fd TakeNumber(int number) {
  const std::string name = "kubeproof-loopback-" + std::to_string(number);
  sockaddr_un address{AF_UNIX, {}};
  name.copy(address.sun_path + 1, sizeof address.sun_path - 1);
  Fd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + name.size());
  if (bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), size) != 0) socket.Reset();
  return socket;
}

}  // namespace

Result<Netlink> ClusterNetwork::MakeWire() {
  auto wire = MakeNetwork();
  if (!wire.ok()) return wire.status();
  wire_ = std::move(*wire);
  auto links = OpenIn(wire_);
  if (!links.ok()) return links.status();
  if (Status made = links->AddBridge(kWire); !made.ok()) return made;
  auto bridge = links->IndexOf(kWire);
  if (!bridge.ok()) return bridge.status();
  Status up = links->AddAddress(*bridge, kMachineAddress, kWirePrefix);
  if (up.ok()) up = links->BringUp(*bridge);
  if (!up.ok()) return up;
  return links;
}

Result<std::unique_ptr<ClusterNetwork>> ClusterNetwork::Create(int nodes) {
  auto network = std::make_unique<ClusterNetwork>();
  auto links = network->MakeWire();
  if (!links.ok()) return links.status();
  const int bridge = *links->IndexOf(kWire);
  if (Status routed = links->AddRoute(kPodNetwork, kNetworkPrefix, "", bridge); !routed.ok()) return routed;
  for (int number = 1; number <= nodes; ++number) {
    auto node = MakeNetwork();
    if (!node.ok()) return node.status();
    network->nodes_.push_back(std::move(*node));
    Status attached = Attach(*links, bridge, network->nodes_.back(), number);
    if (!attached.ok()) return attached;
  }
  return network;
}

Result<std::unique_ptr<ClusterNetwork>> ClusterNetwork::CreateHere() {
  auto network = std::make_unique<ClusterNetwork>();
  auto here = OurNetwork();
  if (!here.ok()) return here.status();
  network->nodes_.push_back(std::move(*here));
  auto links = network->MakeWire();
  if (!links.ok()) return links.status();
  Status attached = AttachHere(*links, *links->IndexOf(kWire), network->nodes_.back());
  if (!attached.ok()) return attached;
  return network;
}

Result<std::unique_ptr<ClusterNetwork>> ClusterNetwork::CreateOnLoopback(const std::string& folder, int nodes) {
  auto network = std::make_unique<ClusterNetwork>();
  network->folder_ = folder;
  int number = LoopbackNetwork::kFirstNumber;
  while (number > 0 && !(network->number_ = TakeNumber(number))) --number;
  if (number == 0) return Status(Code::kResourceExhausted, "too many clusters use this machine's loopback range");
  Status written = LoopbackNetwork(number, *ParseIpv4(kMachineAddress)).WriteTo(network->WirePath());
  for (int node = 1; node <= nodes && written.ok(); ++node) {
    written = LoopbackNetwork(number, *ParseIpv4(AddressOf(node))).WriteTo(network->PathOf(node));
  }
  if (!written.ok()) return written;
  return network;
}

Status ClusterNetwork::AddIpv6() {
  if (!folder_.empty())
    return {Code::kUnimplemented, "IPv6 for pods needs network namespaces, which this machine lacks"};
  Status status = AttachByIpv6(wire_, kWire, kMachineNumber, {kIpv6Pods});
  for (size_t i = 0; i < nodes_.size() && status.ok(); ++i) {
    status = AttachByIpv6(nodes_[i], kUplink, static_cast<int>(i) + 1, {kIpv6Pods, kIpv6Services});
    if (status.ok()) status = RouteIpv6(nodes_[i]);
  }
  has_ipv6_ = status.ok();
  if (has_ipv6_) return status;
  return {Code::kUnimplemented, "this machine has no IPv6 for pods (" + status.message() + ")"};
}

Status ClusterNetwork::OpenToMachine() {
  if (!folder_.empty()) return Status::Ok();
  auto here = OurNetwork();
  if (!here.ok()) return here.status();
  auto wire = OpenIn(wire_);
  auto links = OpenIn(*here);
  if (!wire.ok()) return wire.status();
  if (!links.ok()) return links.status();
  if (links->HasRouteTo(AddressOf(1)))
    return {Code::kAlreadyExists, "this machine has another use for " + AddressOf(1) + ", perhaps another cluster"};
  const Status linked = LinkHere(*wire, "machine", *here, kVisitorAddress);
  // A machine that has switched IPv6 off for its own links still reaches the nodes by IPv4.
  if (linked.ok() && has_ipv6_) (void)AttachByIpv6(*here, kLinkHere, kVisitorNumber, {});
  return linked;
}

Status ClusterNetwork::LeadOut(const std::string& link, bool here) {
  auto wire = OpenIn(wire_);
  if (!wire.ok()) return wire.status();
  for (const std::string& each : {std::string(kWire), link}) {
    auto index = wire->IndexOf(each);
    Status forwards = index.ok() ? wire->Forward(*index) : index.status();
    if (!forwards.ok()) return forwards;
  }
  std::vector<std::pair<Result<Netlink>, std::string>> followers;
  for (const Fd& node : nodes_) followers.emplace_back(OpenIn(node), kUplink);
  if (here) followers.emplace_back(Netlink::Open(), kLinkHere);
  for (auto& [links, way] : followers) {
    if (!links.ok()) return links.status();
    auto index = links->IndexOf(way);
    Status led = index.ok() ? links->AddRoute("", 0, kMachineAddress, *index) : index.status();
    if (!led.ok()) return led;
  }
  return Status::Ok();
}

int ClusterNetwork::owner() { return getpid(); }

std::string ClusterNetwork::PathOf(const Fd& network) {
  return "/proc/" + std::to_string(owner()) + "/fd/" + std::to_string(network.get());
}

std::string ClusterNetwork::PathOf(int node) const {
  if (!folder_.empty()) return folder_ + "/node-" + std::to_string(node);
  return PathOf(nodes_[static_cast<size_t>(node - 1)]);
}

}  // namespace kp::containers
