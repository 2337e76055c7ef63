// One port of a load balancer with an algorithm: accepts connections, and joins each with one to an endpoint.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "reference/addons/balancer/gateway.h"
#include "reference/addons/balancer/plan.h"
#include "reference/runtime/env.h"

namespace kp::balancer {

class Frontend {
 public:
  static Result<std::unique_ptr<Frontend>> Listen(runtime::Env& env, Gateway& gateway, const std::string& address);
  ~Frontend();  // resets its connections

  // For new connections.
  void Set(PortPlan plan);

 private:
  class Connection;

  Frontend(runtime::Env& env, Gateway& gateway);
  void OnClient(std::unique_ptr<runtime::Stream> client);

  runtime::Env& env_;
  Gateway& gateway_;
  PortPlan plan_;
  Picker picker_;
  std::unique_ptr<runtime::Listener> listener_;
  std::map<uint64_t, std::unique_ptr<Connection>> connections_;
  uint64_t last_connection_ = 0;
  Alive alive_;
};

}  // namespace kp::balancer
