#include "reference/apiserver/webhooks/webhook_client.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/cidr.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/tester_endpoint.h"

namespace kp::apiserver {

using api::Value;
using TlsMode = transport::TlsOptions::Mode;

namespace {

constexpr size_t kMostConnections = 200;
constexpr Duration kLongest = 30s;

// As path.Join of Go, which client-go asks: "//mutate/" is "/mutate".
std::string Joined(std::string_view path) {
  std::vector<std::string> parts;
  for (const std::string_view part : Split(path, '/')) {
    if (part == ".." && !parts.empty()) parts.pop_back();
    if (!part.empty() && part != "." && part != "..") parts.emplace_back(part);
  }
  return "/" + Join(parts, "/");
}

// What follows "https://" in the URL of a `clientConfig`: the server's name, and the path.
std::pair<std::string, std::string> NameAndPath(const Value& config) {
  if (const Value& service = config["service"]; !service.is_null()) {
    const std::string port = std::to_string(service["port"].AsInt(443));
    return {service["name"].str() + "." + service["namespace"].str() + ".svc:" + port, Joined(service["path"].str())};
  }
  std::string_view url = config["url"].AsString();
  ConsumePrefix(url, "https://");
  const size_t slash = std::min(url.find('/'), url.size());
  return {std::string(url.substr(0, slash)), Joined(url.substr(slash))};
}

// What Go says of a certificate that OpenSSL refuses.
std::string CertificateProblem(std::string_view why, const std::string& host) {
  if (why.find("expired") != std::string_view::npos || why.find("not yet valid") != std::string_view::npos) {
    return "x509: certificate has expired or is not yet valid";
  }
  if (why.find("mismatch") != std::string_view::npos) return "x509: certificate is not valid for " + host;
  if (why.find("purpose") != std::string_view::npos) return "x509: certificate specifies an incompatible key usage";
  return "x509: certificate signed by unknown authority";
}

std::string InWordsOfGo(const Status& failure, const std::string& address, const std::string& host) {
  if (failure.code() == Code::kDeadlineExceeded) return "context deadline exceeded";
  std::string_view text = failure.message();
  if (failure.code() == Code::kUnauthenticated) {
    return "tls: failed to verify certificate: " + CertificateProblem(text, host);
  }
  if (const std::string prefix = "dial " + address + ": "; ConsumePrefix(text, prefix)) {
    const bool refused = text == "connection refused";
    return "dial tcp " + address + ": " + (refused ? "connect: " : "") + std::string(text);
  }
  return text == "connection lost: closed by the peer" ? "EOF" : std::string(text);
}

// Source: k8s.io/client-go/rest, Result.Into.
Result<Value> Decoded(const transport::HttpResponse& response) {
  const std::string_view type = response.headers.Get("content-type");
  Result<Value> body = api::ParseJson(response.body);
  if (response.status < 200 || response.status > 206) {
    const bool is_status = body.ok() && (*body)["kind"].AsString() == "Status" && !(*body)["message"].empty();
    if (is_status) return Status(Code::kUnavailable, (*body)["message"].str());
    const std::string text = type.empty() || type.starts_with("text/") ? response.body : "unknown";
    return Status(Code::kUnavailable, api::ApiStatus::FromHttp(response.status, text).message());
  }
  if (response.body.empty()) {
    return Status(Code::kUnavailable, "0-length response with status code: " + std::to_string(response.status) +
                                          " and content type: " + std::string(type));
  }
  if (!body.ok() || !body->is_object()) {
    return Status(Code::kInvalidArgument, "couldn't get version/kind; json parse error: " +
                                              (body.ok() ? "expected an object" : body.status().message()));
  }
  return body;
}

}  // namespace

WebhookClient::WebhookClient(runtime::Env& env, const Storage& storage, TlsMode mode,
                             std::function<void(const runtime::Task&)> visit)
    : env_(env),
      storage_(storage),
      mode_(mode == TlsMode::kNone ? TlsMode::kTls : mode),
      visit_(std::move(visit)),
      random_(env.random().Fork("apiserver/webhooks")) {}

// An endpoint of a service, as the proxy of a node would choose it.
// Source: k8s.io/apiserver/pkg/util/proxy, ResolveCluster.
Result<WebhookClient::Server> WebhookClient::FindService(const Value& service) {
  const std::string ns = service["namespace"].str();
  const std::string name = service["name"].str();
  const int64_t port = service["port"].AsInt(443);
  const auto* found = storage_.Cache(api::BuiltinKind("", "v1", "Service")).Find(ns + "/" + name);
  if (found == nullptr) return Status(Code::kNotFound, "service " + Quote(name) + " not found");
  const Value& spec = found->object["spec"];
  if (spec["clusterIP"].AsString() == "None") {
    return Status(Code::kInvalidArgument, "cannot route to service with ClusterIP \"None\"");
  }
  Server server{.host = name + "." + ns + ".svc", .in_pods = true};
  if (spec["type"].AsString() == "ExternalName") {
    server.address = spec["externalName"].str() + ":" + std::to_string(port);
    return server;
  }
  const auto ports = spec["ports"].items();
  const auto* own = std::ranges::find(ports, Value(port), [](const Value& each) { return each["port"]; });
  if (own == ports.end()) {
    return Status(Code::kUnavailable, "no service port " + std::to_string(port) + " found for service " + Quote(name));
  }
  const api::IpFamily family = api::Ip::Parse(spec["clusterIP"].AsString()).value_or(api::Ip()).family();
  std::vector<std::string> places;
  for (const auto& [key, entry] :
       storage_.Cache(api::BuiltinKind("discovery.k8s.io", "v1", "EndpointSlice")).objects()) {
    const Value& meta = entry.object["metadata"];
    if (meta["namespace"].AsString() != ns || meta["labels"]["kubernetes.io/service-name"].AsString() != name) continue;
    for (const Value& each : entry.object["ports"].items()) {
      if (each["name"].AsString() != (*own)["name"].AsString()) continue;
      for (const Value& endpoint : entry.object["endpoints"].items()) {
        if (!endpoint["conditions"]["ready"].AsBool(true)) continue;
        const std::optional<api::Ip> address = api::Ip::Parse(endpoint["addresses"][0].AsString());
        if (!address || address->family() != family) continue;
        places.push_back(address->WithPort(static_cast<uint16_t>(each["port"].AsInt())));
      }
    }
  }
  if (places.empty()) {
    return Status(Code::kUnavailable,
                  "dial tcp " + spec["clusterIP"].str() + ":" + std::to_string(port) + ": connect: connection refused");
  }
  server.address = places[random_.Next() % places.size()];
  if (std::string_view rest = server.address; ConsumePrefix(rest, client::kTesterEndpoint)) {
    return Server{.address = "127.0.0.1" + std::string(rest), .host = server.host};
  }
  return server;
}

Result<WebhookClient::Server> WebhookClient::Find(const Value& config, const std::string& name) {
  if (!config["service"].is_null()) return FindService(config["service"]);
  const size_t colon = name.rfind(':');
  const bool has_port = colon != std::string::npos && name.find(']', colon) == std::string::npos;
  return Server{.address = has_port ? name : name + ":443", .host = name.substr(0, has_port ? colon : name.npos)};
}

Result<std::shared_ptr<WebhookClient::Connection>> WebhookClient::ConnectionTo(const Server& server,
                                                                               const Value& config) {
  const std::string key = server.host + " " + server.address + " " + config["caBundle"].str();
  if (const auto found = connections_.find(key); found != connections_.end()) return found->second;
  transport::HttpClientOptions options{.endpoints = {server.address}, .tls = {}, .http2 = false};
  options.tls.mode = mode_;
  options.tls.ca_pem = Base64Decode(config["caBundle"].AsString()).value_or("");
  options.tls.server_name = server.host;
  options.user_agent = "kube-apiserver-admission";
  auto client = transport::HttpClient::Create(env_, options);
  if (!client.ok()) return client.status();
  if (connections_.size() >= kMostConnections) {
    std::erase_if(connections_, [](const auto& each) { return each.second->calls == 0; });
  }
  auto made = std::make_shared<Connection>();
  made->client = std::move(*client);
  connections_[key] = made;
  return made;
}

void WebhookClient::Ask(const Value& config, const Value& question, Duration timeout, Completion<Result<Value>> done) {
  const int64_t seconds = std::chrono::ceil<std::chrono::seconds>(timeout).count();
  const auto [name, path] = NameAndPath(config);
  const std::string target = path + (seconds == 0 ? "" : "?timeout=" + std::to_string(seconds) + "s");
  const std::string url = "https://" + name + target;
  const auto fail = [this, &done, &url](const std::string& why) {
    const Status failure(Code::kUnavailable, "Post " + Quote(url) + ": " + why);
    env_.Post(alive_.Wrap([done = std::move(done), failure] { done(failure); }));
  };
  const Result<Server> server = Find(config, name);
  if (!server.ok()) return fail(server.status().message());
  auto connection = ConnectionTo(*server, config);
  if (!connection.ok()) return fail(connection.status().message());
  transport::HttpClientRequest request{.method = "POST", .timeout = seconds == 0 ? kLongest : timeout};
  request.target = target;
  request.headers = {{"accept", "application/json, */*"}, {"content-type", "application/json"}, {"host", name}};
  request.body = api::ToJson(question);
  ++(*connection)->calls;
  // The connection is not held by its own call: it would never end.
  const auto answer = [done = std::move(done), weak = std::weak_ptr<Connection>(*connection), url,
                       address = server->address,
                       host = server->host](const Result<transport::HttpResponse>& response) {
    if (const auto held = weak.lock()) --held->calls;
    if (response.ok()) return done(Decoded(*response));
    done(Status(response.status().code(), "Post " + Quote(url) + ": " + InWordsOfGo(response.status(), address, host)));
  };
  const runtime::Task send = [&] { (*connection)->client->Send(std::move(request), alive_.Wrap(answer)); };
  server->in_pods ? visit_(send) : send();
}

}  // namespace kp::apiserver
