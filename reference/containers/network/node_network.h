// The network of one node: a namespace, which may be ours, with a bridge that its pods hang on. One that is played on
// the loopback range has addresses and nothing else.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "reference/containers/kernel/netlink.h"
#include "reference/kubelet/runtime/pod_addresses.h"

namespace kp::containers {

class NodeNetwork {
 public:
  // `path` of a network namespace or of a LoopbackNetwork; "" is the caller's own.
  static Result<NodeNetwork> Open(const std::string& path);

  // "10.244.1.0/24", or one of each family with a comma between them. Makes the bridge with the first address of each;
  // the others are for pods.
  Status SetSubnet(const std::string& cidr);
  // Likewise where CNI plugins connect the pods: the node only routes for them.
  Status SetSubnetWithoutBridge(const std::string& cidr);
  const std::vector<api::Cidr>& subnets() const { return addresses_.subnets(); }
  bool ready() const { return !subnets().empty(); }

  // kResourceExhausted when all are taken.
  Result<std::string> TakeAddress() { return addresses_.Take(); }
  std::string SecondAddressOf(const std::string& address) const { return addresses_.SecondOf(address); }
  void KeepAddress(const std::string& address) { addresses_.Keep(address); }
  void FreeAddress(const std::string& address) { addresses_.Free(address); }

  // A node on the wire of a ClusterNetwork answers there for the addresses of its pods. IPv4 needs no list of them.
  Status Announce(const std::string& address);
  void Withdraw(const std::string& address);

  const std::string& path() const { return path_; }
  // In the subnet of that place; "" where there is none.
  std::string gateway(size_t place = 0) const;
  // Sockets that `open` makes belong to the node's network.
  void Inside(const std::function<void()>& open) const;

  static constexpr char kBridge[] = "pods0";
  static constexpr int kPrefix = 24;

 private:
  NodeNetwork(std::string path, Netlink links) : path_(std::move(path)), links_(std::move(links)) {}

  Status MakeBridge(const std::vector<api::Cidr>& subnets);
  Status ForwardIpv6();

  std::string path_;
  Netlink links_;
  kubelet::PodAddresses addresses_;
};

}  // namespace kp::containers
