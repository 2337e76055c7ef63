#include "reference/addons/balancer/balancer.h"

#include <utility>

#include "reference/api/views/endpoints.h"
#include "reference/client/resources.h"

namespace kp::balancer {
namespace {

// Changes within this time make one pass over all Services.
constexpr Duration kSyncDelay = 10ms;
constexpr Duration kSyncRetry = 2s;

}  // namespace

Result<std::unique_ptr<Balancer>> Balancer::Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                   std::unique_ptr<Gateway> gateway, const Ipv4Range& pool) {
  auto made = client::KubeClient::Create(env, client);
  if (!made.ok()) return made.status();
  return std::unique_ptr<Balancer>(new Balancer(env, std::move(*made), std::move(gateway), pool));
}

Balancer::Balancer(runtime::Env& env, std::unique_ptr<client::KubeClient> client, std::unique_ptr<Gateway> gateway,
                   const Ipv4Range& pool)
    : env_(env),
      client_(std::move(client)),
      gateway_(std::move(gateway)),
      pool_(pool),
      services_(env, *client_, client::kServices),
      slices_(env, *client_, client::kEndpointSlices),
      nodes_(env, *client_, client::kNodes),
      weighted_pods_(env, *client_, client::kPods, {.label_selector = std::string(api::kWeightLabel)}),
      sync_(env),
      retry_(env) {
  for (client::Informer* informer : {&services_, &slices_, &nodes_, &weighted_pods_}) {
    informer->OnProgress([this] { Schedule(); });
    informer->Start();
  }
}

void Balancer::Schedule() {
  if (!sync_.pending()) sync_.Start(kSyncDelay, [this] { Sync(); });
}

std::map<uint32_t, Plan> Balancer::Plans() const {
  std::map<std::string, std::vector<api::Value>> slices;
  for (const auto& [key, slice] : slices_.objects())
    slices[api::EndpointSliceView(slice).ServiceKey()].push_back(slice);
  std::map<uint32_t, Plan> plans;
  for (const auto& [key, service] : services_.objects()) {
    if (const auto plan = PlanOf(service, slices[key], weighted_pods_.objects(), pool_))
      plans.emplace(plan->address, *plan);
  }
  return plans;
}

void Balancer::Sync() {
  if (!services_.synced() || !slices_.synced() || !nodes_.synced() || !weighted_pods_.synced()) return;
  const auto succeeded = [this](uint32_t ip, const Status& status) {
    if (status.ok()) return true;
    env_.Log(runtime::Severity::kError, "load-balancer", FormatIpv4(ip) + ": " + status.message());
    retry_.Start(kSyncRetry, [this] { Schedule(); });
    return false;
  };
  const std::map<uint32_t, Plan> plans = Plans();
  std::erase_if(addresses_, [&](const auto& known) {
    return !plans.contains(known.first) && succeeded(known.first, gateway_->Forget(known.first));
  });
  for (const auto& [ip, plan] : plans) {
    Address& address = addresses_[ip];
    succeeded(ip, plan.is_proxied ? Proxy(plan, address) : Route(plan, address));
  }
}

Status Balancer::Proxy(const Plan& plan, Address& address) {
  address.checks.clear();
  address.routed_to.reset();
  if (!address.is_held) {
    if (Status held = gateway_->Hold(plan.address); !held.ok()) return held;
    address.is_held = true;
  }
  std::erase_if(address.frontends, [&plan](const auto& known) { return !plan.ports.contains(known.first); });
  Status status;
  for (const auto& [port, settings] : plan.ports) {
    if (!address.frontends.contains(port)) {
      auto frontend = Frontend::Listen(env_, *gateway_, FormatIpv4(plan.address) + ":" + std::to_string(port));
      if (!frontend.ok()) {
        status = frontend.status();
        continue;
      }
      address.frontends[port] = std::move(*frontend);
    }
    address.frontends[port]->Set(settings);
  }
  return status;
}

Status Balancer::Route(const Plan& plan, Address& address) {
  address.frontends.clear();
  address.is_held = false;
  auto earlier_checks = std::exchange(address.checks, {});
  std::vector<uint32_t> nodes;
  bool is_known = true;
  for (const uint32_t node : EligibleNodes(nodes_.objects())) {
    if (plan.health_port != 0) {
      const std::string asked = FormatIpv4(node) + ":" + std::to_string(plan.health_port);
      std::unique_ptr<HealthCheck>& check = address.checks[asked] = std::move(earlier_checks[asked]);
      if (check == nullptr) check = std::make_unique<HealthCheck>(env_, *gateway_, asked, [this] { Schedule(); });
      is_known = is_known && check->is_healthy().has_value();
      if (check->is_healthy() != true) continue;
    }
    nodes.push_back(node);
  }
  // The route of an earlier process or policy is better than one that follows from missing answers.
  if (!is_known || address.routed_to == nodes) return Status::Ok();
  Status routed = gateway_->Route(plan.address, nodes);
  address.routed_to = routed.ok() ? std::optional(nodes) : std::nullopt;
  return routed;
}

}  // namespace kp::balancer
