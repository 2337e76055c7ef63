// The flags of the port at which a scheduler or a controller manager serves metrics and probes.
// Source: k8s.io/apiserver v0.37.0 pkg/server/options: serving.go, authentication.go and authorization.go.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "reference/metrics/serving/port.h"

namespace kp::cli {

// `address`, or "" with a warning if that is taken. A port that nobody asked for must not keep a second
// instance from running on the same machine.
std::string UsualAddressIfFree(runtime::Env& env, const std::string& address);

class SecurePortFlags {
 public:
  explicit SecurePortFlags(int usual_port) : usual_port_(usual_port) {}
  void AddTo(Flags& flags);
  // Reads the files. The error begins with the flag.
  Result<metrics::PortOptions> Read(runtime::Env& env) const;

 private:
  Status ReadTls(runtime::Env& env, transport::TlsOptions& tls) const;

  int usual_port_;
  std::string port_;  // "": the usual one
  std::string address_ = "127.0.0.1";
  std::string certificate_;
  std::string key_;
  std::string client_ca_;
  std::string authentication_;
  std::string authorization_;
  std::vector<std::string> open_paths_;
};

}  // namespace kp::cli
