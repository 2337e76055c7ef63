// kube-proxy: keeps a node's rules for Services as the API has its Services and EndpointSlices, and those for the host
// ports of its pods.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>

#include "reference/client/informer.h"
#include "reference/proxy/backend.h"
#include "reference/proxy/health_ports.h"
#include "reference/proxy/status_ports.h"
#include "reference/proxy/sync_stats.h"

namespace kp::proxy {

class Proxy {
 public:
  static Result<std::unique_ptr<Proxy>> Create(runtime::Env& env, const client::KubeClientOptions& client, Node node,
                                               std::unique_ptr<Backend> backend);

  // Before the first turn of the loop. Without this call, health check node ports stay closed.
  void ServeHealthChecks(HealthPorts::Listen listen) { health_.emplace(env_, node_.name, std::move(listen)); }
  // The same for the ports of StatusPorts.
  void ServeStatus(std::string mode, HealthPorts::Listen listen) {
    status_.emplace(env_, stats_, std::move(mode), std::move(listen));
  }
  Status RenewCertificate(const transport::TlsOptions& tls);
  void WriteMetrics(metrics::Page& page) const { stats_.Write(page); }

 private:
  Proxy(runtime::Env& env, std::unique_ptr<client::KubeClient> client, Node node, std::unique_ptr<Backend> backend);
  void OnSlice(const api::Value& old, const api::Value& now);
  void OnOwnNode(const api::Value& node);
  void Wake(const std::string& claimant);
  void Work();
  Difference Update(const std::string& claimant);
  void OnDone(const Status& status);

  runtime::Env& env_;
  std::unique_ptr<client::KubeClient> client_;
  Node node_;
  std::unique_ptr<Backend> backend_;
  client::Informer services_;
  client::Informer slices_;
  client::Informer pods_;  // of this node
  client::Informer own_node_;
  std::set<std::pair<std::string, std::string>> slices_of_;  // Service and slice, by key
  std::set<std::string> changed_;                            // Services and pods, as the book calls them
  RuleBook book_;
  std::optional<HealthPorts> health_;
  bool whole_ = true;  // the kernel's rules are not known
  bool busy_ = false;
  bool posted_ = false;
  SyncStats stats_;
  std::optional<StatusPorts> status_;
  runtime::Timer retry_;
  Alive alive_;
};

}  // namespace kp::proxy
