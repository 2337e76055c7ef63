#include "bindings/cli/explain_network.h"

#include <algorithm>
#include <cstdio>
#include <optional>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "reference/api/views/addresses.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"
#include "reference/firewall/judgement.h"
#include "reference/proxy/rules.h"

namespace kp::cli {

using api::Ip;
using api::Value;
using firewall::Traffic;

namespace {

struct Objects {
  std::vector<Value> pods;
  std::vector<Value> nodes;
  std::vector<Value> namespaces;
  std::vector<Value> policies;
  std::vector<Value> services;
  std::vector<Value> slices;
};

struct Target {
  std::string name;
  proxy::Protocol protocol = proxy::Protocol::kTcp;
  uint16_t port = 0;
};

std::optional<Target> ParseTarget(std::string text) {
  Target target;
  for (const proxy::Protocol protocol : {proxy::Protocol::kTcp, proxy::Protocol::kUdp, proxy::Protocol::kSctp}) {
    const std::string ending = "/" + std::string(proxy::NameOf(protocol));
    if (!text.ends_with(ending)) continue;
    target.protocol = protocol;
    text.resize(text.size() - ending.size());
  }
  const size_t colon = text.rfind(':');
  if (colon == std::string::npos) return std::nullopt;
  const auto port = ParseInt(text.substr(colon + 1));
  if (!port || *port < 1 || *port > 0xffff || colon == 0) return std::nullopt;
  target.name = text.substr(0, colon);
  target.port = static_cast<uint16_t>(*port);
  return target;
}

const Value* FindByKey(const std::vector<Value>& objects, std::string key, const std::string& ns) {
  if (key.find('/') == std::string::npos) key = ns + "/" + key;
  const auto found = std::ranges::find_if(objects, [&key](const Value& each) { return client::KeyOf(each) == key; });
  return found == objects.end() ? nullptr : &*found;
}

std::string NameAt(const Objects& objects, const Ip& address) {
  for (const Value& object : objects.pods) {
    const api::PodView pod(object);
    if (!pod.HostNetwork() && api::OfFamily(api::PodIpsOf(object), address.family()) == address)
      return "pod " + client::KeyOf(object);
  }
  return address.ToString();
}

std::string Words(const firewall::Decision& decision) {
  const std::string policies = Join(decision.policies, ", ");
  if (decision.policies.empty()) return "allowed, no policy isolates it";
  if (!decision.domains.empty()) {
    return "denied: isolated by " + policies + ", unless DNS has given this address for " +
           Join(decision.domains, " or ");
  }
  return decision.allowed ? "allowed by " + policies
                          : "denied: isolated by " + policies + ", and no policy allows this";
}

bool Show(const Objects& objects, const Traffic& traffic) {
  const firewall::Judgement judgement =
      firewall::Judge({objects.policies, objects.namespaces, objects.pods, objects.nodes}, traffic);
  const std::string port = std::string(proxy::NameOf(traffic.protocol)) + " port " + std::to_string(traffic.port);
  std::printf("%s to %s, %s: %s\n", NameAt(objects, traffic.from).c_str(), NameAt(objects, traffic.to).c_str(),
              port.c_str(), judgement.allowed() ? "allowed" : "denied");
  std::printf("  egress:  %s\n", Words(judgement.egress).c_str());
  std::printf("  ingress: %s\n", Words(judgement.ingress).c_str());
  return judgement.allowed();
}

// The endpoints behind the port of a Service, to which clients on this node are led.
std::vector<proxy::Endpoint> EndpointsOf(const Objects& objects, const Value& service, const Target& target,
                                         std::string_view node) {
  const proxy::Rules rules = proxy::BuildRules({service}, objects.slices, {.name = std::string(node), .addresses = {}});
  const auto address = Ip::Parse(service["spec"]["clusterIP"].AsString());
  const auto led = rules.targets.find({address.value_or(Ip()), target.protocol, target.port});
  return led == rules.targets.end() ? std::vector<proxy::Endpoint>() : led->second.endpoints;
}

}  // namespace

int ExplainNetwork(ClusterReader& cluster, const std::string& from, std::string to) {
  std::optional<Target> target = ParseTarget(std::move(to));
  if (!target) return Complain("explain", "expected POD:PORT, svc/NAME:PORT or ADDRESS:PORT", kUsage);
  Objects objects;
  for (const auto& [resource, list] : {std::pair(&client::kPods, &Objects::pods),
                                       {&client::kNodes, &Objects::nodes},
                                       {&client::kNamespaces, &Objects::namespaces},
                                       {&client::kNetworkPolicies, &Objects::policies},
                                       {&client::kServices, &Objects::services},
                                       {&client::kEndpointSlices, &Objects::slices}}) {
    const ClusterReader::Answer answer = cluster.List(*resource);
    if (!answer.ok()) return Complain("explain", answer.error().message(), kEnvironment);
    objects.*list = ItemsOf(*answer);
  }
  const Value* pod = FindByKey(objects.pods, from, cluster.ns());
  if (pod == nullptr) return Complain("explain", "no pod " + Quote(from), kEnvironment);
  const std::vector<Ip> client = api::PodIpsOf(*pod);
  if (client.empty()) return Complain("explain", "pod " + Quote(from) + " has no address yet", kEnvironment);

  std::vector<proxy::Endpoint> ends;
  std::string_view name = target->name;
  if (const auto address = api::ParseHostIp(name)) {
    ends = {{*address, target->port}};
  } else if (ConsumePrefix(name, "svc/") || ConsumePrefix(name, "service/")) {
    const Value* service = FindByKey(objects.services, std::string(name), cluster.ns());
    if (service == nullptr) return Complain("explain", "no service " + Quote(name), kEnvironment);
    ends = EndpointsOf(objects, *service, *target, api::PodView(*pod).NodeName());
    if (ends.empty()) return Complain("explain", "nothing serves port " + std::to_string(target->port), kEnvironment);
  } else {
    const Value* end = FindByKey(objects.pods, std::string(name), cluster.ns());
    if (end == nullptr) return Complain("explain", "no pod " + Quote(name), kEnvironment);
    const auto served = Ip::Parse(api::PodView(*end).PodIp());
    if (!served) return Complain("explain", "pod " + Quote(name) + " has no address yet", kEnvironment);
    ends = {{*served, target->port}};
  }
  bool allowed = true;
  for (const proxy::Endpoint& end : ends) {
    const std::optional<Ip> source = api::OfFamily(client, end.address.family());
    if (!source) {
      const std::string family(api::NameOf(end.address.family()));
      return Complain("explain", "pod " + Quote(from) + " has no " + family + " address", kEnvironment);
    }
    allowed &= Show(objects, {*source, end.address, target->protocol, end.port});
  }
  return allowed ? kPass : kFailures;
}

}  // namespace kp::cli
