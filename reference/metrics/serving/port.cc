#include "reference/metrics/serving/port.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/client/resources.h"
#include "reference/metrics/common.h"
#include "reference/transport/renewable.h"

namespace kp::metrics {
namespace {

bool Covers(std::string_view pattern, std::string_view path) {
  return pattern.ends_with('*') ? path.starts_with(pattern.substr(0, pattern.size() - 1)) : path == pattern;
}

Status Connect(runtime::Env& env, const std::optional<client::KubeClientOptions>& options,
               std::unique_ptr<client::KubeClient>& client) {
  if (!options) return Status::Ok();
  auto made = client::KubeClient::Create(env, *options);
  if (made.ok()) client = std::move(*made);
  return made.status();
}

}  // namespace

Result<std::unique_ptr<Port>> Port::Open(runtime::Env& env, const PortOptions& options, Source source) {
  if (options.address.empty()) return std::unique_ptr<Port>();
  auto port = std::make_unique<Port>(env, options, std::move(source));
  if (Status listening = port->Listen(); !listening.ok()) return listening;
  return port;
}

Status Port::Listen() {
  Status status = Connect(env_, options_.authentication, authentication_);
  if (status.ok()) status = Connect(env_, options_.authorization, authorization_);
  if (!status.ok()) return status;
  if (options_.tls.mode != transport::TlsOptions::Mode::kNone) {
    access_.emplace(authentication_.get(), authorization_.get());
  }
  auto http = transport::HttpServer::Create(
      env_, {.tls = options_.tls}, [this](const auto& request, const auto& responder) { Handle(request, responder); });
  if (!http.ok()) return http.status();
  http_ = std::move(*http);
  if (authentication_ != nullptr && options_.tls.ca_pem.empty()) FollowAuthorities();
  return http_->Listen(options_.address);
}

void Port::FollowAuthorities() {
  authorities_ = std::make_unique<client::Informer>(
      env_, *authentication_, client::kConfigMaps,
      client::InformerOptions{.ns = "kube-system",
                              .field_selector = "metadata.name=extension-apiserver-authentication"});
  authorities_->AddHandler([this](const api::Value&, const api::Value& now) {
    options_.tls.ca_pem = now["data"]["client-ca-file"].str();
    const Status renewed = transport::RenewCertificate(*http_, options_.tls);
    if (!renewed.ok()) env_.Log(runtime::Severity::kError, "metrics", "authorities of clients: " + renewed.message());
  });
  authorities_->Start();
}

void Port::Handle(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
  const auto covers = [&](const std::string& pattern) { return Covers(pattern, request.path); };
  if (!access_ || std::ranges::any_of(options_.open_paths, covers)) return Answer(request.path, *responder);
  access_->Check(request, ReadingPath(request.path), [this, path = request.path, responder](const api::ApiStatus& why) {
    if (why.ok()) return Answer(path, *responder);
    responder->Send(why.code(), {{"content-type", "application/json"}}, api::ToJson(why.ToValue()));
  });
}

void Port::Answer(const std::string& path, transport::HttpResponder& responder) {
  if (path == "/metrics") {
    Page page;
    source_(page);
    AddProcess(page, env_.disk());
    return responder.Send(200, {{"content-type", kContentType}}, page.Take());
  }
  const bool is_probe = path == "/healthz" || path == "/livez" || path == "/readyz";
  responder.Send(is_probe ? 200 : 404, {{"content-type", "text/plain; charset=utf-8"}},
                 is_probe ? "ok" : "404 page not found\n");
}

}  // namespace kp::metrics
