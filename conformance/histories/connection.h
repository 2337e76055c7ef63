// A client of one API server with a connection of its own, which is dropped when the object is destroyed.
#pragma once

#include <memory>

#include "reference/client/kube.h"
#include "reference/runtime/env_with_network.h"

namespace kp::conformance::histories {

class Connection {
 public:
  Connection(runtime::Env& env, const client::KubeClientOptions& options);

  // It sends each request once.
  client::KubeClient& client() { return *client_; }
  // Leaves all that the server sends in the socket, or reads again.
  void PauseReading(bool paused);

 private:
  class Socket;
  class Dialler;

  std::shared_ptr<std::vector<runtime::Stream*>> sockets_ = std::make_shared<std::vector<runtime::Stream*>>();
  runtime::EnvWithNetwork env_;
  std::unique_ptr<client::KubeClient> client_;
};

}  // namespace kp::conformance::histories
