// Source: kubernetes v1.37, pkg/proxy/healthcheck/service_health.go.
#include "reference/proxy/health_ports.h"

#include <set>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/views/endpoints.h"
#include "reference/api/views/service.h"
#include "reference/client/object_key.h"

namespace kp::proxy {
namespace {

constexpr Duration kListenRetry = 5s;

// A pod counts once, however many ports and address families it has.
size_t CountReadyEndpoints(const std::vector<api::Value>& slices, std::string_view node) {
  std::map<std::string_view, std::set<std::string_view>> by_family;
  for (const api::Value& object : slices) {
    const api::EndpointSliceView slice(object);
    for (const api::EndpointView endpoint : slice.Endpoints()) {
      if (!endpoint.Ready() || endpoint.NodeName() != node || endpoint.Addresses().empty()) continue;
      by_family[slice.AddressType()].insert(endpoint.Addresses()[0].AsString());
    }
  }
  return by_family.empty() ? 0 : by_family.begin()->second.size();
}

}  // namespace

HealthPorts::HealthPorts(runtime::Env& env, std::string node, Listen listen)
    : env_(env), node_(std::move(node)), listen_(std::move(listen)), retry_(env) {}

void HealthPorts::Set(const std::string& key, const api::Value& service, const std::vector<api::Value>& slices) {
  const auto port = static_cast<int>(api::ServiceView(service).HealthCheckNodePort());
  pending_[key] = {port, port == 0 ? 0 : CountReadyEndpoints(slices, node_)};
}

void HealthPorts::OnRulesSet(const Status& status) {
  rules_are_current_ = status.ok();
  if (!status.ok() || pending_.empty()) return;
  for (const auto& [key, check] : std::exchange(pending_, {})) {
    const auto known = ports_.find(key);
    if (known != ports_.end() && known->second.check.port != check.port) ports_.erase(known);
    if (check.port != 0) ports_[key].check = check;
  }
  OpenPorts();
}

void HealthPorts::OpenPorts() {
  for (auto& [key, port] : ports_) {
    if (port.server != nullptr) continue;
    auto server = transport::HttpServer::Create(
        env_, {}, [this, key = key](const transport::HttpRequest&, const auto& responder) { Answer(key, *responder); });
    const Status status = server.ok() ? listen_(**server, port.check.port) : server.status();
    if (status.ok()) {
      port.server = std::move(*server);
      continue;
    }
    env_.Log(runtime::Severity::kWarning, "proxy", "health check node port of " + key + ": " + status.message());
    retry_.Start(kListenRetry, [this] { OpenPorts(); });
  }
}

void HealthPorts::Answer(const std::string& key, transport::HttpResponder& responder) const {
  const size_t endpoints = ports_.at(key).check.endpoints;
  const auto [ns, name] = client::SplitKey(key);
  const api::Value body = api::Obj({{"service", api::Obj({{"namespace", ns}, {"name", name}})},
                                    {"localEndpoints", static_cast<int64_t>(endpoints)},
                                    {"serviceProxyHealthy", rules_are_current_}});
  responder.Send(endpoints > 0 && rules_are_current_ ? 200 : 503,
                 {{"content-type", "application/json"},
                  {"x-content-type-options", "nosniff"},
                  {"x-load-balancing-endpoint-weight", std::to_string(endpoints)}},
                 api::ToJson(body));
}

}  // namespace kp::proxy
