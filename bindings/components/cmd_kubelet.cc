// kubeproof tool component kubelet: a node. Upstream's flag names.
#include <sys/resource.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/kubelet_certificate_flags.h"
#include "bindings/components/kubelet_config_file.h"
#include "bindings/components/kubelet_eviction_flags.h"
#include "bindings/components/kubelet_server_flags.h"
#include "bindings/components/node_firewall.h"
#include "bindings/components/node_proxy.h"
#include "fixtures/clients/service_browser.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/architecture.h"
#include "reference/base/emulated_version.h"
#include "reference/base/strings.h"
#include "reference/containers/cri/cri_runtime.h"
#include "reference/containers/kubelet_directory.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/registry/access.h"
#include "reference/containers/runtime/process_runtime.h"
#include "reference/kubelet/certificates/joining_node.h"
#include "reference/kubelet/kubelet.h"
#include "reference/kubelet/simulated/sim_runtime.h"
#include "reference/metrics/serving/port.h"

namespace kp::cli {
namespace {

// "a=b" into the map; kInvalidArgument for anything else.
Status TakePairs(const char* flag, const std::vector<std::string>& pairs, std::map<std::string, std::string>& to) {
  for (const std::string& pair : pairs) {
    size_t equals = pair.find('=');
    if (equals == std::string::npos || equals == 0) {
      return {Code::kInvalidArgument, std::string("--") + flag + ": expected KEY=VALUE, got " + Quote(pair)};
    }
    to[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  return Status::Ok();
}

// "key=value:effect", as upstream's --register-with-taints.
Status TakeTaints(const std::vector<std::string>& texts, std::vector<api::Value>& to) {
  for (const std::string& text : texts) {
    const size_t equals = text.find('=');
    const size_t colon = text.rfind(':');
    if (equals == std::string::npos || equals == 0 || colon == std::string::npos || colon < equals) {
      return {Code::kInvalidArgument, "--register-with-taints: expected KEY=VALUE:EFFECT, got " + Quote(text)};
    }
    api::Value taint = api::Obj({{"key", text.substr(0, equals)}, {"effect", text.substr(colon + 1)}});
    const std::string value = text.substr(equals + 1, colon - equals - 1);
    to.push_back(value.empty() ? taint : taint.With("value", value));
  }
  return Status::Ok();
}

Status TakeRelease(const std::vector<std::string>& versions, int& release) {
  const Result<int> emulated = EmulatedRelease(versions);
  if (emulated.ok()) release = *emulated;
  return emulated.status();
}

// Of the file system that `folder` is on, or will be.
uint64_t DiskBytes(const std::string& folder) {
  std::filesystem::path path = std::filesystem::absolute(folder);
  while (!std::filesystem::exists(path)) path = path.parent_path();
  return std::filesystem::space(path).capacity;
}

// What this machine has, for containers that really run on it.
std::map<std::string, std::string> OwnResources(const std::string& folder) {
  const long page = sysconf(_SC_PAGESIZE);
  return {{"cpu", std::to_string(sysconf(_SC_NPROCESSORS_ONLN))},
          {"memory", std::to_string(sysconf(_SC_PHYS_PAGES) / 1024 * page) + "Ki"},
          {"ephemeral-storage", std::to_string(DiskBytes(folder) / 1024) + "Ki"},
          {"pods", "110"}};
}

std::string OwnKernel() {
  utsname system{};
  uname(&system);
  return system.release;
}

// Of this process.
kubelet::ContainerUsage OwnUsage() {
  rusage used{};
  getrusage(RUSAGE_SELF, &used);
  const auto nanos = [](const timeval& time) { return 1'000'000'000 * time.tv_sec + 1000 * time.tv_usec; };
  std::ifstream statm("/proc/self/statm");
  uint64_t size = 0;
  uint64_t resident = 0;
  uint64_t shared = 0;
  statm >> size >> resident >> shared;
  const auto page_bytes = static_cast<uint64_t>(sysconf(_SC_PAGESIZE));
  return {.cpu_nanos = static_cast<uint64_t>(nanos(used.ru_utime) + nanos(used.ru_stime)),
          .memory_bytes = resident * page_bytes,
          .rss_bytes = (resident - shared) * page_bytes};
}

// For containers that really run here.
void DescribeMachine(const std::string& folder, kubelet::KubeletOptions& options) {
  options.node.resources = OwnResources(folder);
  options.node.kernel = OwnKernel();
  std::ifstream("/proc/sys/kernel/random/boot_id") >> options.node.boot_id;
  options.node.architecture = kArchitecture;
  options.server.own_usage = OwnUsage;
  options.csi.root = std::filesystem::absolute(folder);
  options.cdi_folders.push_back(options.csi.root + "/cdi");  // of this node alone, where a machine has several
}

// Pods find the kubelet at the node's address, also where it runs outside of the node's `network`.
void ServeInNodeNetwork(const std::string& network, kubelet::KubeletOptions& options) {
  if (network.empty()) return;
  options.server.in_node_network = [network, ip = options.node.ip](const auto& listen) {
    const containers::NetworkVisit visit(network);
    return visit.status().ok() ? listen(ip) : visit.status();
  };
}

// As --node-ip has them.
std::string NodeIpsOf(const kubelet::NodeOptions& node) {
  return node.second_ip.empty() ? node.ip : node.ip + "," + node.second_ip;
}

// The runtime and where it lives.
struct RuntimeFlags {
  std::string kind = "simulated";
  std::string endpoint;  // of another runtime, which is then used
  containers::ProcessRuntimeOptions process;
  std::string image_age;
  std::string network_kubeconfig;  // of who knows all pods
  std::vector<std::string> cni_plugins;
  bool network_attachments = false;
  containers::Fd lock;

  void AddTo(Flags& flags) {
    process.folder = "/var/lib/kubeproof/kubelet";
    process.program = "/proc/self/exe";
    process.host_folders = containers::kHostFolders;
    process.pull_environment = fixtures::NetworkVariables();
    flags.Text("runtime", &kind);
    flags.Text("container-runtime-endpoint", &endpoint);
    flags.Text("root-dir", &process.folder);
    flags.List("image-store", &process.images);
    flags.Text("container-log-links", &process.log_links);
    flags.Text("hosts-dir", &process.host_folders);
    flags.Text("network-namespace", &process.network);
    flags.Integer("pods-end-with", &process.lifeline);
    flags.Boolean("host-network-only", &process.host_network_only);
    flags.Integer("image-gc-high-threshold", &process.garbage.high_percent);
    flags.Integer("image-gc-low-threshold", &process.garbage.low_percent);
    flags.Text("minimum-image-ttl-duration", &image_age);
    flags.Text("network-kubeconfig", &network_kubeconfig);
    flags.Text("cni-conf-dir", &process.cni.config_folder);
    flags.List("cni-bin-dir", &cni_plugins);
    flags.Boolean("network-attachments", &network_attachments);
  }

  Status Check() {
    const int low = process.garbage.low_percent;
    const int high = process.garbage.high_percent;
    if (low < 0 || low >= high || high > 100) {
      return {Code::kInvalidArgument,
              "the limits must be 0 <= --image-gc-low-threshold < --image-gc-high-threshold <= 100"};
    }
    if (!process.log_links.empty() && (kind != "process" || !endpoint.empty())) {
      return {Code::kInvalidArgument, "--container-log-links needs --runtime process"};
    }
    if ((!process.cni.config_folder.empty() || network_attachments) && (kind != "process" || !endpoint.empty())) {
      return {Code::kInvalidArgument, "--cni-conf-dir and --network-attachments need --runtime process"};
    }
    if (network_attachments && network_kubeconfig.empty()) {
      return {Code::kInvalidArgument, "--network-attachments needs --network-kubeconfig"};
    }
    if (!cni_plugins.empty()) process.cni.plugin_folders = cni_plugins;
    if (image_age.empty()) return Status::Ok();
    const auto age = ParseDuration(image_age);
    if (!age.ok()) return {Code::kInvalidArgument, "--minimum-image-ttl-duration: " + age.status().message()};
    process.garbage.minimum_age = *age;
    return Status::Ok();
  }

  // Whose pods' packets pass a kernel.
  bool has_network() const { return kind == "process" || !endpoint.empty(); }

  // The simulated runtime has no directory.
  Status LockDirectory() {
    if (!has_network()) return Status::Ok();
    Result<containers::Fd> locked = containers::LockKubeletDirectory(process.folder);
    if (!locked.ok()) return {locked.status().code(), locked.status().message() + "; choose another --root-dir"};
    lock = std::move(*locked);
    return Status::Ok();
  }

  Result<std::unique_ptr<kubelet::ContainerRuntime>> Make(runtime::Env& env, const client::KubeClientOptions& client,
                                                          const kubelet::NodeOptions& described) {
    const std::string& node = described.name;
    const std::string& node_ip = described.ip;
    if (!endpoint.empty()) {
      auto made = containers::CriRuntime::Create(env, {.endpoint = endpoint,
                                                       .folder = process.folder,
                                                       .node = node,
                                                       .node_ip = node_ip,
                                                       .network = process.network,
                                                       .garbage = process.garbage});
      if (!made.ok()) return made.status();
      return std::unique_ptr<kubelet::ContainerRuntime>(std::move(*made));
    }
    if (kind == "simulated") {
      auto network = network_kubeconfig.empty() ? client : fixtures::ReadKubeconfig(env.disk(), network_kubeconfig);
      if (!network.ok()) return network.status();
      return std::unique_ptr<kubelet::ContainerRuntime>(std::make_unique<kubelet::SimRuntime>(
          env, node_ip, fixtures::MakeServiceBrowser(env, *network, node, NodeIpsOf(described)), described.second_ip));
    }
    if (kind != "process") return Status(Code::kInvalidArgument, "--runtime must be process or simulated");
    process.node_ip = node_ip;
    if (network_attachments) {
      const auto options = fixtures::ReadKubeconfig(env.disk(), network_kubeconfig);
      if (!options.ok()) return options.status();
      auto reader = client::KubeClient::Create(env, *options);
      if (!reader.ok()) return reader.status();
      process.cni.client = std::move(*reader);
    }
    auto made = containers::ProcessRuntime::Create(env, process);
    process.cni.client.reset();  // it must not outlive `env`
    if (!made.ok()) return made.status();
    return std::unique_ptr<kubelet::ContainerRuntime>(std::move(*made));
  }
};

// What the command line does not say. Fields without effect are named, as a typing mistake would be.
Status TakeConfigFile(const std::string& path, Flags& flags) {
  const auto wrong = [&path](const Status& why) {
    return Status(Code::kInvalidArgument, "--config " + path + ": " + why.message());
  };
  const auto text = fixtures::ReadText(path);
  if (!text.ok()) return {Code::kInvalidArgument, "--config: " + text.status().message()};
  const auto config = ParseKubeletConfig(*text, std::filesystem::absolute(path).parent_path());
  if (!config.ok()) return wrong(config.status());
  if (!config->others.empty()) {
    std::fprintf(stderr, "kubeproof tool component kubelet: %s: ignored, not supported here: %s\n", path.c_str(),
                 Join(config->others, ", ").c_str());
  }
  const Status taken = flags.ParseOthers(config->flags);
  return taken.ok() ? taken : wrong(taken);
}

// What decides where packets of the node's pods go.
struct PacketRules {
  std::unique_ptr<proxy::Proxy> proxy;           // null: another process has it, or nobody
  std::unique_ptr<firewall::Firewall> firewall;  // likewise
  std::unique_ptr<metrics::Port> proxy_metrics;

  Status Make(runtime::Env& env, const client::KubeClientOptions& client, const ProxyFlags& flags,
              const RuntimeFlags& runtime, kubelet::KubeletOptions& options) {
    const std::string& node = options.node.name;
    if (!flags.mode.empty()) {
      auto made = flags.Make(env, client, node, NodeIpsOf(options.node), runtime.process.network);
      if (!made.ok()) return made.status();
      proxy = std::move(*made);
      auto port = metrics::Port::Open(env, {flags.metrics_address}, [this](auto& page) { proxy->WriteMetrics(page); });
      if (!port.ok()) return port.status();
      proxy_metrics = std::move(*port);
    }
    if (!runtime.has_network() || runtime.network_kubeconfig.empty()) return Status::Ok();
    if (!runtime.process.cni.config_folder.empty()) {
      env.Log(runtime::Severity::kWarning, "firewall", "NetworkPolicies are left to the CNI plugins of this node");
      return Status::Ok();
    }
    auto made = MakeFirewall(env, runtime.network_kubeconfig, node, runtime.process.network, flags.mode);
    if (!made.ok()) return made.status();
    firewall = std::move(*made);
    if (firewall == nullptr) return Status::Ok();
    options.isolate = [firewall = firewall.get()](const api::Value& pod, std::function<void()> then) {
      firewall->Admit(pod, std::move(then));
    };
    return Status::Ok();
  }
};

// One process for both: a node of `up` is ready sooner, and smaller, than with two.
struct NodeProcess : runtime::Actor {
  std::unique_ptr<kubelet::Kubelet> kubelet;
  std::shared_ptr<PacketRules> rules;
};

// What the node says of itself, and what its pods find there.
struct NodeFlags {
  kubelet::KubeletOptions& options;
  std::string cloud_provider;
  std::vector<std::string> labels;
  std::vector<std::string> capacity;
  std::vector<std::string> taints;
  std::vector<std::string> versions;

  void AddTo(Flags& flags) {
    flags.Boolean("stand-ins", &options.stand_ins);
    flags.List("csi-driver", &options.csi.endpoints);
    flags.List("cdi-spec-dirs", &options.cdi_folders);
    flags.Text("hostname-override", &options.node.name);
    flags.Text("node-ip", &options.node.ip);
    flags.List("register-with-taints", &taints);
    flags.List("node-labels", &labels);
    flags.List("capacity", &capacity);
    flags.List("cluster-dns", &options.resolver.cluster_dns);
    flags.Text("cluster-domain", &options.resolver.cluster_domain);
    flags.Text("resolv-conf", &options.resolver.node_file);
    flags.Text("pod-manifest-path", &options.manifest_folder);
    flags.Text("seccomp-profile-root", &options.seccomp_folder);
    flags.List("allowed-unsafe-sysctls", &options.allowed_sysctls);
    flags.List("emulated-version", &versions);
    flags.Choice("cloud-provider", {"", "external"}, &cloud_provider);
  }

  Status Take() const {
    options.node.external_cloud = !cloud_provider.empty();
    const auto addresses = ParseNodeIps(options.node.ip);
    if (!addresses.ok()) return addresses.status();
    options.node.ip = addresses->front().ToString();
    if (addresses->size() > 1) options.node.second_ip = addresses->back().ToString();
    Status valid = TakePairs("node-labels", labels, options.node.labels);
    if (valid.ok()) valid = TakePairs("capacity", capacity, options.node.resources);
    if (valid.ok()) valid = TakeTaints(taints, options.node.taints);
    return valid.ok() ? TakeRelease(versions, options.node.release) : valid;
  }
};

}  // namespace

int RunKubelet(int argc, char** argv) {
  ProcessFlags process;
  RuntimeFlags runtime_flags;
  KubeletServerFlags server_flags;
  KubeletCertificateFlags certificate_flags;
  KubeletEvictionFlags eviction_flags;
  ProxyFlags proxy_flags;
  std::string config_file;
  kubelet::KubeletOptions options;
  NodeFlags node_flags{.options = options};
  Flags flags;
  process.AddTo(flags);
  runtime_flags.AddTo(flags);
  server_flags.AddTo(flags);
  certificate_flags.AddTo(flags);
  eviction_flags.AddTo(flags);
  proxy_flags.AddTo(flags);
  node_flags.AddTo(flags);
  flags.Text("config", &config_file);
  flags.IgnoredSwitch("register-node");
  Status parsed = flags.Parse(argc, argv);
  if (parsed.ok() && !config_file.empty()) parsed = TakeConfigFile(config_file, flags);
  if (!parsed.ok()) return Complain("tool component kubelet", parsed.message(), kUsage);
  if (certificate_flags.kubeconfig.empty())
    return Complain("tool component kubelet", "--kubeconfig is required", kUsage);
  if (options.node.name.empty())
    return Complain("tool component kubelet", "--hostname-override is required: the name of the node", kUsage);
  if (runtime_flags.kind == "process" || !runtime_flags.endpoint.empty()) {
    DescribeMachine(runtime_flags.process.folder, options);
  } else if (!options.csi.endpoints.empty()) {
    return Complain("tool component kubelet", "--csi-driver needs real containers: --runtime process", kUsage);
  }
  Status valid = runtime_flags.Check();
  if (valid.ok()) valid = node_flags.Take();
  if (valid.ok()) valid = eviction_flags.Read(options.eviction);
  if (!valid.ok()) return Complain("tool component kubelet", valid.message(), kUsage);
  if (runtime_flags.has_network()) ServeInNodeNetwork(runtime_flags.process.network, options);
  if (process.name.empty()) process.name = "kubelet-" + options.node.name;
  return RunComponent(
      "tool component kubelet", process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
        std::vector<std::string> addresses = {options.node.ip};
        const bool elsewhere = server_flags.address != options.node.ip && server_flags.address != "0.0.0.0";
        if (elsewhere) addresses.push_back(server_flags.address);
        const auto certificates = certificate_flags.Read(env, options.node.name, addresses);
        if (!certificates.ok()) return certificates.status();
        if (Status read = server_flags.Read(env, options.node.name, options.server); !read.ok()) return read;
        if (Status locked = runtime_flags.LockDirectory(); !locked.ok()) return locked;
        auto rules = std::make_shared<PacketRules>();
        const auto begin =
            [&, rules](const client::KubeClientOptions& client) -> Result<std::unique_ptr<kubelet::Kubelet>> {
          options.client = client;
          auto containers = runtime_flags.Make(env, client, options.node);
          if (!containers.ok()) return containers.status();
          if (Status made = rules->Make(env, client, proxy_flags, runtime_flags, options); !made.ok()) return made;
          return kubelet::Kubelet::Create(env, options, std::move(*containers));
        };
        if (certificate_flags.AreRequested()) {
          return std::unique_ptr<runtime::Actor>(std::make_unique<kubelet::JoiningNode>(
              env, *certificates, begin, [rules](const transport::TlsOptions& tls) {
                return rules->proxy ? rules->proxy->RenewCertificate(tls) : Status::Ok();
              }));
        }
        auto made = begin(certificates->client);
        if (!made.ok()) return made.status();
        auto node = std::make_unique<NodeProcess>();
        node->kubelet = std::move(*made);
        node->rules = std::move(rules);
        return std::unique_ptr<runtime::Actor>(std::move(node));
      });
}

}  // namespace kp::cli
