// etcd and kube-apiserver as `kubeproof envtest` has them, started as controller-runtime starts the original ones.
//
// Source: sigs.k8s.io/controller-runtime/pkg/internal/testing/controlplane.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "fixtures/backends/cluster/credentials.h"
#include "fixtures/backends/processes/process_child.h"
#include "fixtures/injection/network/held_port.h"
#include "reference/client/kube.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {

class ControlPlane {
 public:
  // Stock binaries; "" stands for the bundled program.
  struct Programs {
    std::string etcd;
    std::string apiserver;
  };

  // What a framework prepares: a folder, certificates and ports. Without `syncs`, the store leaves its writes to the
  // kernel, as test frameworks want it.
  static Result<std::unique_ptr<ControlPlane>> Make(bool syncs, const Programs& programs = {});
  ~ControlPlane();

  // Starts both, one after the other, until a client has a list.
  Status Start();

  runtime::posix::PosixEnv& env() { return env_; }
  client::KubeClientOptions ForAdmin() const;
  int store_pid() const { return store_->pid(); }
  int server_pid() const { return server_->pid(); }

 private:
  ControlPlane(std::string folder, bool syncs, Programs programs);
  Status Prepare();
  Status StartStore();
  Status StartServer();
  Status Await(const client::KubeClientOptions& options, const std::string& path);
  std::string Path(std::string_view name) const { return folder_ + "/" + std::string(name); }
  std::string Address(size_t port) const { return "127.0.0.1:" + std::to_string(ports_[port].number); }

  const std::string folder_;
  const bool syncs_;
  const Programs programs_;
  runtime::posix::PosixEnv env_;
  const fixtures::Credentials credentials_;
  std::array<fixtures::HeldPort, 3> ports_;  // the store's two, the API server's
  std::unique_ptr<fixtures::ChildProcess> store_;
  std::unique_ptr<fixtures::ChildProcess> server_;
};

}  // namespace kp::cli
