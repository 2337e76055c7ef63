#include "reference/addons/firewall/policy.h"

#include "reference/api/policy/egress_domains.h"
#include "reference/client/object_key.h"

namespace kp::firewall {

using api::Selector;
using api::Value;

namespace {

Selector SelectorOf(const Value& labels) {
  const Result<Selector> selector = Selector::FromLabelSelector(labels);
  return selector.ok() ? *selector : Selector::Nothing();
}

PeerChoice ReadPeer(const Value& peer, const std::string& ns) {
  PeerChoice choice;
  if (const Value& block = peer["ipBlock"]; !block.is_null()) {
    choice.block = Cidr::Parse(block["cidr"].AsString());
    if (!choice.block) choice.pods = Selector::Nothing();
    for (const Value& each : block["except"].items()) {
      if (const auto range = Cidr::Parse(each.AsString())) choice.except.push_back(*range);
    }
    return choice;
  }
  if (peer["namespaceSelector"].is_null()) {
    choice.ns = ns;
  } else {
    choice.namespaces = SelectorOf(peer["namespaceSelector"]);
  }
  if (!peer["podSelector"].is_null()) choice.pods = SelectorOf(peer["podSelector"]);
  return choice;
}

PortChoice ReadPort(const Value& port) {
  PortChoice choice{.protocol = proxy::ProtocolOf(port)};
  const Value& which = port["port"];
  if (which.is_null()) return choice;
  if (which.is_string()) {
    choice.name = which.str();
    return choice;
  }
  choice.first = static_cast<uint16_t>(which.AsInt());
  choice.last = static_cast<uint16_t>(port["endPort"].AsInt(which.AsInt()));
  return choice;
}

std::vector<Allowance> ReadRules(const Value& rules, std::string_view peers, const std::string& ns) {
  std::vector<Allowance> list;
  for (const Value& rule : rules.items()) {
    Allowance& allowance = list.emplace_back();
    for (const Value& peer : rule[peers].items()) allowance.peers.push_back(ReadPeer(peer, ns));
    for (const Value& port : rule["ports"].items()) allowance.ports.push_back(ReadPort(port));
  }
  return list;
}

std::vector<Allowance> ReadEgress(const Value& object, const std::string& ns) {
  std::vector<Allowance> list = ReadRules(object["spec"]["egress"], "to", ns);
  for (const api::EgressDomain& domain : api::EgressDomainsOf(object).allowed) {
    Allowance& allowance = list.emplace_back();
    allowance.peers.push_back({.domain = domain.pattern});
    const Protocol protocol = domain.protocol == "UDP" ? Protocol::kUdp : Protocol::kTcp;
    if (domain.port != 0) allowance.ports.push_back({protocol, domain.port, domain.port});
  }
  return list;
}

}  // namespace

Policy ReadPolicy(const Value& object) {
  const Value& spec = object["spec"];
  const Value& pods = spec["podSelector"];  // upstream's type does not tell an empty one from none
  Policy policy{.name = client::KeyOf(object),
                .ns = object["metadata"]["namespace"].str(),
                .pods = pods.is_null() ? Selector() : SelectorOf(pods),
                .ingress = {},
                .egress = {}};
  for (const Value& type : spec["policyTypes"].items()) {
    if (type.AsString() == "Ingress") policy.ingress = ReadRules(spec["ingress"], "from", policy.ns);
    if (type.AsString() == "Egress") policy.egress = ReadEgress(object, policy.ns);
  }
  return policy;
}

}  // namespace kp::firewall
