// The port of a kubelet, for its apiserver: /healthz, /pods, /containerLogs/NAMESPACE/POD/CONTAINER, and what
// streaming.h and stats.h know. Other clients get the documents whose subresource of the Node they may get, but no logs
// or streams.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/kubelet/server/log_stream.h"
#include "reference/kubelet/server/served_pods.h"
#include "reference/kubelet/server/stats.h"
#include "reference/kubelet/server/streaming.h"
#include "reference/metrics/serving/delegated_access.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"
#include "reference/wire/certificates.h"

namespace kp::kubelet {

struct ServerOptions {
  std::string address;  // "127.0.0.1:0"; empty: there is no server
  transport::TlsOptions tls;
  // Who may ask: the name in the client's certificate.
  std::string client = "kube-apiserver-kubelet-client";
  OwnUsage own_usage;
  // Where anybody may read pods and statistics: "127.0.0.1:10255", as the kubelet's read-only port of old; "": nowhere.
  std::string open_address = {};
  // The same for the metrics of containers alone, at /metrics, as cAdvisor's port 4194.
  std::string container_metrics_address = {};
  // For a node whose pods are in another network than its kubelet: has `listen` called in that network, with the node's
  // address there.
  std::function<Status(const std::function<Status(const std::string& host)>& listen)> in_node_network = nullptr;
};

class Server {
 public:
  static Result<std::unique_ptr<Server>> Create(runtime::Env& env, const ServerOptions& options, ServedPods& pods);
  int port() const;
  // Connections that are open go on.
  Status RenewCertificate(const wire::Credential& credential);
  // `client` is asked about other clients. Until then they are refused.
  void Delegate(client::KubeClient& client) { access_.emplace(&client, &client); }
  // For the metric of how long it is valid.
  void NoteClientCertificate(std::string pem) { client_certificate_ = std::move(pem); }

 private:
  Server(runtime::Env& env, const ServerOptions& options, ServedPods& pods);
  enum class Shows : unsigned char { kAll, kContainers };
  Status Listen(const std::string& address);
  Status Open(const std::string& address, Shows shows);
  void Handle(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder);
  // Sends the document if the client may get one of these subresources of the Node.
  void ServeIfAllowed(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder,
                      std::vector<std::string> subresources);
  std::string Metrics() const;
  // A document that is whole at once; false when the path is none of one.
  bool SendDocument(const std::string& path, transport::HttpResponder& responder);
  api::ApiStatus SendLog(const transport::HttpRequest& request,
                         const std::shared_ptr<transport::HttpResponder>& responder);

  runtime::Env& env_;
  const ServerOptions options_;
  ServedPods& pods_;
  Streaming streaming_;
  Stats stats_;
  std::optional<metrics::DelegatedAccess> access_;
  std::string client_certificate_;
  std::string serving_certificate_;
  uint64_t last_stream_ = 0;
  std::map<uint64_t, std::unique_ptr<LogStream>> streams_;
  std::vector<std::unique_ptr<transport::HttpServer>> http_;  // one for each network
  std::vector<std::unique_ptr<transport::HttpServer>> open_;  // those for anybody
  Alive alive_;
};

}  // namespace kp::kubelet
