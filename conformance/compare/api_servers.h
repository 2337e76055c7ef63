// Two API servers behind kubeconfigs, for the comparison of their answers.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "properties/requests/servers.h"
#include "reference/client/kube.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::conformance {

struct ApiServer {
  std::string name;  // for people
  client::KubeClientOptions options;
  // Reads the kubeconfig again: tokens of login programs are good for minutes, comparisons may take hours.
  std::function<Result<client::KubeClientOptions>()> log_in;
};

class ApiServers : public requests::Servers {
 public:
  static Result<std::unique_ptr<ApiServers>> Create(runtime::posix::PosixEnv& env, requests::Both<ApiServer> servers);
};

}  // namespace kp::conformance
