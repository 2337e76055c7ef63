#include "reference/kubelet/server/server.h"

#include <utility>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/kubelet/server/node_logs.h"
#include "reference/metrics/common.h"
#include "reference/transport/renewable.h"
#include "reference/wire/certificate_expiry.h"

namespace kp::kubelet {

using api::ApiStatus;

namespace {

constexpr int kWellKnownPort = 10250;

api::Value PodListOf(std::vector<api::Value> pods) {
  for (api::Value& pod : pods) pod = pod.Without("apiVersion").Without("kind");
  return api::Obj({{"kind", "PodList"},
                   {"apiVersion", "v1"},
                   {"metadata", api::Value::EmptyObject()},
                   {"items", api::Value::Array(std::move(pods))}});
}

// Those who ask for processors and memory alone, often, do not wait for disks.
bool ShowsVolumes(const transport::HttpRequest& request) {
  return request.path == "/metrics" ||
         (request.path == "/stats/summary" && request.Query("only_cpu_and_memory") != "true");
}

// Only the names are known here, as in the list of a container runtime.
api::Value RunningPodListOf(const std::vector<RunningPod>& running) {
  std::vector<api::Value> pods;
  for (const RunningPod& pod : running) {
    api::Value containers;
    for (const RunningContainer& each : pod.containers) containers = containers.Append(api::Obj({{"name", each.name}}));
    pods.push_back(api::Obj({{"metadata", api::Obj({{"name", pod.name}, {"namespace", pod.ns}, {"uid", pod.uid}})},
                             {"spec", api::Obj({{"containers", containers}})}}));
  }
  return PodListOf(std::move(pods));
}

bool IsRunningPods(std::string_view path) { return path == "/runningpods" || path == "/runningpods/"; }

// The subresources of a Node that each permit the request; none if it is not for a document.
// Source: https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
std::vector<std::string> SubresourcesFor(const transport::HttpRequest& request) {
  const std::string& path = request.path;
  if (request.method != "GET") return {};
  if (path == "/metrics" || path == "/metrics/resource" || path == "/metrics/cadvisor" || path == "/metrics/probes")
    return {"metrics"};
  if (path == "/stats/summary") return {"stats"};
  if (path == "/healthz") return {"healthz", "proxy"};
  if (path == "/pods" || IsRunningPods(path)) return {"pods", "proxy"};
  return {};
}

void Refuse(transport::HttpResponder& responder, const ApiStatus& status) {
  responder.Send(status.code(), {{"content-type", "application/json"}}, api::ToJson(status.ToValue()));
}

}  // namespace

Server::Server(runtime::Env& env, const ServerOptions& options, ServedPods& pods)
    : env_(env),
      options_(options),
      pods_(pods),
      streaming_(env, pods),
      stats_(env, pods, options.own_usage),
      serving_certificate_(options.tls.certificate_pem) {}

Result<std::unique_ptr<Server>> Server::Create(runtime::Env& env, const ServerOptions& options, ServedPods& pods) {
  std::unique_ptr<Server> server(new Server(env, options, pods));
  Status listening = server->Listen(options.address);
  if (listening.ok() && options.in_node_network) {
    const Status inside = options.in_node_network([&](const std::string& host) {
      const Status own = server->Listen(host + ":" + std::to_string(server->port()));
      // Agents in pods often assume this port instead of reading it from the Node.
      if (!own.ok() || server->port() == kWellKnownPort) return own;
      return server->Listen(host + ":" + std::to_string(kWellKnownPort));
    });
    // A pod with the node's network may have the port. The API server does not depend on this one.
    if (!inside.ok()) env.Log(runtime::Severity::kWarning, "kubelet", "pods cannot reach it: " + inside.message());
  }
  if (listening.ok()) listening = server->Open(options.open_address, Shows::kAll);
  if (listening.ok()) listening = server->Open(options.container_metrics_address, Shows::kContainers);
  if (!listening.ok()) return listening;
  return server;
}

Status Server::Listen(const std::string& address) {
  auto http = transport::HttpServer::Create(
      env_, {.tls = options_.tls},
      [this](const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
        Handle(request, responder);
      });
  if (!http.ok()) return http.status();
  http_.push_back(std::move(*http));
  return http_.back()->Listen(address);
}

Status Server::Open(const std::string& address, Shows shows) {
  if (address.empty()) return Status::Ok();
  const auto answer = [this, shows](const transport::HttpRequest& request,
                                    const std::shared_ptr<transport::HttpResponder>& responder) {
    const bool only_containers = shows == Shows::kContainers;
    const bool known = request.method == "GET" && (!only_containers || request.path == "/metrics");
    const std::string path = only_containers ? "/metrics/cadvisor" : request.path;
    if (!known || !SendDocument(path, *responder))
      responder->Send(404, {{"content-type", "text/plain; charset=utf-8"}}, "404 page not found\n");
  };
  auto http = transport::HttpServer::Create(env_, {}, answer);
  if (!http.ok()) return http.status();
  open_.push_back(std::move(*http));
  return open_.back()->Listen(address);
}

Status Server::RenewCertificate(const wire::Credential& credential) {
  transport::TlsOptions tls = options_.tls;
  tls.certificate_pem = credential.certificate_pem;
  tls.key_pem = credential.key_pem;
  serving_certificate_ = credential.certificate_pem;
  for (const auto& http : http_) {
    if (Status renewed = transport::RenewCertificate(*http, tls); !renewed.ok()) return renewed;
  }
  return Status::Ok();
}

int Server::port() const {
  const std::string address = http_.front()->Address();
  return static_cast<int>(ParseInt(address.substr(address.rfind(':') + 1)).value_or(0));
}

void Server::Handle(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
  const bool known = request.peer.verified && request.peer.common_name == options_.client;
  if (!known && access_ && !SubresourcesFor(request).empty())
    return ServeIfAllowed(request, responder, SubresourcesFor(request));
  ApiStatus status = ApiStatus::PathNotFound();
  bool in_words = false;
  if (!known) {
    status = request.peer.verified ? ApiStatus::Forbidden("", "nodes", "", "the kubelet answers its apiserver alone")
                                   : ApiStatus::Unauthorized();
  } else if (Streaming::Knows(request.path)) {  // SPDY asks with POST, WebSocket with GET
    status = streaming_.Serve(request, *responder);
  } else if (request.method != "GET") {
    status = ApiStatus::MethodNotAllowed();
  } else if (ShowsVolumes(request)) {
    return pods_.MeasureVolumes(
        alive_.Wrap([this, path = request.path, responder] { (void)SendDocument(path, *responder); }));
  } else if (SendDocument(request.path, *responder)) {
    return;
  } else if (request.path.starts_with("/logs/")) {
    return SendNodeLog(env_.disk(), pods_, request.path, *responder);
  } else if (request.path.starts_with("/containerLogs/")) {
    status = SendLog(request, responder);
    in_words = true;
  }
  if (status.ok()) return;
  // API servers pass on what they read here as the reason.
  if (in_words) return responder->Send(status.code(), {{"content-type", "text/plain"}}, status.message());
  Refuse(*responder, status);
}

void Server::ServeIfAllowed(const transport::HttpRequest& request,
                            const std::shared_ptr<transport::HttpResponder>& responder,
                            std::vector<std::string> subresources) {
  const bool is_anonymous = !request.peer.verified && request.headers.Get("authorization").empty();
  if (is_anonymous) return Refuse(*responder, ApiStatus::Unauthorized());
  const api::Value wanted =
      metrics::ReadingNodeMetrics(pods_.NodeName()).With({"resourceAttributes", "subresource"}, subresources.front());
  subresources.erase(subresources.begin());
  access_->Check(request, wanted, [this, request, responder, subresources](const ApiStatus& status) {
    if (status.code() == 403 && !subresources.empty()) return ServeIfAllowed(request, responder, subresources);
    if (!status.ok()) return Refuse(*responder, status);
    const std::function<void()> send =
        alive_.Wrap([this, path = request.path, responder] { (void)SendDocument(path, *responder); });
    ShowsVolumes(request) ? pods_.MeasureVolumes(send) : send();
  });
}

// Source: kubernetes v1.37.0 cmd/kubelet/app/server.go and pkg/kubelet/certificate/kubelet.go, which have the times to
// live only of certificates that are renewed.
std::string Server::Metrics() const {
  metrics::Page page;
  const auto add_time_to_live = [&](const std::string& certificate) {
    const Result<WallTime> expiry = wire::ExpiryOfCertificate(certificate);
    if (expiry.ok()) page.Add(std::chrono::duration_cast<std::chrono::seconds>(*expiry - env_.Wall()).count());
  };
  page.Gauge("kubelet_certificate_manager_client_ttl_seconds", "Time until the client certificate expires.");
  add_time_to_live(client_certificate_);
  page.Gauge("kubelet_certificate_manager_server_ttl_seconds", "Time until the serving certificate expires.");
  add_time_to_live(serving_certificate_);
  // The build does not record its date.
  page.Gauge("kubernetes_build_info", "The version of Kubernetes; the value is always 1.")
      .Add(1, metrics::Labels({{"build_date", ""},
                               {"git_version", KubernetesVersion(pods_.Release())},
                               {"major", "1"},
                               {"minor", std::to_string(pods_.Release())}}));
  metrics::AddProcess(page, env_.disk());
  return stats_.Metrics() + page.Take();
}

bool Server::SendDocument(const std::string& path, transport::HttpResponder& responder) {
  const auto send = [&](const char* type, std::string text) {
    responder.Send(200, {{"content-type", type}}, std::move(text));
    return true;
  };
  constexpr char kJson[] = "application/json";
  if (path == "/healthz") return send("text/plain; charset=utf-8", "ok");
  if (path == "/pods") return send(kJson, api::ToJson(PodListOf(pods_.ListPods())));
  if (IsRunningPods(path)) return send(kJson, api::ToJson(RunningPodListOf(pods_.ListRunning())));
  if (path == "/stats/summary") return send(kJson, api::ToJson(stats_.Summary()));
  if (path == "/metrics") return send(metrics::kContentType, Metrics());
  if (path == "/metrics/probes") return send(metrics::kContentType, stats_.ProbeMetrics());
  // The second has the containers' part of the first, and much more upstream.
  if (path == "/metrics/resource" || path == "/metrics/cadvisor")
    return send(metrics::kContentType, stats_.ResourceMetrics());
  return false;
}

// Success: the answer is on its way.
ApiStatus Server::SendLog(const transport::HttpRequest& request,
                          const std::shared_ptr<transport::HttpResponder>& responder) {
  const std::vector<std::string_view> parts = Split(request.path, '/');  // "", "containerLogs", ...
  if (parts.size() != 5) return ApiStatus::PathNotFound();
  const api::ApiResult<LogOptions> options = LogOptions::Parse(request, env_.Wall());
  if (!options.ok()) return options.error();
  api::ApiResult<ContainerLog> log =
      pods_.FindLog(std::string(parts[2]), std::string(parts[3]), std::string(parts[4]), options->previous);
  if (!log.ok()) return log.error();
  const uint64_t id = ++last_stream_;
  auto& stream = streams_[id];
  stream = std::make_unique<LogStream>(env_, std::move(*log), *options, responder,
                                       [this, id] { env_.Post(alive_.Wrap([this, id] { streams_.erase(id); })); });
  stream->Start();
  return {};
}

}  // namespace kp::kubelet
