#include "reference/transport/forward_proxy.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/transport/proxied_env.h"
#include "reference/transport/renewable.h"

namespace kp::transport {
namespace {

class ForwardedClient final : public HttpClient, public Renewable {
 public:
  ForwardedClient(ForwardProxy proxy, std::unique_ptr<HttpClient> client)
      : proxy_(std::move(proxy)), client_(std::move(client)) {}

  void Send(HttpClientRequest request, Completion<Result<HttpResponse>> done) override {
    client_->Send(proxy_.Rewrite(std::move(request)), std::move(done));
  }
  std::unique_ptr<HttpCall> Stream(HttpClientRequest request, HttpStreamHandler* handler) override {
    return client_->Stream(proxy_.Rewrite(std::move(request)), handler);
  }
  void Reset() override { client_->Reset(); }
  Status Renew(const TlsOptions&) override { return Status::Ok(); }  // cleartext has no certificate

 private:
  const ForwardProxy proxy_;
  const std::unique_ptr<HttpClient> client_;
};

}  // namespace

std::optional<ForwardProxy> ForwardProxy::For(const std::string& url, const HttpClientOptions& server,
                                              const TlsOptions& tls) {
  const bool is_cleartext = server.tls.mode == TlsOptions().mode;
  if (url.empty() || !is_cleartext || server.http2 || server.endpoints.size() != 1) return std::nullopt;
  const Result<ProxyPlace> place = ParseProxy(url);
  if (!place.ok() || place->scheme == "socks5") return std::nullopt;
  ForwardProxy proxy;
  proxy.host_ = server.tls.server_name.empty() ? server.endpoints[0] : server.tls.server_name;
  proxy.user_ = place->user;
  if (!proxy.user_.empty() && proxy.user_.find(':') == std::string::npos) proxy.user_ += ':';
  proxy.options_ = server;
  proxy.options_.endpoints = {place->address};
  proxy.options_.tls = {.ca_pem = tls.ca_pem, .insecure = tls.insecure};
  if (place->scheme == "https") proxy.options_.tls.mode = TlsOptions::Mode::kTls;
  return proxy;
}

HttpClientRequest ForwardProxy::Rewrite(HttpClientRequest request) const {
  request.target = "http://" + host_ + request.target;
  if (!request.headers.Has("host")) request.headers.Add("host", host_);
  if (!user_.empty()) request.headers.Set("proxy-authorization", "Basic " + Base64Encode(user_));
  return request;
}

Result<std::unique_ptr<HttpClient>> ForwardProxy::MakeClient(runtime::Env& env) const {
  auto client = HttpClient::Create(env, options_);
  if (!client.ok()) return client.status();
  return std::unique_ptr<HttpClient>(std::make_unique<ForwardedClient>(*this, std::move(*client)));
}

}  // namespace kp::transport
