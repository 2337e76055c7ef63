// The requests that the generator tries, in their order.
#include <algorithm>

#include "chaos/experiments/runner/traffic/route.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Value;

namespace {

struct ProtocolHints {
  bool is_grpc = false;
  std::optional<bool> tls;
  std::string probe_path;
  std::string health_service;
};

// Meshes name ports by their protocols, as in "grpc-api". A port named "http" often carries something else.
ProtocolHints HintsOf(const Value& port, const Value& pod) {
  const std::string name = Lower(port["appProtocol"].AsString(port["name"].AsString()));
  ProtocolHints hints{.is_grpc = name.starts_with("grpc") && !name.starts_with("grpc-web")};
  for (const char* list : {"initContainers", "containers"}) {
    for (const Value& container : pod["spec"][list].items()) {
      for (const char* kind : {"startupProbe", "livenessProbe", "readinessProbe"}) {
        const Value& probe = container[kind];
        if (ProbesPort(probe["httpGet"], pod, port)) {
          hints.tls = probe["httpGet"]["scheme"].AsString() == "HTTPS";
          hints.probe_path = probe["httpGet"]["path"].AsString("/");
        }
        if (ProbesPort(probe["grpc"], pod, port)) {
          hints.is_grpc = true;
          hints.tls = false;  // the kubelet's gRPC probes cannot use TLS
          hints.health_service = probe["grpc"]["service"].str();
        }
      }
    }
  }
  if (!hints.probe_path.empty() && !hints.probe_path.starts_with('/')) hints.probe_path.insert(0, "/");
  return hints;
}

// grpc.health.v1.HealthCheckRequest
std::string HealthCheckOf(const std::string& service) {
  if (service.empty()) return "";
  std::string message = "\x0a";
  size_t size = service.size();
  for (; size >= 0x80; size >>= 7) message += static_cast<char>(size | 0x80);
  return message + static_cast<char>(size) + service;
}

TrafficRequest GrpcRequest(const TrafficSpec& spec, const ProtocolHints& hints, bool tls) {
  TrafficRequest request{
      .protocol = Protocol::kGrpc, .tls = tls, .method = "POST", .path = spec.method, .body = spec.body};
  if (!spec.method.empty()) return request;
  request.path = kGrpcHealthCheck;
  request.body = HealthCheckOf(spec.health_service.empty() ? hints.health_service : spec.health_service);
  request.is_health_check = spec.health_service.empty();
  return request;
}

TrafficRequest HttpRequestOf(const TrafficSpec& spec, bool tls) {
  return {.tls = tls,
          .version = spec.version,
          .method = spec.method.empty() ? "GET" : spec.method,
          .path = spec.path.empty() ? "/" : spec.path,
          .body = spec.body,
          .status = spec.status,
          .expected = spec.expected,
          .may_be_redirected = spec.path.empty() && spec.status == 0};
}

}  // namespace

std::vector<TrafficRequest> RequestsFor(const TrafficSpec& spec, const Value& port, const Value& pod) {
  if (spec.protocol == Protocol::kTcp) return {{.protocol = Protocol::kTcp}};
  if (spec.protocol == Protocol::kCommand) return {{.protocol = Protocol::kCommand, .path = spec.command.front()}};
  const ProtocolHints hints = HintsOf(port, pod);
  const bool has_tls_settings = !spec.tls_secret.empty() || !spec.server_name.empty();
  const std::optional<bool> known = spec.tls ? spec.tls : has_tls_settings ? true : hints.tls;
  const bool may_be_http = spec.protocol != Protocol::kGrpc;
  const bool may_be_grpc = spec.protocol != Protocol::kHttp;
  std::vector<TrafficRequest> requests;
  // TLS comes first, so that no credentials are sent in the clear to a server that has it.
  for (const bool tls : {true, false}) {
    if (known.value_or(tls) != tls) continue;
    if (may_be_grpc && hints.is_grpc) requests.push_back(GrpcRequest(spec, hints, tls));
    TrafficRequest http = HttpRequestOf(spec, tls);
    if (may_be_http) requests.push_back(http);
    if (may_be_http && spec.path.empty() && spec.expected.empty() && hints.probe_path.size() > 1) {
      requests.push_back({.tls = tls, .version = spec.version, .path = hints.probe_path, .is_health_check = true});
    }
    if (may_be_grpc && !hints.is_grpc) requests.push_back(GrpcRequest(spec, hints, tls));
    http.version = "2";
    if (may_be_http && !tls && spec.version.empty() && hints.probe_path.empty()) requests.push_back(http);
  }
  return requests;
}

}  // namespace kp::chaos
