// The wire between the nodes of one machine: a network namespace for each node and one with a bridge that they all
// hang on. Nothing of it shows in the machine's own network unless that is asked for, and all of it ends with this
// process.
//
// Pods reach pods of other nodes without any table of routes: a node sends what is for the pod network onto the wire
// and answers there, by ARP or neighbour discovery, for the pods that it has. The machine itself has an address on the
// wire, where what nodes and pods need of it can listen.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/netlink.h"

namespace kp::containers {

class ClusterNetwork {
 public:
  static Result<std::unique_ptr<ClusterNetwork>> Create(int nodes);

  // Node 1 is the caller's own network: somebody else runs its pods there. It gets one link, and loses it with this
  // process. kAlreadyExists when another cluster does the same.
  static Result<std::unique_ptr<ClusterNetwork>> CreateHere();

  // Where no network namespaces can be made: on the loopback range, described in a folder for each node.
  static Result<std::unique_ptr<ClusterNetwork>> CreateOnLoopback(const std::string& folder, int nodes);

  // Of one made by Create: the wire and the nodes get IPv6, too. The error says what this machine lacks for it.
  Status AddIpv6();

  // A way from the caller's own network to the addresses of the nodes: one link, which goes with this process.
  // kAlreadyExists when another cluster has one, or the addresses are somebody else's there.
  Status OpenToMachine();

  // Nodes and pods take the way out that the wire has by its link `link`. `here`: so do the programs of the caller's
  // own network, which is open to the machine's.
  Status LeadOut(const std::string& link, bool here);

  // Of node 1, 2, ...; good as long as this process lives.
  std::string PathOf(int node) const;
  // Of the wire, where kMachineAddress is.
  std::string WirePath() const { return folder_.empty() ? PathOf(wire_) : folder_ + "/machine"; }
  // The process that it ends with.
  static int owner();
  static std::string AddressOf(int node) { return "10.243.0." + std::to_string(node); }
  static std::string Ipv6AddressOf(int node) { return "fd00:10:243::" + std::to_string(node); }
  static constexpr char kMachineAddress[] = "10.243.0.254";
  static constexpr char kIpv6Pods[] = "fd00:10:244::/48";
  static constexpr char kIpv6Services[] = "fd00:10:96::/112";
  static constexpr char kUplink[] = "uplink";  // of a node, to the wire

 private:
  Result<Netlink> MakeWire();
  static std::string PathOf(const Fd& network);

  Fd wire_;
  std::vector<Fd> nodes_;
  std::string folder_;  // of one on the loopback range
  bool has_ipv6_ = false;
  Fd number_;  // keeps that network's number from others
};

}  // namespace kp::containers
