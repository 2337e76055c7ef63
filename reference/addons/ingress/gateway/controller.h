// Serves a cluster's Gateways with the bundled proxy, and writes the statuses of the Gateway API.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/addons/ingress/gateway/custom_kind.h"
#include "reference/addons/ingress/gateway/translate.h"
#include "reference/addons/ingress/proxy.h"
#include "reference/addons/ingress/secret_watches.h"

namespace kp::ingress::gateway {

struct ControllerOptions {
  Ipv4Range pool;  // of the addresses of Gateways
  Dialer dial = nullptr;
  // Calls Proxy::ListenAt where these addresses are, after it has made them exist.
  std::function<ByName<Status>(Proxy&, const ByName<Port>&)> listen = &Proxy::ListenAt;
};

// Until the cluster defines Gateways, it watches only the definitions. While the API server is away, the last table
// stays.
class Controller {
 public:
  Controller(runtime::Env& env, client::KubeClient& client, ControllerOptions options);

 private:
  void Schedule();
  void Sync();
  bool HasReadAll() const;
  Translation Translated() const;
  void WriteStatuses(const CustomKind& kind, const std::vector<StatusChange>& changes,
                     const ByName<StatusChange>& written);

  runtime::Env& env_;
  client::KubeClient& client_;
  const ControllerOptions options_;
  Proxy proxy_;
  CustomKind classes_;
  CustomKind gateways_;
  CustomKind routes_;
  CustomKind grants_;
  client::Informer namespaces_;
  client::Informer services_;
  client::Informer slices_;
  SecretWatches secrets_;

  bool started_ = false;
  Assignments assigned_;
  ByName<Status> unavailable_;
  std::set<std::string> used_services_;
  // By uid, the last write. An older definition drops fields of a status, which must not be written again and again.
  ByName<StatusChange> written_;
  std::set<std::string> writing_;  // uids
  runtime::Timer sync_;
  runtime::Timer retry_;
  Alive alive_;
};

}  // namespace kp::ingress::gateway
