// The settings that the runner gives to the traffic generator in the pod.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/traffic_spec.h"

namespace kp::chaos {

// Holds the settings that are not flags, as JSON.
inline constexpr char kTrafficVariable[] = "KUBEPROOF_TRAFFIC";
inline constexpr char kGrpcHealthCheck[] = "/grpc.health.v1.Health/Check";
// The generator's reason for refusing a command.
inline constexpr char kSucceedsOffline[] = "the command also succeeds without a network";

// One way to call a workload.
struct TrafficRequest {
  Protocol protocol = Protocol::kHttp;
  bool tls = false;
  std::string version;  // of HTTP; "": 1.1, or what TLS negotiates
  std::string method = "GET";
  std::string path = "/";
  std::string body;
  int64_t status = 0;
  std::string expected;            // a text in the response's body
  bool may_be_redirected = false;  // the user has not chosen the path, so that of a redirect may replace it
  bool is_health_check = false;    // it may succeed without any of the application's real work
  bool is_query = false;           // of Prometheus; it succeeds if all its values are 1

  static TrafficRequest FromValue(const api::Value& value);
  api::Value ToValue() const;
  // "GET /cart over TLS"
  std::string ToString() const;
  std::string Url(const std::string& host) const;
};

struct GeneratorSettings {
  std::string address;  // "10.96.0.7:80". A name is looked up every second, and its addresses take turns.
  std::string host;     // the Host header
  int rate = 50;
  Duration timeout = 3s;
  std::vector<TrafficRequest> requests;  // the first one that works is used
  std::map<std::string, std::string> headers;
  std::string connections = "new";
  int64_t clients = 8;  // each has its own persistent connections
  std::string server_name;
  std::vector<std::string> command;
  bool tries_offline = false;  // the command first runs without a network, and is refused if it then succeeds
  // Its subdirectories headers, variables, tls and env hold Secrets, and work is writable.
  std::string directory;

  // The settings from `requests` on.
  api::Value Extras() const;
  void SetExtras(const api::Value& extras);
};

}  // namespace kp::chaos
