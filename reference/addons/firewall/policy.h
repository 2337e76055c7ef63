// A NetworkPolicy as rules need it: read once, with its defaults.
//
// Source: kubernetes staging/src/k8s.io/api/networking/v1/types.go.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reference/api/selectors/selector.h"
#include "reference/api/value.h"
#include "reference/proxy/rules.h"

namespace kp::firewall {

using api::Cidr;
using api::Ip;
using proxy::Protocol;

struct PortChoice {
  Protocol protocol = Protocol::kTcp;
  uint16_t first = 0;
  uint16_t last = 0xffff;
  std::string name{};  // of a port in the pod's containers; else it is by number
  auto operator<=>(const PortChoice&) const = default;
};

// A range of addresses, a domain, or pods.
struct PeerChoice {
  std::string domain{};  // a pattern of api::EgressDomain
  std::optional<Cidr> block{};
  std::vector<Cidr> except{};
  std::string ns{};  // "": of the namespaces that `namespaces` selects
  api::Selector namespaces{};
  api::Selector pods{};
};

// What matches one of the peers and one of the ports; an empty list is any.
struct Allowance {
  std::vector<PeerChoice> peers;
  std::vector<PortChoice> ports;
};

struct Policy {
  std::string name;  // "default/web"
  std::string ns;
  api::Selector pods;
  // Without one the policy says nothing about that direction.
  std::optional<std::vector<Allowance>> ingress;
  std::optional<std::vector<Allowance>> egress;
};

Policy ReadPolicy(const api::Value& object);

}  // namespace kp::firewall
