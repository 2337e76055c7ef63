#include "reference/proxy/status_ports.h"

#include <algorithm>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/views/node.h"
#include "reference/metrics/common.h"

namespace kp::proxy {
namespace {

constexpr Duration kHealthTimeout = 1min;

void SendPlainText(transport::HttpResponder& responder, int status, const std::string& text) {
  responder.Send(status, {{"content-type", "text/plain; charset=utf-8"}}, text);
}

}  // namespace

StatusPorts::StatusPorts(runtime::Env& env, const SyncStats& stats, std::string mode, HealthPorts::Listen listen)
    : env_(env), stats_(stats), mode_(std::move(mode)), listen_(std::move(listen)) {
  // A flag of this process may ask for one of these ports, and it comes first.
  env_.Post(alive_.Wrap([this] {
    Open(kHealthPort, &StatusPorts::AnswerHealth);
    Open(kMetricsPort, &StatusPorts::AnswerMetrics);
  }));
}

void StatusPorts::OnNode(const api::Value& node) {
  const api::NodeView view(node);
  const auto taints = view.Taints();
  const bool is_drained = std::any_of(taints.begin(), taints.end(), [](const api::TaintView& taint) {
    return taint.Key() == "ToBeDeletedByClusterAutoscaler";
  });
  is_node_eligible_ = !node.is_null() && !view.IsBeingDeleted() && !is_drained;
}

void StatusPorts::OnRulesSet(const Status& status) {
  failing_since_ = status.ok() ? std::nullopt : std::optional(failing_since_.value_or(env_.Now()));
}

void StatusPorts::Open(int port, Answer answer) {
  auto server = transport::HttpServer::Create(env_, {}, [this, answer](const auto& request, const auto& responder) {
    (this->*answer)(request.path, *responder);
  });
  const Status status = server.ok() ? listen_(**server, port) : server.status();
  if (status.ok()) return servers_.push_back(std::move(*server));
  env_.Log(runtime::Severity::kWarning, "proxy",
           "port " + std::to_string(port) + " is not served: " + status.message());
}

void StatusPorts::AnswerHealth(const std::string& path, transport::HttpResponder& responder) const {
  if (path != "/healthz" && path != "/livez") return SendPlainText(responder, 404, "404 page not found\n");
  const bool is_healthy = !failing_since_ || env_.Now() - *failing_since_ < kHealthTimeout;
  const bool is_ok = is_healthy && (path == "/livez" || is_node_eligible_);
  api::Value body = api::Obj({{"lastUpdated", FormatRfc3339Micro(is_ok ? env_.Wall() : stats_.synced_at)},
                              {"currentTime", FormatRfc3339Micro(env_.Wall())},
                              {"healthy", is_healthy}});
  if (path == "/healthz") body = body.With("nodeEligible", is_node_eligible_);
  responder.Send(is_ok ? 200 : 503, {{"content-type", "application/json"}, {"x-content-type-options", "nosniff"}},
                 api::ToJson(body));
}

void StatusPorts::AnswerMetrics(const std::string& path, transport::HttpResponder& responder) const {
  if (path == "/proxyMode") return SendPlainText(responder, 200, mode_);
  if (path == "/healthz") return SendPlainText(responder, 200, "ok");
  if (path != "/metrics") return SendPlainText(responder, 404, "404 page not found\n");
  metrics::Page page;
  stats_.Write(page);
  metrics::AddProcess(page, env_.disk());
  responder.Send(200, {{"content-type", metrics::kContentType}}, page.Take());
}

}  // namespace kp::proxy
