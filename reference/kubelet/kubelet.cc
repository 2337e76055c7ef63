#include "reference/kubelet/kubelet.h"

#include <set>
#include <utility>

#include "reference/api/quantity.h"
#include "reference/api/views/pod.h"
#include "reference/base/kubernetes_version.h"
#include "reference/client/renewal.h"
#include "reference/kubelet/sources/static_pod.h"

namespace kp::kubelet {

using api::PodView;
using api::Value;

namespace {

NodeFacts FactsOf(const KubeletOptions& options) {
  const auto amount = [&options](const char* name) {
    const auto found = options.node.resources.find(name);
    return found == options.node.resources.end() ? api::Quantity() : api::Quantity::OrZero(found->second);
  };
  return {.name = options.node.name,
          .ip = options.node.ip,
          .memory_bytes = amount("memory").Value(),
          .milli_cpu = amount("cpu").MilliValue(),
          .storage_bytes = amount("ephemeral-storage").Value(),
          .seccomp_folder = options.seccomp_folder,
          .second_ip = options.node.second_ip};
}

}  // namespace

Result<std::unique_ptr<Kubelet>> Kubelet::Create(runtime::Env& env, const KubeletOptions& options,
                                                 std::unique_ptr<ContainerRuntime> runtime) {
  client::KubeClientOptions named = options.client;
  named.user_agent = std::string("kubelet/") + kKubernetesVersion;
  auto client = client::KubeClient::Create(env, named);
  if (!client.ok()) return client.status();
  return Create(env, options, std::move(*client), std::move(runtime));
}

Result<std::unique_ptr<Kubelet>> Kubelet::Create(runtime::Env& env, const KubeletOptions& options,
                                                 std::unique_ptr<client::KubeClient> client,
                                                 std::unique_ptr<ContainerRuntime> runtime) {
  if (options.node.name.empty()) return Status(Code::kInvalidArgument, "the node needs a name");
  std::unique_ptr<Kubelet> kubelet(new Kubelet(env, options, std::move(client), std::move(runtime)));
  if (Status serving = kubelet->Serve(); !serving.ok()) return serving;
  return kubelet;
}

Kubelet::Kubelet(runtime::Env& env, const KubeletOptions& options, std::unique_ptr<client::KubeClient> client,
                 std::unique_ptr<ContainerRuntime> runtime)
    : options_(options),
      client_(std::move(client)),
      runtime_(std::move(runtime)),
      events_(env, *client_, options_),
      source_watch_(env, *client_,
                    [this](const std::string& uid) {
                      if (PodRunner* runner = pods_.Find(uid)) runner->RefreshVolumes();
                    }),
      plugins_(env, options_.csi.root),
      csi_(env, *client_, events_, options_.node.name, options_.csi, plugins_),
      slices_(env, *client_, options_.node.name),
      devices_(env, *client_, plugins_, slices_, options_.csi.root,
               runtime_->NeedsTokens() ? DeviceClaims::Need::kAlways : DeviceClaims::Need::kWhereThere),
      context_{env, options_, *client_, *runtime_, events_, source_watch_, csi_, devices_, FactsOf(options_)},
      watch_(context_, {.on_pod = [this](const Value& old, const Value& now) { OnPod(old, now); },
                        .on_watched = [this] { OnWatched(); }}),
      local_storage_(env, *client_, runtime_->volumes(), options_.node.name),
      node_(context_,
            [this] {
              watch_.Start();
              local_storage_.Start();
              csi_.Start(node_.uid(), [this](const Value& names, std::function<void()> then) {
                node_.ReportVolumes(names, std::move(then));
              });
              // The slices of simulated nodes are their users', and no driver would publish them again.
              if (runtime_->NeedsTokens()) slices_.WipeAll();
              plugins_.Start();
              eviction_.Start();
            }),
      pods_(context_, watch_, node_, [this] { static_pods_.Sync(); }),
      eviction_(context_, node_, pods_),
      static_pods_(context_, watch_, node_, pods_),
      lookup_(context_, watch_, pods_) {
  pods_.Recover([this] {
    static_pods_.Start();
    node_.Start();
  });
}

// Opens the port before the node's status names it.
Status Kubelet::Serve() {
  const std::string& address = options_.server.address;
  if (address.empty()) return Status::Ok();
  auto server = Server::Create(context_.env, options_.server, lookup_);
  if (!server.ok()) return server.status();
  server_ = std::move(*server);
  options_.server.tls = {};  // the server has its own copy, and a process may have thousands of kubelets
  server_->Delegate(*client_);
  server_->NoteClientCertificate(options_.client.tls.certificate_pem);
  options_.node.port = server_->port();
  const std::string host = address.substr(0, address.rfind(':'));
  if (host != options_.node.ip) options_.node.server_host = host;
  return Status::Ok();
}

Status Kubelet::RenewCertificate(const transport::TlsOptions& tls) {
  if (server_) server_->NoteClientCertificate(tls.certificate_pem);
  return client::RenewCertificate(*client_, tls);
}

Status Kubelet::RenewServingCertificate(const wire::Credential& credential) {
  return server_ ? server_->RenewCertificate(credential) : Status::Ok();
}

void Kubelet::OnPod(const Value& old, const Value& now) {
  if (!MirrorHash(now.is_null() ? old : now).empty()) return static_pods_.OnMirror(old, now);
  // Another pod of the same name: the old one ends first.
  const bool replaced = !old.is_null() && PodView(old).Uid() != PodView(now).Uid();
  if (replaced) pods_.Drop(old);
  if (!now.is_null()) pods_.Set(now);
}

void Kubelet::OnWatched() {
  std::set<std::string> uids = static_pods_.Uids();
  for (const auto& [key, pod] : watch_.pods().objects()) uids.emplace(PodView(pod).Uid());
  pods_.DropAllBut(uids, watch_.pods().version());
  static_pods_.Sync();
}

}  // namespace kp::kubelet
