// What a node lets pass to its pods and from them. Pure; the kernel and the simulator follow the same lists.
//
// What they say is about new connections: answers always pass. So does all between a pod and its own node, and what a
// pod sends to itself.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reference/addons/firewall/policy.h"

namespace kp::firewall {

struct Traffic {
  Ip from;
  Ip to;  // the pod or program, not the Service that led there
  Protocol protocol = Protocol::kTcp;
  uint16_t port = 0;
};

// One way to be let through.
struct Permit {
  std::string policy;  // that says so
  std::optional<Cidr> block{};
  std::vector<Cidr> except{};
  std::string group{};               // in NodeRules::groups; "": anybody
  std::optional<PortChoice> port{};  // none: any, of any protocol
  std::string domain{};              // instead of a group: the addresses that DNS has given for this pattern
  auto operator<=>(const Permit&) const = default;
};

struct NodeRules {
  using Addresses = std::shared_ptr<const std::set<Ip>>;
  using PodPorts = std::set<std::pair<Ip, uint16_t>>;  // by the pods' addresses

  // Of the same policies, for all the pods that they select.
  struct List {
    std::vector<std::string> policies;
    std::vector<Permit> permits;
    bool operator==(const List&) const = default;
  };
  std::map<std::string, List> lists;

  // The node's isolated pods by each of their addresses, with its list.
  std::map<Ip, std::string> ingress;
  std::map<Ip, std::string> egress;

  std::map<std::string, Addresses> groups;
  std::set<std::string> domains;
  std::map<std::pair<Protocol, std::string>, PodPorts> named_ports;

  bool empty() const { return ingress.empty() && egress.empty(); }
};

struct Decision {
  bool allowed = true;
  // Of the policies that decided: the one that allows it, or all that isolate the pod. Empty: the pod is not isolated.
  std::vector<std::string> policies{};
  // If it is not allowed: the domains for whose addresses it would be. Only the node's kernel knows these.
  std::vector<std::string> domains{};
};
Decision DecideIngress(const NodeRules& rules, const Traffic& traffic);
Decision DecideEgress(const NodeRules& rules, const Traffic& traffic);

}  // namespace kp::firewall
