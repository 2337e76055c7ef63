// The port of a kubelet, at which its apiserver asks for logs. There is none without a certificate.
#pragma once

#include <string>

#include "bindings/cli/invocation/flags.h"
#include "reference/kubelet/server/server.h"
#include "reference/runtime/env.h"

namespace kp::cli {

struct KubeletServerFlags {
  std::string address = "127.0.0.1";
  int port = 10250;
  std::string certificate;
  std::string key;
  std::string client_ca;
  int read_only_port = 0;  // 0: there is none
  int cadvisor_port = 0;

  void AddTo(Flags& flags);
  // `node` is the name in a certificate that the kubelet makes for itself where it has none, but a client's authority.
  Status Read(runtime::Env& env, const std::string& node, kubelet::ServerOptions& options) const;
};

}  // namespace kp::cli
