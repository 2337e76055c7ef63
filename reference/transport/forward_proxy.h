// Cleartext HTTP/1.1 through an HTTP proxy, with absolute URIs (RFC 9112 3.2.2). Proxies such as Squid allow CONNECT
// only to port 443, so the tunnels of proxied_env.h are left for TLS, HTTP/2 and upgrades.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "reference/transport/http.h"

namespace kp::transport {

class ForwardProxy {
 public:
  // Nothing if `url` is no HTTP proxy, or if `server` needs a tunnel. `tls` says how an https proxy is verified.
  static std::optional<ForwardProxy> For(const std::string& url, const HttpClientOptions& server,
                                         const TlsOptions& tls);

  // The options for connections to the proxy, and a request as it is sent on them.
  const HttpClientOptions& options() const { return options_; }
  HttpClientRequest Rewrite(HttpClientRequest request) const;
  // A client that uses both.
  Result<std::unique_ptr<HttpClient>> MakeClient(runtime::Env& env) const;

 private:
  HttpClientOptions options_;
  std::string host_;
  std::string user_;
};

}  // namespace kp::transport
