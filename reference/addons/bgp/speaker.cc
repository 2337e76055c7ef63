#include "reference/addons/bgp/speaker.h"

#include <utility>

#include "reference/api/policy/load_balancing.h"
#include "reference/api/views/endpoints.h"
#include "reference/base/ipv4.h"
#include "reference/client/resources.h"

namespace kp::bgp {

std::set<uint32_t> AddressesToAnnounce(const api::Value& node, const client::Informer::Objects& services,
                                       const client::Informer::Objects& slices) {
  const api::MetadataView own(node);
  if (node.is_null() || own.Labels().Has(api::kExcludedNodeLabel)) return {};
  std::set<std::string> served;
  std::set<std::string> served_here;
  for (const auto& [key, object] : slices) {
    const api::EndpointSliceView slice(object);
    for (const api::EndpointView endpoint : slice.Endpoints()) {
      if (!endpoint.Ready() || slice.AddressType() != "IPv4") continue;
      served.insert(slice.ServiceKey());
      if (endpoint.NodeName() == own.Name()) served_here.insert(slice.ServiceKey());
    }
  }
  std::set<uint32_t> addresses;
  const auto add = [&addresses](const api::Value& text) {
    if (const auto address = ParseIpv4(text.AsString())) addresses.insert(*address);
  };
  for (const auto& [key, object] : services) {
    const api::ServiceView service(object);
    if (!(service.ExternalTrafficPolicy() == "Local" ? served_here : served).contains(key)) continue;
    for (const api::Value& address : service.ExternalIps()) add(address);
    // Nodes have no rules for the address of a load balancer that is a proxy.
    for (const api::Value& ingress : service.LoadBalancerIngress()) {
      if (ingress["ipMode"].AsString("VIP") == "VIP") add(ingress["ip"]);
    }
  }
  return addresses;
}

Result<std::unique_ptr<Speaker>> Speaker::Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                 const std::string& node, const std::vector<SessionOptions>& peers) {
  auto made = client::KubeClient::Create(env, client);
  if (!made.ok()) return made.status();
  std::unique_ptr<Speaker> speaker(new Speaker(env, std::move(*made), node));
  for (const SessionOptions& peer : peers) speaker->sessions_.push_back(std::make_unique<Session>(env, peer));
  return speaker;
}

Speaker::Speaker(runtime::Env& env, std::unique_ptr<client::KubeClient> client, const std::string& node)
    : client_(std::move(client)),
      name_(node),
      node_(env, *client_, client::kNodes, {.field_selector = "metadata.name=" + node}),
      services_(env, *client_, client::kServices),
      slices_(env, *client_, client::kEndpointSlices),
      sync_(env) {
  for (client::Informer* informer : {&node_, &services_, &slices_}) {
    informer->OnProgress([this] {
      if (!sync_.pending()) sync_.Start(50ms, [this] { Sync(); });
    });
    informer->Start();
  }
}

void Speaker::Sync() {
  const std::set<uint32_t> addresses = AddressesToAnnounce(node_.Get(name_), services_.objects(), slices_.objects());
  for (const std::unique_ptr<Session>& session : sessions_) session->Announce(addresses);
}

}  // namespace kp::bgp
