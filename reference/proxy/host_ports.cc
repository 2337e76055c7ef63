#include "reference/proxy/host_ports.h"

#include "reference/api/views/addresses.h"
#include "reference/api/views/pod.h"

namespace kp::proxy {

using api::Value;

namespace {

// "0.0.0.0" and "::" stand for all addresses of their own family, and no address for those of both.
// Source: github.com/containernetworking/plugins, plugins/meta/portmap/portmap.go, fillDnatRules.
std::vector<Ip> FrontsOf(const api::ContainerPortView& port, const Node& node) {
  const std::optional<Ip> at = Ip::Parse(port.HostIp());
  if (at && !at->is_unspecified()) return {*at};
  std::vector<Ip> all = node.addresses;
  std::erase_if(all, [&at](const Ip& address) { return at && at->family() != address.family(); });
  return all;
}

}  // namespace

Rules HostPortsOf(const Value& object, const Node& node) {
  Rules rules;
  const api::PodView pod(object);
  const std::vector<Ip> addresses = api::PodIpsOf(object);
  if (pod.HostNetwork() || pod.HasEnded()) return rules;
  if (pod.NodeName() != node.name) return rules;
  for (const api::ContainerView container : pod.Containers()) {
    for (const api::ContainerPortView port : container.Ports()) {
      if (port.HostPort() == 0) continue;
      for (const Ip& front : FrontsOf(port, node)) {
        const std::optional<Ip> address = api::OfFamily(addresses, front.family());
        if (!address) continue;
        const Endpoint endpoint{*address, static_cast<uint16_t>(port.ContainerPort())};
        const Target target{.endpoints = {endpoint}, .masquerade = node.masquerade_all};
        rules.targets.try_emplace({front, ProtocolOf(port.value()), static_cast<uint16_t>(port.HostPort())}, target);
        rules.local_endpoints.insert(*address);
      }
    }
  }
  return rules;
}

}  // namespace kp::proxy
