// Tells routers which external addresses of Services one node can take traffic for.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/addons/bgp/session.h"
#include "reference/client/informer.h"

namespace kp::bgp {

// The load balancer addresses and external IPs of those Services that have a ready endpoint; with externalTrafficPolicy
// Local, one on this node. None for a node that is null, or excluded from load balancers.
std::set<uint32_t> AddressesToAnnounce(const api::Value& node, const client::Informer::Objects& services,
                                       const client::Informer::Objects& slices);

class Speaker {
 public:
  static Result<std::unique_ptr<Speaker>> Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                 const std::string& node, const std::vector<SessionOptions>& peers);

 private:
  Speaker(runtime::Env& env, std::unique_ptr<client::KubeClient> client, const std::string& node);
  void Sync();

  const std::unique_ptr<client::KubeClient> client_;
  const std::string name_;
  client::Informer node_;
  client::Informer services_;
  client::Informer slices_;
  std::vector<std::unique_ptr<Session>> sessions_;
  runtime::Timer sync_;
};

}  // namespace kp::bgp
