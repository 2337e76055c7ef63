// Source: kubernetes cmd/kubelet/app/server.go, pkg/kubelet/certificate/bootstrap.
#include "bindings/components/kubelet_certificate_flags.h"

#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "reference/api/codecs/yaml.h"
#include "reference/client/kubeconfig.h"
#include "reference/wire/certificate_expiry.h"

namespace kp::cli {
namespace {

using api::Obj;
using api::Value;

// Nothing when the file is missing, or its certificate is, or has expired.
std::optional<client::KubeClientOptions> ReadValid(runtime::Env& env, const std::string& path) {
  if (!env.disk().Exists(path)) return std::nullopt;
  auto client = fixtures::ReadKubeconfig(env.disk(), path);
  if (!client.ok()) return std::nullopt;
  const Result<WallTime> expiry = wire::ExpiryOfCertificate(client->tls.certificate_pem);
  return expiry.ok() && env.Wall() <= *expiry ? std::optional(std::move(*client)) : std::nullopt;
}

client::KubeClientOptions WithoutCredentials(const client::KubeClientOptions& client) {
  client::KubeClientOptions anonymous;
  anonymous.servers = client.servers;
  anonymous.tls = client.tls;
  anonymous.tls.certificate_pem.clear();
  anonymous.tls.key_pem.clear();
  anonymous.proxy = client.proxy;
  return anonymous;
}

Status WriteKubeconfig(runtime::Env& env, const std::string& path, const client::KubeClientOptions& client,
                       const std::string& pem) {
  const bool tls = client.tls.mode != transport::TlsOptions::Mode::kNone;
  const std::string text =
      client::FormatKubeconfig("default", (tls ? "https://" : "http://") + client.servers[0], client);
  const Result<Value> config = api::ParseYaml(text);
  CHECK(config.ok()) << config.status().ToString();
  const Value user = Obj({{"client-certificate", pem}, {"client-key", pem}});
  const Value users = api::Arr({Obj({{"name", "default"}, {"user", user}})});
  const size_t slash = path.rfind('/');
  if (slash != std::string::npos && slash > 0) {
    if (Status made = env.disk().MakeDirectories(path.substr(0, slash)); !made.ok()) return made;
  }
  auto file = env.disk().Open(path, runtime::Disk::OpenMode::kCreate);
  if (!file.ok()) return file.status();
  const Status emptied = (*file)->Truncate(0);
  return emptied.ok() ? (*file)->Write(0, api::ToYaml(config->With("users", users))) : emptied;
}

}  // namespace

void KubeletCertificateFlags::AddTo(Flags& flags) {
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("bootstrap-kubeconfig", &bootstrap_kubeconfig);
  flags.Text("cert-dir", &folder);
  flags.Boolean("rotate-certificates", &rotate);
  flags.Boolean("rotate-server-certificates", &rotate_serving);
}

Result<kubelet::NodeCertificateOptions> KubeletCertificateFlags::Read(runtime::Env& env, const std::string& node,
                                                                      const std::vector<std::string>& addresses) const {
  kubelet::NodeCertificateOptions options;
  options.node = node;
  options.addresses = addresses;
  options.folder = folder;
  options.renews = rotate;
  options.serving = rotate_serving;
  if (bootstrap_kubeconfig.empty()) {
    auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    options.client = *client;
    return options;
  }
  if (auto valid = ReadValid(env, kubeconfig)) {
    options.client = std::move(*valid);
    return options;
  }
  auto bootstrap = fixtures::ReadKubeconfig(env.disk(), bootstrap_kubeconfig);
  if (!bootstrap.ok()) return Status(Code::kInvalidArgument, "--bootstrap-kubeconfig: " + bootstrap.status().message());
  options.client = WithoutCredentials(*bootstrap);
  options.bootstrap = *bootstrap;
  // A kubeconfig names files from where it is.
  const std::string pem = kubelet::NodeCertificates::ClientFile(std::filesystem::absolute(folder));
  if (Status written = WriteKubeconfig(env, kubeconfig, options.client, pem); !written.ok()) return written;
  return options;
}

}  // namespace kp::cli
