// The proxy of a node as the command line describes it: in the kubelet's process, or one of its own.
#pragma once

#include <memory>
#include <string>

#include "bindings/cli/invocation/flags.h"
#include "reference/client/kube.h"
#include "reference/proxy/proxy.h"

namespace kp::cli {

// The value of --node-ip: one address, or one of each family with a comma between them.
Result<std::vector<api::Ip>> ParseNodeIps(const std::string& text);

struct ProxyFlags {
  std::string mode;  // "": no proxy
  std::string ipvs_scheduler = "rr";
  std::string metrics_address = {};
  bool masquerade_all = false;

  void AddTo(Flags& flags) {
    flags.Text("proxy-mode", &mode);
    flags.Text("ipvs-scheduler", &ipvs_scheduler);
    flags.Boolean("masquerade-all", &masquerade_all);
    flags.Text("metrics-bind-address", &metrics_address);
  }
  // `network` is the path of the node's network namespace. `node_ip` is the value of --node-ip.
  Result<std::unique_ptr<proxy::Proxy>> Make(runtime::Env& env, const client::KubeClientOptions& client,
                                             const std::string& node, const std::string& node_ip,
                                             const std::string& network) const;
  Result<std::unique_ptr<proxy::Proxy>> MakeWith(runtime::Env& env, const client::KubeClientOptions& client,
                                                 const std::string& node, const std::string& node_ip,
                                                 std::unique_ptr<proxy::Backend> backend) const;
};

}  // namespace kp::cli
