// What a node does with traffic for Services: a table from the addresses that clients use to the endpoints behind them.
// Pure; each way to make a kernel follow it (nftables, iptables, IPVS, forwarding by ourselves) reads the same table.
//
// The table holds both address families. A frontend only leads to endpoints of its own.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/api/value.h"

namespace kp::proxy {

using api::Cidr;
using api::Ip;
using api::IpFamily;

// By their numbers in IP headers.
enum class Protocol : unsigned char { kTcp = 6, kUdp = 17, kSctp = 132 };
std::string_view NameOf(Protocol protocol);  // "tcp"
// Of a port in a Service, a slice or a container.
Protocol ProtocolOf(const api::Value& port);

// What clients connect to.
struct Frontend {
  Ip address;
  Protocol protocol = Protocol::kTcp;
  uint16_t port = 0;
  auto operator<=>(const Frontend&) const = default;
};
std::string Text(const Frontend& frontend);  // "tcp 10.96.0.10:80"

struct Endpoint {
  Ip address;
  uint16_t port = 0;
  auto operator<=>(const Endpoint&) const = default;
};
std::string Text(const Endpoint& endpoint);  // "10.244.1.2:8080"

// Pods and programs of the node itself.
struct LocalClients {
  Cidr range;
  bool masquerade = false;
  bool operator==(const LocalClients&) const = default;
};

struct Target {
  std::vector<Endpoint> endpoints;  // sorted; each gets the same share of new connections
  // What happens without endpoints: clients try again (kDrop), as other nodes may have some, or they are refused.
  enum class Nobody : unsigned char { kReject, kDrop };
  Nobody nobody = Nobody::kReject;
  // The node puts its own address in the place of the client's, so that answers come back by it.
  bool masquerade = false;
  int affinity_seconds = 0;     // how long an idle client stays with its endpoint; 0: not at all
  std::vector<Cidr> allowed{};  // clients that may use it; empty: all. Others are dropped.
  // Where externalTrafficPolicy Local keeps traffic from outside on this node: it is not for these clients, whose
  // ranges do not overlap. They reach all endpoints.
  std::vector<LocalClients> local_clients{};
  std::vector<Endpoint> cluster_endpoints{};
  bool HasEndpoints() const { return !endpoints.empty() || !cluster_endpoints.empty(); }
  bool operator==(const Target&) const = default;
};

// What the target is for one of its local clients.
Target ForLocal(const Target& target, const LocalClients& clients);

struct Rules {
  std::map<Frontend, Target> targets;
  // Nothing else answers there: what is for another port is refused.
  std::set<Ip> cluster_addresses;
  // Addresses of endpoints on this node. One that reaches itself through a Service must see another's address, or it
  // would answer itself directly.
  std::set<Ip> local_endpoints;
  bool operator==(const Rules&) const = default;
};

Rules OfFamily(Rules rules, IpFamily family);

struct Node {
  std::string name;
  std::vector<Ip> addresses;  // where its node ports are
  // Its pods may answer each other directly, and must not: the client knows the Service's address alone.
  bool masquerade_all = false;
  std::string zone = {};  // its label topology.kubernetes.io/zone
  std::vector<Cidr> pods = {};
  bool operator==(const Node&) const = default;
};

// `node` with what its object in the API says of it: the zone, and the ranges of its pods.
Node Described(Node node, const api::Value& object);

// One line for each frontend: "tcp 10.96.0.10:80 -> 10.244.1.2:8080 10.244.2.7:8080, masquerade".
std::string Text(const Rules& rules);

// `slices` are those of this Service. Nothing for one that is not proxied: headless, ExternalName, or given to another
// proxy by the label service.kubernetes.io/service-proxy-name.
Rules RulesOf(const api::Value& service, const std::vector<api::Value>& slices, const Node& node);

// Of all Services, by key; slices find their Service by label. Of two that claim the same frontend the first has it.
Rules BuildRules(const std::vector<api::Value>& services, const std::vector<api::Value>& slices, const Node& node);

}  // namespace kp::proxy
