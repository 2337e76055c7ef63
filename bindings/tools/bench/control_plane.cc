#include "bindings/tools/bench/control_plane.h"

#include <filesystem>
#include <optional>

#include "bindings/cli/envtest/assets_folder.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/wire/certificates.h"

namespace kp::cli {

using fixtures::ChildProcess;

namespace {

constexpr Duration kPatience = 20s;

}  // namespace

Result<std::unique_ptr<ControlPlane>> ControlPlane::Make(bool syncs, const Programs& programs) {
  Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-bench-");
  if (!folder.ok()) return folder.status();
  std::unique_ptr<ControlPlane> made(new ControlPlane(std::move(*folder), syncs, programs));
  if (Status prepared = made->Prepare(); !prepared.ok()) return prepared;
  return made;
}

ControlPlane::ControlPlane(std::string folder, bool syncs, Programs programs)
    : folder_(std::move(folder)),
      syncs_(syncs),
      programs_(std::move(programs)),
      env_({.name = "bench"}),
      credentials_(fixtures::Credentials::Real(env_.Wall(), {"127.0.0.1"})) {}

ControlPlane::~ControlPlane() {
  server_.reset();
  store_.reset();
  fixtures::RemoveTemporaryFolder(folder_);
}

Status ControlPlane::Prepare() {
  const Assets assets = {.program = std::filesystem::read_symlink("/proc/self/exe")};
  if (Status made = MakeAssets(folder_, assets); !made.ok()) return made;
  const wire::Credential& server = credentials_.server();
  const Result<std::string> public_key = wire::PublicKeyOf(credentials_.service_account_key());
  if (!public_key.ok()) return public_key.status();
  for (const auto& [name, text] : {std::pair("apiserver.crt", server.certificate_pem),
                                   {"apiserver.key", server.key_pem},
                                   {"client-ca.crt", credentials_.ca_pem()},
                                   {"service-account.pub", *public_key},
                                   {"service-account.key", credentials_.service_account_key()}}) {
    if (Status written = containers::WriteFile(Path(name), text); !written.ok()) return written;
  }
  for (fixtures::HeldPort& port : ports_) {
    Result<fixtures::HeldPort> held = fixtures::HoldPort(env_);
    if (!held.ok()) return held.status();
    port = std::move(*held);
  }
  return Status::Ok();
}

Status ControlPlane::Start() {
  const Status started = StartStore();
  return started.ok() ? StartServer() : started;
}

client::KubeClientOptions ControlPlane::ForAdmin() const {
  const fixtures::ComponentIdentity admin = fixtures::AdminIdentity();
  return {.servers = {Address(2)}, .tls = credentials_.ClientTls(admin.user, admin.groups)};
}

Status ControlPlane::StartStore() {
  const std::string url = "http://" + Address(0);
  std::vector<std::string> flags = {"--listen-peer-urls=http://" + Address(1), "--data-dir=" + Path("data"),
                                    "--advertise-client-urls=" + url, "--listen-client-urls=" + url};
  if (!syncs_) flags.emplace_back("--unsafe-no-fsync=true");
  auto store = ChildProcess::Start(programs_.etcd.empty() ? Path(kEtcd) : programs_.etcd, flags,
                                   {.output_file = Path("etcd.log")});
  if (!store.ok()) return store.status();
  store_ = std::move(*store);
  return Await({.servers = {Address(0)}, .http2 = false}, "/health");
}

Status ControlPlane::StartServer() {
  const std::vector<std::string> flags = {"--allow-privileged=true",
                                          "--authorization-mode=RBAC",
                                          "--bind-address=127.0.0.1",
                                          "--cert-dir=" + folder_,
                                          "--client-ca-file=" + Path("client-ca.crt"),
                                          "--disable-admission-plugins=ServiceAccount",
                                          "--etcd-servers=http://" + Address(0),
                                          "--secure-port=" + std::to_string(ports_[2].number),
                                          "--service-account-issuer=https://" + Address(2) + "/",
                                          "--service-account-key-file=" + Path("service-account.pub"),
                                          "--service-account-signing-key-file=" + Path("service-account.key"),
                                          "--service-cluster-ip-range=10.0.0.0/24"};
  auto server = ChildProcess::Start(programs_.apiserver.empty() ? Path(kKubeApiserver) : programs_.apiserver, flags,
                                    {.output_file = Path("kube-apiserver.log")});
  if (!server.ok()) return server.status();
  server_ = std::move(*server);
  // kube-apiserver serves lists before it has created its first namespaces.
  const Status ready = programs_.apiserver.empty() ? Status::Ok() : Await(ForAdmin(), "/readyz");
  return ready.ok() ? Await(ForAdmin(), "/api/v1/namespaces") : ready;
}

// Asks again and again until the answer is good.
Status ControlPlane::Await(const client::KubeClientOptions& options, const std::string& path) {
  const bool is_stock = !programs_.apiserver.empty();
  const Time deadline = env_.Now() + (is_stock ? fixtures::kStockStartTimeout : kPatience);
  while (env_.Now() < deadline && store_->Running() && (server_ == nullptr || server_->Running())) {
    auto client = client::KubeClient::Create(env_, options);
    if (!client.ok()) return client.status();
    const auto response = fixtures::AwaitResponse<transport::HttpResponse>(
        env_, 1s, [&](auto done) { (*client)->Raw("GET", path, "", "application/json", "", done); });
    if (response.ok() && response->status == 200) return Status::Ok();
    env_.RunFor(is_stock ? 100ms : 1ms);
  }
  const Result<std::string> log =
      containers::ReadFile(Path(store_->Running() && server_ != nullptr ? "kube-apiserver.log" : "etcd.log"));
  const std::string last_line = log.ok() ? std::string(Split(Trim(*log), '\n').back()) : "";
  return {Code::kDeadlineExceeded,
          options.servers[0] + path + " did not become ready; the last line of its log: " + last_line};
}

}  // namespace kp::cli
