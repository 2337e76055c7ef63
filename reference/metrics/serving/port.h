// The port at which a component that has no other one serves /metrics, /healthz, /livez and /readyz.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/client/informer.h"
#include "reference/metrics/page.h"
#include "reference/metrics/serving/delegated_access.h"
#include "reference/runtime/actor.h"

namespace kp::metrics {

struct PortOptions {
  std::string address;  // "": there is no port
  // Without TLS everybody may read everything, and the other options mean nothing. Without authorities of clients,
  // those are taken that the API server publishes.
  transport::TlsOptions tls = {};
  // Who is asked about tokens and about permissions: see DelegatedAccess.
  std::optional<client::KubeClientOptions> authentication = {};
  std::optional<client::KubeClientOptions> authorization = {};
  std::vector<std::string> open_paths = {"/healthz", "/readyz", "/livez"};  // "/a*" is all that begin with "/a"
};

class Port {
 public:
  using Source = std::function<void(Page&)>;
  // Null where the options have no address.
  static Result<std::unique_ptr<Port>> Open(runtime::Env& env, const PortOptions& options, Source source);
  Port(runtime::Env& env, PortOptions options, Source source)
      : env_(env), options_(std::move(options)), source_(std::move(source)) {}

 private:
  Status Listen();
  void FollowAuthorities();
  void Handle(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder);
  void Answer(const std::string& path, transport::HttpResponder& responder);

  runtime::Env& env_;
  PortOptions options_;
  Source source_;
  std::unique_ptr<client::KubeClient> authentication_;
  std::unique_ptr<client::KubeClient> authorization_;
  std::optional<DelegatedAccess> access_;
  std::unique_ptr<transport::HttpServer> http_;
  std::unique_ptr<client::Informer> authorities_;
};

// A component that has WriteMetrics(Page&), together with its port.
template <typename Component>
Result<std::unique_ptr<runtime::Actor>> WithPort(runtime::Env& env, const PortOptions& options,
                                                 Result<std::unique_ptr<Component>> component) {
  if (!component.ok()) return component.status();
  auto port = Port::Open(env, options, [source = component->get()](Page& page) { source->WriteMetrics(page); });
  if (!port.ok()) return port.status();
  using Both = std::pair<std::unique_ptr<Component>, std::unique_ptr<Port>>;
  return runtime::HoldActor<Both>(std::move(*component), std::move(*port));
}

}  // namespace kp::metrics
