#include "bindings/cli/up/monitoring_folder.h"

#include <filesystem>
#include <optional>

#include "bindings/cli/invocation/component.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/kubeconfig/kubeconfig_edit.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/kubeconfig.h"
#include "reference/client/resources.h"

namespace kp::cli {

using api::Arr;
using api::Obj;
using api::Value;

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedMonitoring();

namespace {

constexpr char kSystemNamespace[] = "kube-system";
constexpr char kAccountName[] = "prometheus";
constexpr char kJobLabel[] = "kubeproof.dev/job";
constexpr std::string_view kShippedPrefix = "fixtures/monitoring/";
constexpr Duration kAnswerTime = 30s;

// A cluster that was kept in a folder has the object already.
Status ApplyObject(fixtures::Cluster& cluster, const client::Resource& resource, const char* kind, Value object) {
  object = object.With("apiVersion", resource.GroupVersion()).With("kind", kind);
  if (resource.namespaced) object = object.With({"metadata", "namespace"}, kSystemNamespace);
  return fixtures::Applier(cluster).Apply(object);
}

Status AdmitPrometheus(fixtures::Cluster& cluster) {
  const Value named = Obj({{"metadata", Obj({{"name", kAccountName}})}});
  const Value rules =
      Arr({Obj({{"apiGroups", Arr({""})},
                {"resources", Arr({"nodes", "services", "pods", "endpoints"})},
                {"verbs", Arr({"get", "list", "watch"})}}),
           Obj({{"apiGroups", Arr({""})}, {"resources", Arr({"nodes/metrics"})}, {"verbs", Arr({"get"})}}),
           Obj({{"nonResourceURLs", Arr({"/metrics"})}, {"verbs", Arr({"get"})}})});
  const Value binding =
      named
          .With("roleRef",
                Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "ClusterRole"}, {"name", kAccountName}}))
          .With("subjects",
                Arr({Obj({{"kind", "ServiceAccount"}, {"namespace", kSystemNamespace}, {"name", kAccountName}})}));
  Status status = ApplyObject(cluster, client::kServiceAccounts, "ServiceAccount", named);
  if (status.ok()) status = ApplyObject(cluster, client::kClusterRoles, "ClusterRole", named.With("rules", rules));
  return status.ok() ? ApplyObject(cluster, client::kClusterRoleBindings, "ClusterRoleBinding", binding) : status;
}

// Loopback addresses may not be endpoints, so each process has a Service that names it.
Value ServiceOfTarget(const fixtures::MetricsTarget& target) {
  const Value port = Obj({{"name", target.has_tls ? "https" : "http"}, {"port", target.port}});
  return Obj({{"metadata", Obj({{"name", target.process}, {"labels", Obj({{kJobLabel, target.job}})}})},
              {"spec", Obj({{"type", "ExternalName"}, {"externalName", "127.0.0.1"}, {"ports", Arr({port})}})}});
}

// 0 for a node without a kubelet, and for none.
int64_t KubeletPortOf(const Value& node) {
  return node["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"].AsInt();
}

// As file_sd_configs has them.
Value FileTarget(int64_t port, const Value& labels) {
  return Obj({{"targets", Arr({"127.0.0.1:" + std::to_string(port)})}, {"labels", labels}});
}

std::string WithPlaceholder(std::string text, std::string_view name, const std::string& value) {
  for (size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + value.size())) {
    text.replace(at, name.size(), value);
  }
  return text;
}

// Earlier releases did not record what they had written.
void AdoptFilesOfEarlierRelease(runtime::Disk& disk, const std::string& directory, fixtures::WrittenFiles& files) {
  const Result<std::string> authority = disk.ReadAll(directory + "/ca.pem");
  if (!files.empty() || !authority.ok() || !fixtures::IsLocalAuthority(*authority)) return;
  if (!disk.Exists(directory + "/prometheus-files.yml") || !disk.Exists(directory + "/targets/https.json")) return;
  for (const char* name : {"ca.pem", "token", "kubeconfig", "targets/https.json", "targets/http.json"})
    files.Adopt(name);
  for (auto [name, text] : EmbeddedMonitoring()) files.Adopt(std::string(name.substr(kShippedPrefix.size())));
}

}  // namespace

Result<std::unique_ptr<MonitoringFolder>> MonitoringFolder::Fill(fixtures::ProcessCluster& cluster,
                                                                 const std::string& path) {
  if (path.empty()) return std::unique_ptr<MonitoringFolder>();
  auto folder = std::make_unique<MonitoringFolder>(cluster, path);
  AdoptFilesOfEarlierRelease(cluster.env().disk(), path, folder->files_);
  if (!cluster.Pump([&] { return folder->nodes_.synced(); }, kAnswerTime)) {
    return Status(Code::kDeadlineExceeded, "the API server does not answer");
  }
  for (const auto step : {&MonitoringFolder::Publish, &MonitoringFolder::WriteCredentials,
                          &MonitoringFolder::WriteShippedFiles, &MonitoringFolder::WriteTargets}) {
    if (Status status = (folder.get()->*step)(); !status.ok()) return status;
  }
  return folder;
}

MonitoringFolder::MonitoringFolder(fixtures::ProcessCluster& cluster, std::string path)
    : cluster_(cluster),
      path_(std::move(path)),
      files_(path_),
      nodes_(cluster.env(), cluster.client(), client::kNodes),
      rewrite_(cluster.env()) {
  nodes_.AddHandler([this](const Value& old, const Value& now) { OnNode(old, now); });
  nodes_.Start();
}

Status MonitoringFolder::Publish() {
  client::KubeClient& client = cluster_.client();
  // Those of an earlier start may be of processes that there are no more.
  const auto former = AwaitCall(cluster_, [&](auto done) {
    client.List({client::kServices, kSystemNamespace, "", ""}, {.label_selector = kJobLabel}, done);
  });
  if (!former.ok()) return former.status();
  for (const Value& service : (*former)["items"].items()) {
    const auto deleted =
        AwaitCall(cluster_, [&](auto done) { client.Delete(client::RefTo(client::kServices, service), {}, done); });
    if (!deleted.ok()) return deleted.status();
  }
  for (const fixtures::MetricsTarget& target : cluster_.metrics_targets()) {
    if (Status made = ApplyObject(cluster_, client::kServices, "Service", ServiceOfTarget(target)); !made.ok())
      return made;
  }
  return AdmitPrometheus(cluster_);
}

Status MonitoringFolder::WriteCredentials() {
  constexpr int64_t kYearInSeconds = int64_t{365} * 24 * 3600;
  const auto token = AwaitCall(cluster_, [&](auto done) {
    cluster_.client().Create({client::kServiceAccounts, kSystemNamespace, kAccountName, "token"},
                             Obj({{"spec", Obj({{"expirationSeconds", kYearInSeconds}})}}), {}, done);
  });
  if (!token.ok()) return token.status();
  const auto admin = fixtures::ReadKubeconfig(cluster_.env().disk(), cluster_.KubeconfigPath());
  if (!admin.ok()) return admin.status();
  client::KubeClientOptions account;
  account.tls.mode = admin->tls.mode;
  account.tls.ca_pem = admin->tls.ca_pem;
  account.bearer_token = (*token)["status"]["token"].str();
  Status status = files_.Write("ca.pem", account.tls.ca_pem);
  if (status.ok()) status = files_.Write("token", account.bearer_token);
  if (!status.ok()) return status;
  return files_.Write("kubeconfig",
                      client::FormatKubeconfig(kAccountName, "https://" + admin->servers.front(), account));
}

Status MonitoringFolder::WriteShippedFiles() {
  const std::string loader = std::filesystem::exists("/lib64") ? "/lib64" : "/lib";
  for (auto [name, shipped] : EmbeddedMonitoring()) {
    ConsumePrefix(name, kShippedPrefix);
    std::string text = WithPlaceholder(std::string(shipped), "${FOLDER}", path_);
    text = WithPlaceholder(std::move(text), "${CLUSTER}", cluster_.folder());
    if (Status written = files_.Write(std::string(name), WithPlaceholder(std::move(text), "${LOADER}", loader));
        !written.ok()) {
      return written;
    }
  }
  return Status::Ok();
}

Status MonitoringFolder::WriteTargets() {
  std::vector<Value> secure;
  std::vector<Value> plain;
  for (const fixtures::MetricsTarget& target : cluster_.metrics_targets()) {
    (target.has_tls ? secure : plain)
        .push_back(FileTarget(target.port, Obj({{"job", target.job}, {"instance", target.process}})));
  }
  for (const auto& [name, node] : nodes_.objects()) {
    if (KubeletPortOf(node) == 0) continue;
    const Value labels = Obj({{"job", "kubelet"}, {"instance", name}, {"node", name}});
    for (const char* path : {"/metrics", "/metrics/resource"}) {
      secure.push_back(
          FileTarget(KubeletPortOf(node), labels.With("__metrics_path__", path).With("metrics_path", path)));
    }
  }
  const Status written = files_.Write("targets/https.json", api::ToJson(Value::Array(std::move(secure))));
  return written.ok() ? files_.Write("targets/http.json", api::ToJson(Value::Array(std::move(plain)))) : written;
}

void MonitoringFolder::OnNode(const Value& old, const Value& now) {
  if (KubeletPortOf(old) == KubeletPortOf(now) || rewrite_.pending()) return;
  rewrite_.Start(100ms, [this] {
    const Status written = WriteTargets();
    if (!written.ok()) cluster_.env().Log(runtime::Severity::kWarning, "monitoring", written.message());
  });
}

}  // namespace kp::cli
