// The load balancer of the local cloud. It serves the addresses that the cloud's controller has given to Services: it
// routes them to nodes, or accepts their connections itself if the Service has chosen an algorithm.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/addons/balancer/frontend.h"
#include "reference/addons/balancer/health_check.h"
#include "reference/client/informer.h"

namespace kp::balancer {

class Balancer {
 public:
  static Result<std::unique_ptr<Balancer>> Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                  std::unique_ptr<Gateway> gateway, const Ipv4Range& pool);

 private:
  struct Address {
    // What the gateway does with it: holds it, routes it, or neither yet.
    bool is_held = false;
    std::optional<std::vector<uint32_t>> routed_to;
    std::map<int, std::unique_ptr<Frontend>> frontends;
    std::map<std::string, std::unique_ptr<HealthCheck>> checks;  // by the address that is asked
  };

  Balancer(runtime::Env& env, std::unique_ptr<client::KubeClient> client, std::unique_ptr<Gateway> gateway,
           const Ipv4Range& pool);
  void Schedule();
  void Sync();
  std::map<uint32_t, Plan> Plans() const;
  Status Proxy(const Plan& plan, Address& address);
  Status Route(const Plan& plan, Address& address);

  runtime::Env& env_;
  const std::unique_ptr<client::KubeClient> client_;
  const std::unique_ptr<Gateway> gateway_;
  const Ipv4Range pool_;
  client::Informer services_;
  client::Informer slices_;
  client::Informer nodes_;
  client::Informer weighted_pods_;
  std::map<uint32_t, Address> addresses_;
  runtime::Timer sync_;
  runtime::Timer retry_;
};

}  // namespace kp::balancer
