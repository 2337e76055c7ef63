// HAProxy or nginx as the proxy of an Ingress controller: a new process for each configuration. The old one finishes
// its requests.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "fixtures/disks/guarded_folder.h"
#include "fixtures/processes/process_child.h"
#include "reference/addons/ingress/external_proxy.h"
#include "reference/containers/kernel/files.h"
#include "reference/runtime/env.h"

namespace kp::cli {

struct ProxyProcessOptions {
  std::string http_address;  // "127.0.0.1:80", in the caller's network
  std::string https_address;
  std::string network;  // from which it reaches endpoints; "": the caller's
};

class ProxyProcesses {
 public:
  // Connections wait until the first table is applied.
  static Result<std::unique_ptr<ProxyProcesses>> Create(runtime::Env& env, const ingress::ExternalProxy& proxy,
                                                        const ProxyProcessOptions& options);

  ~ProxyProcesses();

  // Fails the Env if the program rejects the configuration, or ends.
  void Apply(ingress::Table table);

 private:
  ProxyProcesses(runtime::Env& env, const ingress::ExternalProxy& proxy, std::string network)
      : env_(env), proxy_(proxy), network_(std::move(network)), timer_(env) {}
  void Step();
  Status Launch();

  runtime::Env& env_;
  const ingress::ExternalProxy& proxy_;
  const std::string network_;
  std::unique_ptr<fixtures::GuardedFolder> folder_;  // has private keys
  containers::Fd http_;
  containers::Fd https_;
  ingress::ExternalSetup setup_;
  ingress::ByName<std::string> wanted_;  // files
  ingress::ByName<std::string> launched_;
  std::vector<std::unique_ptr<fixtures::ChildProcess>> processes_;  // the newest last
  int launches_ = 0;
  std::string marker_;  // its path, while the newest process is starting
  runtime::Timer timer_;
};

}  // namespace kp::cli
