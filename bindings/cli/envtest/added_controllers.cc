#include "bindings/cli/envtest/added_controllers.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>
#include <string_view>

#include "bindings/cli/envtest/upstream_help.h"
#include "bindings/cli/envtest/upstream_programs.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/backends/cluster/cluster_dns.h"
#include "fixtures/backends/cluster/components.h"
#include "fixtures/backends/cluster/credentials.h"
#include "fixtures/clients/service_browser.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"
#include "reference/kubelet/simulated/played_nodes.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {
namespace {

constexpr std::string_view kOwnAddress = "127.0.0.1";

// Of the last --name=value, or --name value.
std::string ValueOf(const std::vector<std::string>& flags, std::string_view name) {
  std::string value;
  for (size_t i = 0; i < flags.size(); ++i) {
    std::string_view flag = flags[i];
    if (!ConsumePrefix(flag, "--") || !ConsumePrefix(flag, name)) continue;
    if (ConsumePrefix(flag, "="))
      value = flag;
    else if (flag.empty() && i + 1 < flags.size())
      value = flags[i + 1];
  }
  return value;
}

std::string TextOf(const std::string& path) {
  const Result<std::string> text = path.empty() ? std::string() : fixtures::ReadFile(path);
  return text.ok() ? *text : "";
}

// A file that only this process can open, and that is gone with it.
std::string OwnFile(const char* name, const std::string& text) {
  const int file = memfd_create(name, MFD_CLOEXEC);
  if (file < 0 || write(file, text.data(), text.size()) != static_cast<ssize_t>(text.size())) return "";
  return "/proc/self/fd/" + std::to_string(file);
}

struct ServerFiles {
  std::string address;
  std::string certificate;
  std::string token_key;
};

ServerFiles FilesOf(const std::vector<std::string>& flags) {
  const std::string folder = ValueOf(flags, "cert-dir");
  const std::string certificate = ValueOf(flags, "tls-cert-file");
  const std::string address = ValueOf(flags, "bind-address");
  return {.address = address.empty() || address == "0.0.0.0" ? std::string(kOwnAddress) : address,
          .certificate = certificate.empty() && !folder.empty() ? folder + "/apiserver.crt" : certificate,
          .token_key = ValueOf(flags, "service-account-signing-key-file")};
}

// What the server announces once it answers. Nothing when it has ended.
int64_t AwaitPort(int ready) {
  std::string line;
  char c = 0;
  while (read(ready, &c, 1) == 1 && c != '\n') line += c;
  constexpr std::string_view kPort = "\"port\":";
  const size_t at = line.find(kPort);
  if (at == line.npos) return 0;
  const std::string_view rest = std::string_view(line).substr(at + kPort.size());
  return ParseInt(rest.substr(0, rest.find_first_not_of("0123456789"))).value_or(0);
}

// The server is the parent of this process, on this machine, and nobody knows who vouches for its certificate.
client::KubeClientOptions ClientOf(const fixtures::Credentials& credentials, const fixtures::ComponentIdentity& who,
                                   const std::string& server) {
  client::KubeClientOptions client;
  client.servers = {server};
  client.tls = credentials.ClientTls(who.user, who.groups);
  client.tls.insecure = true;
  client.user_agent = "kubeproof-envtest";
  return client;
}

int RunControllers(int nodes, int ready, const ServerFiles& files, const fixtures::Credentials& credentials) {
  runtime::posix::DieWithParent();
  const int64_t port = AwaitPort(ready);
  if (port == 0) return kPass;
  TakeAllDescriptors();
  runtime::posix::PosixEnv env({.name = "controllers", .least_severity = runtime::Severity::kWarning});
  env.HandleSignals([&](int) { env.Stop(0); });
  const std::string server = files.address + ":" + std::to_string(port);
  const auto manager =
      fixtures::StartControllerManager(env, {.client = ClientOf(credentials, fixtures::AdminIdentity(), server),
                                             .identity = "envtest",
                                             .root_ca_pem = TextOf(files.certificate),
                                             .authority = credentials.authority(),
                                             .service_account_key = TextOf(files.token_key)});
  const auto scheduler = fixtures::StartScheduler(
      env, {.client = ClientOf(credentials, fixtures::SchedulerIdentity(), server), .identity = "envtest"});
  kubelet::PlayedNodesOptions options;
  options.client = ClientOf(credentials, fixtures::AdminIdentity(), server);
  options.server.address = std::string(kOwnAddress) + ":0";
  options.server.tls = credentials.ServerTls();
  options.count = nodes;
  options.browser = [&env, client = options.client](const std::string& node, const std::string& address) {
    return fixtures::MakeServiceBrowser(env, client, node, address);
  };
  const auto played = kubelet::PlayedNodes::Create(env, options);
  if (!played.ok()) return Complain("envtest", played.status().message(), kEnvironment);
  return env.Run();
}

}  // namespace

int RunWithControllers(int nodes, std::vector<std::string> flags) {
  int ready[2];
  if (pipe2(ready, O_CLOEXEC) != 0) return Complain("envtest", "no pipe", kEnvironment);
  const WallTime now = runtime::posix::PosixEnv({.name = "envtest"}).Wall();
  const auto credentials = fixtures::Credentials::Real(now, {std::string(kOwnAddress), "localhost"});
  const ServerFiles files = FilesOf(flags);
  const pid_t server = getpid();
  std::fflush(nullptr);
  const pid_t child = fork();
  if (child == 0) {
    close(ready[1]);
    if (getppid() != server) _exit(kAborted);
    _exit(RunControllers(nodes, ready[0], files, credentials));
  }
  close(ready[0]);
  if (child < 0) return Complain("envtest", "cannot start the controllers", kEnvironment);
  // The server believes its own authority and that of the controllers.
  const wire::Credential kubelet_client = credentials.Issue("kube-apiserver-kubelet-client", {"system:masters"});
  const std::string clients = TextOf(ValueOf(flags, "client-ca-file")) + "\n" + credentials.ca_pem();
  flags.push_back("--client-ca-file=" + OwnFile("client-ca", clients));
  flags.push_back("--kubelet-certificate-authority=" + OwnFile("kubelet-ca", credentials.ca_pem()));
  flags.push_back("--kubelet-client-certificate=" + OwnFile("kubelet-client", kubelet_client.certificate_pem));
  flags.push_back("--kubelet-client-key=" + OwnFile("kubelet-key", kubelet_client.key_pem));
  flags.push_back("--ready-fd=" + std::to_string(ready[1]));
  flags.insert(flags.begin(), std::string(kKubeApiserver));
  std::vector<char*> arguments;
  for (std::string& flag : flags) arguments.push_back(flag.data());
  arguments.push_back(nullptr);
  return UpstreamProgram(kKubeApiserver)(static_cast<int>(flags.size()), arguments.data());
}

}  // namespace kp::cli
