#include "bindings/cli/tool/explain_network.h"

#include <algorithm>
#include <cstdio>
#include <optional>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/addons/firewall/judgement.h"
#include "reference/api/views/addresses.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/service.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"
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

// Null if no pod has the address.
Value PodAt(const Objects& objects, const Ip& address) {
  for (const Value& pod : objects.pods) {
    if (!api::PodView(pod).HostNetwork() && api::OfFamily(api::PodIpsOf(pod), address.family()) == address) return pod;
  }
  return {};
}

std::string NameAt(const Objects& objects, const Ip& address) {
  const Value pod = PodAt(objects, address);
  return pod.is_null() ? address.ToString() : "pod " + client::KeyOf(pod);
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

firewall::Judgement Judge(const Objects& objects, const Traffic& traffic) {
  return firewall::Judge({objects.policies, objects.namespaces, objects.pods, objects.nodes}, traffic);
}

bool Show(const Objects& objects, const Traffic& traffic, const firewall::Judgement& judgement) {
  const std::string port = std::string(proxy::NameOf(traffic.protocol)) + " port " + std::to_string(traffic.port);
  std::printf("%s to %s, %s: %s\n", NameAt(objects, traffic.from).c_str(), NameAt(objects, traffic.to).c_str(),
              port.c_str(), judgement.allowed() ? "allowed" : "denied");
  std::printf("  egress:  %s\n", Words(judgement.egress).c_str());
  std::printf("  ingress: %s\n", Words(judgement.ingress).c_str());
  return judgement.allowed();
}

// The node whose rules a connection meets: the one that has the address, or else the client's.
proxy::Node NodeOfRules(const Objects& objects, const Ip& address, std::string_view clients_node) {
  proxy::Node found{.name = std::string(clients_node), .addresses = {}};
  for (const Value& object : objects.nodes) {
    const api::NodeView view(object);
    proxy::Node node = proxy::Described({.name = std::string(view.Name()), .addresses = {}}, object);
    for (const Value& each : view.Addresses()) {
      if (const auto ip = Ip::Parse(each["address"].AsString())) node.addresses.push_back(*ip);
    }
    if (std::ranges::count(node.addresses, address) > 0) return node;
    if (node.name == clients_node) found = node;
  }
  return found;
}

struct ServiceRule {
  std::string service;
  proxy::Node node;
  proxy::Target target;  // for this client
};

std::optional<ServiceRule> FindRule(const Objects& objects, const proxy::Frontend& to, const Ip& client,
                                    std::string_view clients_node) {
  const proxy::Node node = NodeOfRules(objects, to.address, clients_node);
  for (const Value& service : objects.services) {
    const proxy::Rules rules = proxy::BuildRules({service}, objects.slices, node);
    const auto found = rules.targets.find(to);
    if (found == rules.targets.end()) continue;
    ServiceRule rule{client::KeyOf(service), node, found->second};
    for (const proxy::LocalClients& clients : found->second.local_clients) {
      if (clients.range.Contains(client)) rule.target = proxy::ForLocal(found->second, clients);
    }
    return rule;
  }
  return std::nullopt;
}

// Policies see the endpoint after the rule's node has chosen it, and that node as the client once a masqueraded
// connection has left it.
bool ShowThroughService(const Objects& objects, const Traffic& sent, const ServiceRule& rule,
                        std::string_view clients_node) {
  bool allowed = true;
  for (const proxy::Endpoint& end : rule.target.endpoints) {
    const Traffic led{sent.from, end.address, sent.protocol, end.port};
    Traffic seen = led;
    if (rule.target.masquerade && api::PodView(PodAt(objects, end.address)).NodeName() != rule.node.name) {
      seen.from = api::OfFamily(rule.node.addresses, end.address.family()).value_or(sent.from);
    }
    allowed &= Show(objects, led,
                    {Judge(objects, rule.node.name == clients_node ? led : sent).egress, Judge(objects, seen).ingress});
  }
  proxy::Rules one;
  one.targets[{sent.to, sent.protocol, sent.port}] = rule.target;
  std::printf("service %s on %s: %s", rule.service.c_str(), rule.node.name.c_str(), proxy::Text(one).c_str());
  const auto has_client = [&sent](const api::Cidr& range) { return range.Contains(sent.from); };
  if (rule.target.allowed.empty() || std::ranges::any_of(rule.target.allowed, has_client)) return allowed;
  std::printf("  denied: the pod is outside of loadBalancerSourceRanges\n");
  return false;
}

// Of a pod, of a Service, or as it is written.
Result<Ip> AddressOf(const Objects& objects, std::string_view name, const std::string& ns) {
  if (const auto address = api::ParseHostIp(name)) return *address;
  if (ConsumePrefix(name, "svc/") || ConsumePrefix(name, "service/")) {
    const Value* service = FindByKey(objects.services, std::string(name), ns);
    if (service == nullptr) return Status(Code::kNotFound, "no service " + Quote(name));
    const std::vector<Ip> addresses = api::ClusterIpsOf(*service);
    if (addresses.empty()) return Status(Code::kNotFound, "service " + Quote(name) + " has no address");
    return addresses.front();
  }
  const Value* pod = FindByKey(objects.pods, std::string(name), ns);
  if (pod == nullptr) return Status(Code::kNotFound, "no pod " + Quote(name));
  const std::vector<Ip> addresses = api::PodIpsOf(*pod);
  if (addresses.empty()) return Status(Code::kNotFound, "pod " + Quote(name) + " has no address yet");
  return addresses.front();
}

bool IsProxyOfService(const Objects& objects, const Ip& address) {
  for (const Value& service : objects.services) {
    for (const Value& ingress : api::ServiceView(service).LoadBalancerIngress()) {
      if (ingress["ipMode"].AsString() == "Proxy" && Ip::Parse(ingress["ip"].AsString()) == address) return true;
    }
  }
  return false;
}

bool IsClusterIp(const Objects& objects, const Ip& address) {
  return std::ranges::any_of(objects.services, [&address](const Value& service) {
    return std::ranges::count(api::ClusterIpsOf(service), address) > 0;
  });
}

}  // namespace

int ExplainNetwork(ClusterReader& cluster, const std::string& from, std::string to) {
  std::optional<Target> target = ParseTarget(std::move(to));
  if (!target) return Complain("tool explain", "expected POD:PORT, svc/NAME:PORT or ADDRESS:PORT", kUsage);
  Objects objects;
  for (const auto& [resource, list] : {std::pair(&client::kPods, &Objects::pods),
                                       {&client::kNodes, &Objects::nodes},
                                       {&client::kNamespaces, &Objects::namespaces},
                                       {&client::kNetworkPolicies, &Objects::policies},
                                       {&client::kServices, &Objects::services},
                                       {&client::kEndpointSlices, &Objects::slices}}) {
    const ClusterReader::Answer answer = cluster.List(*resource);
    if (!answer.ok()) return Complain("tool explain", answer.error().message(), kEnvironment);
    objects.*list = ItemsOf(*answer);
  }
  const Value* pod = FindByKey(objects.pods, from, cluster.ns());
  if (pod == nullptr) return Complain("tool explain", "no pod " + Quote(from), kEnvironment);
  const std::vector<Ip> client = api::PodIpsOf(*pod);
  if (client.empty()) return Complain("tool explain", "pod " + Quote(from) + " has no address yet", kEnvironment);

  const Result<Ip> address = AddressOf(objects, target->name, cluster.ns());
  if (!address.ok()) return Complain("tool explain", address.status().message(), kEnvironment);
  const std::optional<Ip> source = api::OfFamily(client, address->family());
  if (!source) {
    const std::string family(api::NameOf(address->family()));
    return Complain("tool explain", "pod " + Quote(from) + " has no " + family + " address", kEnvironment);
  }
  if (IsProxyOfService(objects, *address)) {
    return Complain(
        "tool explain",
        address->ToString() +
            " is a load balancer that connects to the pods itself, from an address that the cluster does not know",
        kEnvironment);
  }
  const Traffic sent{*source, *address, target->protocol, target->port};
  const std::string_view node = api::PodView(*pod).NodeName();
  const std::optional<ServiceRule> rule = FindRule(objects, {sent.to, sent.protocol, sent.port}, sent.from, node);
  if (rule ? rule->target.endpoints.empty() : IsClusterIp(objects, sent.to)) {
    return Complain("tool explain", "nothing serves port " + std::to_string(sent.port), kEnvironment);
  }
  const bool allowed =
      rule ? ShowThroughService(objects, sent, *rule, node) : Show(objects, sent, Judge(objects, sent));
  return allowed ? kPass : kFailures;
}

}  // namespace kp::cli
