#include "reference/proxy/rules.h"

#include <algorithm>

#include "reference/api/views/addresses.h"
#include "reference/api/views/endpoints.h"
#include "reference/api/views/node.h"
#include "reference/api/views/service.h"
#include "reference/base/strings.h"
#include "reference/proxy/topology.h"

namespace kp::proxy {

using api::Value;

namespace {

constexpr std::string_view kOtherProxy = "service.kubernetes.io/service-proxy-name";
constexpr std::string_view kHeadlessLabel = "service.kubernetes.io/headless";

// Of one port of a Service, as this node sees them.
struct Candidates {
  std::vector<Endpoint> ready;   // and near, where there are such
  std::vector<Endpoint> ending;  // terminating, but still serving
  std::vector<Endpoint> local_ready;
  std::vector<Endpoint> local_ending;

  // Those that end are used while there is no other. Source: KEP-1669, proxy terminating endpoints.
  const std::vector<Endpoint>& Of(bool local) const {
    const std::vector<Endpoint>& first = local ? local_ready : ready;
    return first.empty() ? (local ? local_ending : ending) : first;
  }
};

void Tidy(std::vector<Endpoint>& endpoints) {
  std::sort(endpoints.begin(), endpoints.end());
  endpoints.erase(std::unique(endpoints.begin(), endpoints.end()), endpoints.end());
}

// A slice holds the number that the Service's target port has in its pods, under the name of the Service's port.
Candidates FindEndpoints(const Value& service_port, const std::vector<Value>& slices, const Node& node,
                         IpFamily family) {
  Candidates found;
  std::vector<HintedEndpoint> ready_anywhere;
  for (const Value& object : slices) {
    const api::EndpointSliceView slice(object);
    if (slice.AddressType() != api::NameOf(family)) continue;
    if (slice.Labels().Has(kHeadlessLabel)) continue;
    for (const api::EndpointPortView port : slice.Ports()) {
      if (port.Name() != api::ServicePortView(service_port).Name()) continue;
      if (ProtocolOf(port.value()) != ProtocolOf(service_port)) continue;
      for (const api::EndpointView each : slice.Endpoints()) {
        const auto address = Ip::Parse(each.Addresses().empty() ? "" : each.Addresses()[0].AsString());
        if (!address || address->family() != family) continue;
        const bool ready = each.Ready();
        const bool ending = each.Serving() && each.Terminating();
        const Endpoint endpoint{*address, static_cast<uint16_t>(port.Port())};
        const bool local = each.NodeName() == node.name;
        if (ready) ready_anywhere.push_back({endpoint, each.Hints()});
        if (ready && local) found.local_ready.push_back(endpoint);
        if (!ready && ending) found.ending.push_back(endpoint);
        if (!ready && ending && local) found.local_ending.push_back(endpoint);
      }
    }
  }
  found.ready = NearEndpoints(ready_anywhere, node);
  for (auto* list : {&found.ready, &found.ending, &found.local_ready, &found.local_ending}) Tidy(*list);
  return found;
}

std::vector<Ip> ExternalAddresses(const api::ServiceView& service) {
  std::vector<Ip> addresses;
  for (const Value& each : service.ExternalIps()) {
    if (auto address = Ip::Parse(each.AsString())) addresses.push_back(*address);
  }
  return addresses;
}

std::vector<Ip> LoadBalancerAddresses(const api::ServiceView& service) {
  std::vector<Ip> addresses;
  for (const Value& each : service.LoadBalancerIngress()) {
    // A balancer that is a proxy itself wants its clients to pass through it.
    if (each["ipMode"].AsString("VIP") != "VIP") continue;
    if (auto address = Ip::Parse(each["ip"].AsString())) addresses.push_back(*address);
  }
  return addresses;
}

// Of addresses or of ranges.
template <typename T>
std::vector<T> Only(IpFamily family, std::vector<T> list) {
  std::erase_if(list, [family](const T& each) { return each.family() != family; });
  return list;
}

Target TargetOf(const Candidates& candidates, bool local, int affinity_seconds) {
  Target target;
  target.endpoints = candidates.Of(local);
  target.affinity_seconds = affinity_seconds;
  const bool others_have = local && !candidates.Of(false).empty();
  if (others_have) target.nobody = Target::Nobody::kDrop;
  return target;
}

// Without those that lie in another one: ranges are apart then.
std::vector<Cidr> RangesIn(api::View<Value> list) {
  std::vector<Cidr> ranges;
  for (const Value& text : list) {
    if (auto range = Cidr::Parse(Trim(text.AsString()))) ranges.push_back(*range);
  }
  std::sort(ranges.begin(), ranges.end());
  std::vector<Cidr> apart;
  for (const Cidr& range : ranges) {
    if (apart.empty() || !apart.back().Contains(range.first)) apart.push_back(range);
  }
  return apart;
}

// Traffic from the node itself may have the frontend's address as its source, where the node holds that.
// Source: kubernetes pkg/proxy/iptables/proxier.go (syncProxyRules, "masquerade LOCAL traffic").
std::vector<LocalClients> LocalClientsOf(const Node& node, const Ip& frontend) {
  std::vector<LocalClients> clients;
  const auto is_listed = [&](const Ip& address) {
    return std::ranges::any_of(clients, [&](const LocalClients& known) { return known.range.Contains(address); });
  };
  for (const Cidr& range : Only(frontend.family(), node.pods)) clients.push_back({range, node.masquerade_all});
  std::vector<Ip> own = Only(frontend.family(), node.addresses);
  own.push_back(frontend);
  for (const Ip& address : own) {
    if (!is_listed(address)) clients.push_back({{address, address.bits()}, true});
  }
  return clients;
}

int AffinityOf(const api::ServiceView& service) {
  if (!service.KeepsClients()) return 0;
  return static_cast<int>(service.AffinitySeconds());
}

// Those of the family of `cluster_address`. As upstream, source ranges of the other family restrict nobody.
// Source: kubernetes pkg/proxy/serviceport.go, newBaseServiceInfo.
void AddRules(const api::ServiceView& service, const Ip& cluster_address, const std::vector<Value>& slices,
              const Node& node, Rules& rules) {
  const IpFamily family = cluster_address.family();
  rules.cluster_addresses.insert(cluster_address);
  const int affinity = AffinityOf(service);
  const bool local_inside = service.InternalTrafficPolicy() == "Local";
  const bool local_outside = service.ExternalTrafficPolicy() == "Local";
  const std::vector<Cidr> allowed = Only(family, RangesIn(service.LoadBalancerSourceRanges()));
  const std::vector<Ip> balancers = Only(family, LoadBalancerAddresses(service));
  const std::vector<Ip> others = Only(family, ExternalAddresses(service));
  for (const api::ServicePortView port : service.Ports()) {
    const Candidates candidates = FindEndpoints(port.value(), slices, node, family);
    const Protocol protocol = ProtocolOf(port.value());
    const auto number = static_cast<uint16_t>(port.Port());
    const auto node_port = static_cast<uint16_t>(port.NodePort());
    Target inside = TargetOf(candidates, local_inside, affinity);
    inside.masquerade = node.masquerade_all;
    rules.targets.try_emplace({cluster_address, protocol, number}, inside);
    for (const Endpoint& endpoint : candidates.Of(true)) rules.local_endpoints.insert(endpoint.address);
    // Another node's endpoint would answer the client by itself, from an address that it does not know.
    Target outside = TargetOf(candidates, local_outside, affinity);
    outside.masquerade = !local_outside;
    if (local_outside) outside.cluster_endpoints = candidates.Of(false);
    const auto open = [&](const Ip& address, uint16_t at) {
      if (!outside.cluster_endpoints.empty()) outside.local_clients = LocalClientsOf(node, address);
      rules.targets.try_emplace({address, protocol, at}, outside);
    };
    for (const Ip& address : others) open(address, number);
    for (const Ip& address : Only(family, node.addresses)) {
      if (node_port != 0) open(address, node_port);
    }
    outside.allowed = allowed;
    for (const Ip& address : balancers) open(address, number);
  }
}

}  // namespace

Rules OfFamily(Rules rules, IpFamily family) {
  const auto is_other = [family](const Ip& address) { return address.family() != family; };
  std::erase_if(rules.targets, [&](const auto& entry) { return is_other(entry.first.address); });
  std::erase_if(rules.cluster_addresses, is_other);
  std::erase_if(rules.local_endpoints, is_other);
  return rules;
}

Target ForLocal(const Target& target, const LocalClients& clients) {
  Target local = target;
  local.endpoints = target.cluster_endpoints;
  local.masquerade = clients.masquerade;
  local.local_clients.clear();
  local.cluster_endpoints.clear();
  return local;
}

Node Described(Node node, const Value& object) {
  const api::NodeView view(object);
  node.zone = view.Zone();
  node.pods = RangesIn(view.PodCidrs());
  return node;
}

std::string_view NameOf(Protocol protocol) {
  return protocol == Protocol::kTcp ? "tcp" : protocol == Protocol::kUdp ? "udp" : "sctp";
}

Protocol ProtocolOf(const Value& port) {
  const std::string_view name = port["protocol"].AsString("TCP");
  return name == "UDP" ? Protocol::kUdp : name == "SCTP" ? Protocol::kSctp : Protocol::kTcp;
}

std::string Text(const Frontend& frontend) {
  return std::string(NameOf(frontend.protocol)) + " " + frontend.address.WithPort(frontend.port);
}

std::string Text(const Endpoint& endpoint) { return endpoint.address.WithPort(endpoint.port); }

std::string Text(const Rules& rules) {
  std::string text;
  for (const auto& [frontend, target] : rules.targets) {
    text += Text(frontend) + " ->";
    for (const Endpoint& endpoint : target.endpoints) text += " " + Text(endpoint);
    if (target.endpoints.empty()) text += target.nobody == Target::Nobody::kDrop ? " dropped" : " refused";
    if (target.masquerade) text += ", masquerade";
    if (target.affinity_seconds > 0) text += ", sticky for " + std::to_string(target.affinity_seconds) + "s";
    for (const Cidr& range : target.allowed) text += ", from " + range.ToString();
    for (const LocalClients& clients : target.local_clients) {
      text += "\n  from " + clients.range.ToString() + " ->";
      for (const Endpoint& endpoint : target.cluster_endpoints) text += " " + Text(endpoint);
      if (clients.masquerade) text += ", masquerade";
    }
    text += "\n";
  }
  return text;
}

Rules RulesOf(const Value& object, const std::vector<Value>& slices, const Node& node) {
  Rules rules;
  const api::ServiceView service(object);
  if (service.IsExternalName() || service.Labels().Has(kOtherProxy)) return rules;
  for (const Ip& address : api::ClusterIpsOf(object)) AddRules(service, address, slices, node, rules);
  return rules;
}

Rules BuildRules(const std::vector<Value>& services, const std::vector<Value>& slices, const Node& node) {
  std::map<std::string, std::vector<Value>> by_service;
  for (const Value& slice : slices) by_service[api::EndpointSliceView(slice).ServiceKey()].push_back(slice);
  std::map<std::string, Value> sorted;
  for (const Value& service : services) sorted[api::ServiceView(service).NamespacedName()] = service;
  Rules rules;
  for (const auto& [key, service] : sorted) {
    Rules own = RulesOf(service, by_service[key], node);
    rules.targets.merge(own.targets);
    rules.cluster_addresses.merge(own.cluster_addresses);
    rules.local_endpoints.merge(own.local_endpoints);
  }
  return rules;
}

}  // namespace kp::proxy
