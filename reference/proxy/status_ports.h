// The ports at which kube-proxy reports on itself. Load balancers ask the health port whether to send traffic to the
// node. Source: kubernetes pkg/proxy/healthcheck/proxy_health.go.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/proxy/health_ports.h"
#include "reference/proxy/sync_stats.h"

namespace kp::proxy {

class StatusPorts {
 public:
  static constexpr int kHealthPort = 10256;   // /healthz and /livez
  static constexpr int kMetricsPort = 10249;  // /metrics, /proxyMode and /healthz

  // A port that cannot be opened is logged, and stays closed.
  StatusPorts(runtime::Env& env, const SyncStats& stats, std::string mode, HealthPorts::Listen listen);

  // `node` is null when it is gone.
  void OnNode(const api::Value& node);
  void OnRulesSet(const Status& status);

 private:
  using Answer = void (StatusPorts::*)(const std::string& path, transport::HttpResponder& responder) const;
  void Open(int port, Answer answer);
  void AnswerHealth(const std::string& path, transport::HttpResponder& responder) const;
  void AnswerMetrics(const std::string& path, transport::HttpResponder& responder) const;

  runtime::Env& env_;
  const SyncStats& stats_;
  const std::string mode_;
  const HealthPorts::Listen listen_;
  bool is_node_eligible_ = false;
  std::optional<Time> failing_since_;
  std::vector<std::unique_ptr<transport::HttpServer>> servers_;
  Alive alive_;
};

}  // namespace kp::proxy
