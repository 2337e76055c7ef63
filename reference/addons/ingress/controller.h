// Keeps a routing table as a cluster's Ingresses are, and writes their status.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "reference/addons/ingress/secret_watches.h"
#include "reference/addons/ingress/translate.h"
#include "reference/client/event_recorder.h"
#include "reference/client/informer.h"

namespace kp::ingress {

// In spec.controller of an IngressClass.
inline constexpr std::string_view kBundledController = "kubeproof.dev/ingress";

// Where clients reach a proxy.
struct PublicAddress {
  std::string ip;
  int http_port = 80;
  int https_port = 443;
};

struct ControllerOptions {
  std::string name = std::string(kBundledController);
  std::vector<PublicAddress> addresses;
};

class Controller {
 public:
  // `apply` gets the first table when everything has been read once, and another one after each change. While the API
  // server is away, the last one stays.
  Controller(runtime::Env& env, client::KubeClient& client, const ControllerOptions& options,
             std::function<void(Table)> apply);

 private:
  void Schedule();
  void Sync();
  void WriteStatuses(const std::vector<api::Value>& ingresses);
  void WriteStatus(const api::Value& ingress, const api::Value& addresses);

  runtime::Env& env_;
  client::KubeClient& client_;
  const std::string name_;
  const api::Value addresses_;  // as a status has them
  const std::function<void(Table)> apply_;
  client::Informer ingresses_;
  client::Informer classes_;
  client::Informer services_;
  client::Informer slices_;
  SecretWatches secrets_;
  client::EventRecorder events_;

  bool applied_ = false;
  std::set<std::string> used_services_;
  std::set<Problem> reported_;
  std::set<std::string> writing_;  // Ingresses whose status is being written
  runtime::Timer sync_;
  runtime::Timer retry_;
  Alive alive_;
};

}  // namespace kp::ingress
