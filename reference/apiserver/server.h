// The apiserver: HTTP in front, an etcd v3 store behind, and between them authentication, authorization
// and the verbs.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "reference/apiserver/admission/settings.h"
#include "reference/apiserver/audit/options.h"
#include "reference/apiserver/auth/authn.h"
#include "reference/apiserver/auth/authz.h"
#include "reference/apiserver/encryption/encrypted_store.h"
#include "reference/base/architecture.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/status.h"
#include "reference/client/etcd.h"
#include "reference/runtime/actor.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::apiserver {

struct ServerOptions {
  std::string address = "127.0.0.1:6443";  // port 0: the system chooses
  transport::TlsOptions tls;
  client::EtcdClientOptions store;
  transport::TlsOptions kubelet_tls;  // as a client of the kubelets; without any no logs are served
  // Which of a node's addresses its kubelet is asked at. A node's own network may be closed to us: then its kubelet has
  // a name elsewhere.
  std::vector<std::string> kubelet_address_types = {"InternalDNS", "InternalIP", "ExternalIP"};
  // As a client of the servers of other APIs, which trust it to say who the user is. Without a certificate they are
  // asked all the same, and cannot tell.
  transport::TlsOptions proxy_tls;
  AuthenticationOptions authentication;
  AuthorizationOptions authorization;
  AdmissionSettings admission;
  EncryptionOptions encryption;
  AuditOptions audit;
  std::string service_account_signing_key;  // PEM; empty: no tokens are issued
  std::string service_account_keys_url;     // where others find the keys; empty: at this server
  std::string service_cidr = "10.96.0.0/16";
  int node_port_first = 30000;
  int node_port_last = 32767;
  std::string advertise_address;        // IP of default/kubernetes' endpoint; empty: the one of `address`
  size_t max_requests_in_flight = 600;  // watches apart
  Duration compaction_interval = 5min;  // zero: never
  std::string architecture = kSimulatedArchitecture;
  int release = kNewestRelease;  // an older one is played to clients; the store has objects of the newest
  // Runs a task in the network of the pods, which may be another than this process's.
  std::function<void(const runtime::Task&)> visit_pods = [](const runtime::Task& task) { task(); };
  // The same for the kubelet at an address. If it is null, all kubelets are in the server's own network.
  std::function<void(const std::string& address, const runtime::Task&)> visit_kubelet = nullptr;
};

class Server : public runtime::Actor {
 public:
  static Result<std::unique_ptr<Server>> Create(runtime::Env& env, const ServerOptions& options);
  // Over a store that somebody made; for tests.
  static Result<std::unique_ptr<Server>> CreateOver(runtime::Env& env, const ServerOptions& options,
                                                    std::unique_ptr<client::EtcdClient> store);

  // Opens the port and begins to fill the caches. `on_ready` runs once /readyz says ok.
  virtual Status Listen(runtime::Task on_ready) = 0;
  // Serves at one more address, after Listen. It is one of the network that the caller is in now.
  virtual Status ListenAlso(const std::string& address) = 0;
  // "127.0.0.1:6443", once listening.
  virtual std::string Address() const = 0;
  virtual bool ready() const = 0;
  // One request, as the HTTP server hands it in.
  virtual void Handle(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) = 0;
  // Fills the caches without a port: what Listen does beside listening.
  virtual void Start(runtime::Task on_ready) = 0;
};

}  // namespace kp::apiserver
