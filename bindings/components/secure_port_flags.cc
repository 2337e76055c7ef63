#include "bindings/components/secure_port_flags.h"

#include <tuple>

#include "bindings/cli/invocation/component.h"
#include "bindings/components/self_signed.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

Status WrongFlag(const std::string& flag, const std::string& why) {
  return {Code::kInvalidArgument, "--" + flag + ": " + why};
}

}  // namespace

std::string UsualAddressIfFree(runtime::Env& env, const std::string& address) {
  const auto listener = env.network().Listen(address, [](auto) {});
  if (listener.ok()) return address;
  env.Log(runtime::Severity::kWarning, "metrics", "not served: " + listener.status().message());
  return "";
}

void SecurePortFlags::AddTo(Flags& flags) {
  flags.Text("secure-port", &port_);
  flags.Text("bind-address", &address_);
  flags.Text("tls-cert-file", &certificate_);
  flags.Text("tls-private-key-file", &key_);
  flags.Text("client-ca-file", &client_ca_);
  flags.Text("authentication-kubeconfig", &authentication_);
  flags.Text("authorization-kubeconfig", &authorization_);
  flags.List("authorization-always-allow-paths", &open_paths_);
}

Result<metrics::PortOptions> SecurePortFlags::Read(runtime::Env& env) const {
  const int64_t port = port_.empty() ? usual_port_ : ParseInt(port_).value_or(-1);
  if (port < 0 || port > 65535) return WrongFlag("secure-port", "expected 0 to 65535, got " + Quote(port_));
  metrics::PortOptions options;
  if (port == 0) return options;
  const bool is_ipv6 = address_.find(':') != std::string::npos;
  options.address = (is_ipv6 ? "[" + address_ + "]:" : address_ + ":") + std::to_string(port);
  if (port_.empty()) options.address = UsualAddressIfFree(env, options.address);
  if (!open_paths_.empty()) options.open_paths = open_paths_;
  if (Status read = ReadTls(env, options.tls); !read.ok()) return read;
  for (const auto& [flag, path, client] :
       {std::tuple("authentication-kubeconfig", &authentication_, &options.authentication),
        std::tuple("authorization-kubeconfig", &authorization_, &options.authorization)}) {
    if (path->empty()) continue;
    auto read = fixtures::ReadKubeconfig(env.disk(), *path);
    if (!read.ok()) return WrongFlag(flag, read.status().message());
    *client = std::move(*read);
  }
  return options;
}

Status SecurePortFlags::ReadTls(runtime::Env& env, transport::TlsOptions& tls) const {
  tls.mode = transport::TlsOptions::Mode::kTls;
  if (certificate_.empty() != key_.empty()) {
    return {Code::kInvalidArgument, "--tls-cert-file and --tls-private-key-file must be given together"};
  }
  for (const auto& [flag, path, content] : {std::tuple("tls-cert-file", &certificate_, &tls.certificate_pem),
                                            std::tuple("tls-private-key-file", &key_, &tls.key_pem),
                                            std::tuple("client-ca-file", &client_ca_, &tls.ca_pem)}) {
    if (path->empty()) continue;
    auto text = api::PemText(env.disk().ReadAll(*path), *path);
    if (!text.ok()) return WrongFlag(flag, text.status().message());
    *content = std::move(*text);
  }
  return certificate_.empty() ? SignForItself(env, {"localhost", "127.0.0.1"}, tls) : Status::Ok();
}

}  // namespace kp::cli
