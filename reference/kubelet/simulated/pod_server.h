// An HTTP server of a simulated container, whose connections and requests meet the faults of its pod.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "reference/api/value.h"
#include "reference/kubelet/simulated/pod_faults.h"
#include "reference/runtime/env_with_network.h"
#include "reference/transport/http.h"

namespace kp::kubelet {

class PodServer {
 public:
  using Pages = std::function<transport::HttpResponse(const transport::HttpRequest&)>;

  PodServer(runtime::Env& env, const PodFaults& faults, const PodPort& port, Pages pages);
  transport::HttpServer& http() { return *server_; }

 private:
  PodFaults::List FaultsOf(const transport::HttpRequest& request) const;
  void Receive(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder);
  void Answer(const transport::HttpRequest& request, transport::HttpResponder& responder);

  runtime::EnvWithNetwork env_;
  const PodFaults& faults_;
  const PodPort port_;
  const Pages pages_;
  std::unique_ptr<transport::HttpServer> server_;
  Alive alive_;
};

// Most simulated servers do not really listen, and their probes pass without a connection. Where such a probe would
// meet a fault, it is made over the network, to a server that stands in for the container's.
class FaultyProbes {
 public:
  explicit FaultyProbes(runtime::Env& env) : env_(env) {}

  // False if it meets no fault: then `done` is not called. `port` has its IDs.
  bool Make(const PodFaults& faults, PodPort port, const api::Value& probe, const Completion<Status>& done);

 private:
  struct Ends {
    std::unique_ptr<PodServer> server;
    std::unique_ptr<transport::HttpClient> client;
  };

  runtime::Env& env_;
  uint64_t last_ = 0;
  std::map<uint64_t, Ends> open_;
  Alive alive_;
};

}  // namespace kp::kubelet
