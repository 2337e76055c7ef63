#include "chaos/hunt/operators/trials/operator_pod.h"

#include <algorithm>

#include "chaos/hunt/operators/shipped/container_setup.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr char kAccountPath[] = "/var/run/secrets/kubernetes.io/serviceaccount";
// No volume has a name with a dot.
constexpr char kAccountVolume[] = "service.account";
constexpr char kHosts[] = "/etc/hosts";
constexpr size_t kLongestLabel = 63;
constexpr std::string_view kTemporary = "/tmp/";

Status WriteWithParents(const std::string& path, const std::string& text) {
  const Status made = containers::MakeFolders(path.substr(0, path.rfind('/')));
  return made.ok() ? containers::WriteFile(path, text) : made;
}

// Without a mount namespace, a program finds its files only if it is told their paths.
void NameSourcesOfMounts(OperatorLaunch& launch) {
  const auto rewrite = [&](std::string& text) {
    const size_t at = text.find('=') + 1;
    // The deepest mount is the last.
    const auto mount = std::find_if(launch.mounts.rbegin(), launch.mounts.rend(), [&](const auto& each) {
      return (text.substr(at) + "/").starts_with(each.first + "/");
    });
    if (mount != launch.mounts.rend()) text.replace(at, mount->first.size(), mount->second);
  };
  for (std::string& word : launch.command) rewrite(word);
  for (auto& [name, value] : launch.environment) rewrite(value);
  launch.mounts.clear();
}

}  // namespace

OperatorPod::OperatorPod(HuntCluster& cluster, SocketRedirect& sockets, Options options)
    : cluster_(cluster),
      sockets_(sockets),
      options_(std::move(options)),
      container_(options_.release.shipped
                     ? ContainerNamed(options_.installed.pod["spec"], options_.release.shipped->container)
                     : Value()) {}

Value OperatorPod::Source(const std::string& resource, const std::string& name) const {
  return cluster_.mirror().Get(resource, options_.release.shipped->ns() + "/" + name);
}

// A volume below /tmp keeps its place below the directory that TMPDIR names without a mount namespace. The certificates
// of controller-runtime's webhooks are there.
std::string OperatorPod::DirectoryOf(const std::string& volume) const {
  for (const Value& mount : container_["volumeMounts"].items()) {
    const bool is_temporary = mount["mountPath"].AsString().starts_with(kTemporary) && !mount.Has("subPath");
    if (mount["name"].AsString() == volume && is_temporary) return cluster_.directory() + mount["mountPath"].str();
  }
  return cluster_.directory() + "/volumes/" + volume;
}

Status OperatorPod::WriteVolumes() {
  const Value& pod = options_.installed.pod;
  for (const Value& volume : pod["spec"]["volumes"].items()) {
    const std::string directory = DirectoryOf(volume["name"].str());
    if (Status made = containers::MakeFolders(directory); !made.ok()) return made;
    for (const auto& [name, text] :
         FilesOfVolume(pod, volume, std::bind_front(&OperatorPod::Source, this), options_.door.bearer_token)) {
      const std::string path = directory + "/" + name;
      if (const auto old = files_.find(path); old != files_.end() && old->second == text) continue;
      if (Status written = WriteWithParents(path, text); !written.ok()) return written;
      files_[path] = text;
    }
  }
  return Status::Ok();
}

Status OperatorPod::WriteCredentials(OperatorLaunch& launch) const {
  const std::string kubeconfig = cluster_.directory() + "/operator.kubeconfig";
  const std::string& server = options_.door.servers.front();
  launch.environment["KUBECONFIG"] = kubeconfig;
  for (std::string& word : launch.command) {
    if (const size_t at = word.find("{}"); at != std::string::npos) word.replace(at, 2, kubeconfig);
  }
  const std::optional<ShippedOperator>& shipped = options_.release.shipped;
  // fabric8 takes a file that begins with a brace for JSON.
  const std::string tls = shipped ? "\n    certificate-authority-data: " + Base64Encode(options_.door.tls.ca_pem) : "";
  const Status written = containers::WriteFile(
      kubeconfig,
      "apiVersion: v1\nkind: Config\ncurrent-context: hunt\nclusters:\n- name: hunt\n  cluster:\n    server: " +
          Quote((shipped ? "https://" : "http://") + server) + tls + "\nusers:\n- name: hunt\n  user: {" +
          (shipped ? "token: " + Quote(options_.door.bearer_token) : "") +
          "}\ncontexts:\n- name: hunt\n  context: {cluster: hunt, user: hunt" +
          (shipped ? ", namespace: " + Quote(shipped->ns()) : "") + "}\n");
  if (!written.ok() || !shipped) return written;
  const std::string account = DirectoryOf(kAccountVolume);
  for (const auto& [name, text] : {std::pair("/token", options_.door.bearer_token),
                                   {"/ca.crt", options_.door.tls.ca_pem},
                                   {"/namespace", shipped->ns()}}) {
    if (Status file = WriteWithParents(account + name, text); !file.ok()) return file;
  }
  launch.mounts[kAccountPath] = account;
  // If the hunt itself runs in a pod, the operator must not find that cluster.
  launch.environment["KUBERNETES_SERVICE_HOST"] = options_.can_mount ? "127.0.0.1" : "";
  launch.environment["KUBERNETES_SERVICE_PORT"] = options_.can_mount ? server.substr(server.rfind(':') + 1) : "";
  return Status::Ok();
}

void OperatorPod::AddMounts(OperatorLaunch& launch) const {
  for (const Value& mount : container_["volumeMounts"].items()) {
    const auto volumes = options_.installed.pod["spec"]["volumes"].items();
    const Value* volume = std::ranges::find(volumes, mount["name"], [](const Value& each) { return each["name"]; });
    std::string path = mount["mountPath"].str();
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    // An empty volume at /tmp or /home would hide files that the program needs.
    const auto is_below = [&](const std::string& file) {
      return (fixtures::Absolute(file) + "/").starts_with(path + "/");
    };
    const bool hides = is_below(".") || is_below(cluster_.directory()) || std::ranges::any_of(launch.command, is_below);
    if (volume == volumes.end() || (!IsProjected(*volume) && hides)) continue;
    const std::string source =
        DirectoryOf(mount["name"].str()) + (mount["subPath"].empty() ? "" : "/" + mount["subPath"].str());
    if (!cluster_.env().disk().Exists(source)) (void)containers::MakeFolders(source);
    launch.mounts[path] = source;
  }
}

// Programs find their pod by the host name, and some resolve that name. Source: the kubelet's
// truncatePodHostnameIfNeeded.
Status OperatorPod::NameHost(OperatorLaunch& launch) const {
  const Value& pod = options_.installed.pod;
  const std::string name(pod["spec"]["hostname"].AsString(pod["metadata"]["name"].AsString()).substr(0, kLongestLabel));
  launch.host_name = name.substr(0, name.find_last_not_of("-.") + 1);
  const Result<std::string> hosts = containers::ReadFile(kHosts);
  const std::string own = cluster_.directory() + "/operator.hosts";
  launch.mounts.try_emplace(kHosts, own);
  return containers::WriteFile(own, (hosts.ok() ? *hosts : "") + "\n127.0.0.1 " + launch.host_name + "\n");
}

Result<OperatorLaunch> OperatorPod::Prepare() {
  prober_.reset();
  is_probing_ = is_ready_ = false;
  OperatorLaunch launch{options_.release.command};
  if (!container_.is_null()) {
    launch.environment = VariablesOf(options_.installed.pod, container_, std::bind_front(&OperatorPod::Source, this));
    if (Status written = WriteVolumes(); !written.ok()) return written;
    AddMounts(launch);
    if (Status named = options_.can_mount ? NameHost(launch) : Status::Ok(); !named.ok()) return named;
  }
  if (Status written = WriteCredentials(launch); !written.ok()) return written;
  if (options_.takes_arguments) launch.command = WithShippedArguments(launch.command, container_, launch.environment);
  if (options_.can_mount || container_.is_null()) return launch;
  NameSourcesOfMounts(launch);
  const Status made = containers::MakeFolders(launch.environment["TMPDIR"] = cluster_.directory() + "/tmp");
  return made.ok() ? Result<OperatorLaunch>(launch) : made;
}

bool OperatorPod::IsReady() {
  const Value& probe = container_["readinessProbe"]["httpGet"];
  const int port = PortNumber(container_, probe["port"]);
  if (port == 0 || is_ready_ || is_probing_) return port == 0 || is_ready_;
  if (!prober_) {
    transport::HttpClientOptions options{.endpoints = {"127.0.0.1:" + std::to_string(sockets_.PortFor(port))}};
    options.http2 = false;
    options.tls.insecure = true;
    if (probe["scheme"] == Value("HTTPS")) options.tls.mode = transport::TlsOptions::Mode::kTls;
    auto client = transport::HttpClient::Create(cluster_.env(), options);
    if (!client.ok()) return false;
    prober_ = std::move(*client);
  }
  is_probing_ = true;
  prober_->Send({.target = probe["path"].empty() ? "/" : probe["path"].str(), .timeout = 2s},
                [this](const Result<transport::HttpResponse>& response) {
                  is_probing_ = false;
                  is_ready_ = response.ok() && response->status < 400;
                });
  return false;
}

}  // namespace kp::chaos::operators
