#include "reference/addons/balancer/plan.h"

#include <algorithm>

#include "reference/api/views/endpoints.h"
#include "reference/api/views/node.h"
#include "reference/base/strings.h"

namespace kp::balancer {
namespace {

constexpr int64_t kMaxWeight = 1000;

int64_t WeightOf(const api::EndpointView& endpoint, const client::Informer::Objects& weighted_pods) {
  const api::Value& target = endpoint.value()["targetRef"];
  const auto pod = weighted_pods.find(target["namespace"].str() + "/" + target["name"].str());
  if (pod == weighted_pods.end()) return 1;
  return std::clamp<int64_t>(ParseInt(api::MetadataView(pod->second).Label(api::kWeightLabel)).value_or(1), 0,
                             kMaxWeight);
}

// The ready ones; without any, those that still serve while they terminate.
Weights EndpointsOf(const api::ServicePortView& wanted, const std::vector<api::Value>& slices,
                    const client::Informer::Objects& weighted_pods) {
  Weights ready;
  Weights terminating;
  for (const api::Value& object : slices) {
    const api::EndpointSliceView slice(object);
    for (const api::EndpointPortView port : slice.Ports()) {
      if (slice.AddressType() != "IPv4" || port.Name() != wanted.Name()) continue;
      for (const api::EndpointView endpoint : slice.Endpoints()) {
        if (!endpoint.Ready() && !(endpoint.Serving() && endpoint.Terminating())) continue;
        const std::string address = endpoint.Addresses()[0].str() + ":" + std::to_string(port.Port());
        (endpoint.Ready() ? ready : terminating)[address] = WeightOf(endpoint, weighted_pods);
      }
    }
  }
  return ready.empty() ? terminating : ready;
}

// The annotation is the older form. Providers read it, but the proxies of nodes do not.
std::vector<std::string_view> SourceRangesOf(const api::ServiceView& service) {
  std::vector<std::string_view> ranges;
  for (const api::Value& text : service.LoadBalancerSourceRanges()) ranges.push_back(text.AsString());
  const std::string_view annotation =
      Trim(service.Annotation("service.beta.kubernetes.io/load-balancer-source-ranges"));
  return ranges.empty() && !annotation.empty() ? Split(annotation, ',') : ranges;
}

PortPlan SettingsOf(const api::ServiceView& service) {
  PortPlan port;
  // The cloud's controller reports an algorithm that is wrong, and keeps the address.
  const auto algorithm = api::BalancingAlgorithmOf(service);
  if (algorithm.ok()) port.algorithm = algorithm->value_or(Algorithm::kRoundRobin);
  if (service.KeepsClients()) port.algorithm = Algorithm::kSource;
  const std::vector<std::string_view> ranges = SourceRangesOf(service);
  port.allows_all = ranges.empty();
  for (const std::string_view text : ranges) {
    if (const auto range = ParseIpv4Range(Trim(text))) port.sources.push_back(*range);
  }
  return port;
}

}  // namespace

std::optional<Plan> PlanOf(const api::Value& object, const std::vector<api::Value>& slices,
                           const client::Informer::Objects& weighted_pods, const Ipv4Range& pool) {
  const api::ServiceView service(object);
  const bool is_ours = service.Type() == "LoadBalancer" && service.Spec()["loadBalancerClass"].is_null();
  if (!is_ours || service.LoadBalancerIngress().empty()) return std::nullopt;
  const api::Value& ingress = service.LoadBalancerIngress()[0];
  const std::optional<uint32_t> address = ParseIpv4(ingress["ip"].AsString());
  if (!address || !pool.Contains(*address)) return std::nullopt;
  Plan plan;
  plan.address = *address;
  plan.is_proxied = ingress["ipMode"].AsString() == "Proxy";
  if (!plan.is_proxied) {
    plan.health_port = static_cast<int>(service.HealthCheckNodePort());
    return plan;
  }
  for (const api::ServicePortView port : service.Ports()) {
    if (port.Protocol() != "TCP") continue;
    PortPlan& planned = plan.ports[static_cast<int>(port.Port())] = SettingsOf(service);
    planned.endpoints = EndpointsOf(port, slices, weighted_pods);
  }
  return plan;
}

std::vector<uint32_t> EligibleNodes(const client::Informer::Objects& nodes) {
  std::vector<uint32_t> addresses;
  for (const auto& [name, object] : nodes) {
    const api::NodeView node(object);
    if (!node.IsReady() || node.IsBeingDeleted() || node.Labels().Has(api::kExcludedNodeLabel)) continue;
    for (const api::Value& each : node.Addresses()) {
      const std::optional<uint32_t> address = ParseIpv4(each["address"].AsString());
      if (!address || each["type"].AsString() != "InternalIP") continue;
      addresses.push_back(*address);
      break;
    }
  }
  return addresses;
}

}  // namespace kp::balancer
