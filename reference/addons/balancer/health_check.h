// Asks one node's health check node port, again and again.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "reference/addons/balancer/gateway.h"
#include "reference/runtime/env.h"

namespace kp::balancer {

class HealthCheck : private runtime::StreamHandler {
 public:
  // `on_change` must not destroy this object.
  HealthCheck(runtime::Env& env, Gateway& gateway, std::string address, runtime::Task on_change);

  // Whether its last answer was 200; nothing before the first one.
  std::optional<bool> is_healthy() const { return is_healthy_; }

 private:
  void Ask();
  void OnData(std::string_view bytes) override { answer_ += bytes; }
  void OnClose(const Status&) override { Finish(); }
  void Finish();

  runtime::Env& env_;
  Gateway& gateway_;
  const std::string address_;
  const runtime::Task on_change_;
  std::optional<bool> is_healthy_;
  std::unique_ptr<runtime::Stream> stream_;
  std::string answer_;
  runtime::Timer timer_;  // for the answer, then for the next question
  Alive alive_;
};

}  // namespace kp::balancer
