#include "reference/containers/cri/configs.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "reference/base/strings.h"
#include "reference/containers/cri/runtime.pb.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/runtime/kernel_paths.h"
#include "reference/kubelet/pods/resolver_config.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

using kubelet::Processes;

namespace {

constexpr int64_t kCpuPeriodMicros = 100000;

void SetNamespaces(const kubelet::SandboxConfig& sandbox, cri::NamespaceOption& options) {
  options.set_network(sandbox.host_network ? cri::NODE : cri::POD);
  options.set_ipc(sandbox.host_ipc ? cri::NODE : cri::POD);
  options.set_pid(sandbox.processes == Processes::kNode  ? cri::NODE
                  : sandbox.processes == Processes::kPod ? cri::POD
                                                         : cri::CONTAINER);
}

constexpr std::string_view kHostname = "hostname=";

std::string SharedOf(const kubelet::SandboxConfig& sandbox) {
  std::string shared;
  if (sandbox.host_network) shared += "network ";
  if (sandbox.host_ipc) shared += "ipc ";
  if (sandbox.processes == Processes::kNode) shared += "processes ";
  if (sandbox.processes == Processes::kPod) shared += "own-processes ";
  if (sandbox.privileged) shared += "devices ";
  return shared + std::string(kHostname) + sandbox.hostname;
}

// The number that CRI has for "SIGUSR1" or "SIGRTMIN+2"; 0 for the image's own signal.
// Source: k8s.io/cri-api pkg/apis/runtime/v1/api.proto, Signal.
int SignalOf(std::string_view name) {
  constexpr std::string_view kByNumber[] = {
      "",        "SIGABRT", "SIGALRM",   "SIGBUS",  "SIGCHLD",   "SIGCLD",   "SIGCONT", "SIGFPE",  "SIGHUP",
      "SIGILL",  "SIGINT",  "SIGIO",     "SIGIOT",  "SIGKILL",   "SIGPIPE",  "SIGPOLL", "SIGPROF", "SIGPWR",
      "SIGQUIT", "SIGSEGV", "SIGSTKFLT", "SIGSTOP", "SIGSYS",    "SIGTERM",  "SIGTRAP", "SIGTSTP", "SIGTTIN",
      "SIGTTOU", "SIGURG",  "SIGUSR1",   "SIGUSR2", "SIGVTALRM", "SIGWINCH", "SIGXCPU", "SIGXFSZ"};
  constexpr int kFirstRealTime = 35;
  constexpr int kLastRealTime = 65;
  for (const auto& [base, number] : {std::pair("SIGRTMIN", kFirstRealTime), std::pair("SIGRTMAX", kLastRealTime)}) {
    // What follows has its sign: "+2", "-3".
    if (!ConsumePrefix(name, base)) continue;
    if (name.starts_with('+')) name.remove_prefix(1);
    return number + static_cast<int>(ParseInt(name).value_or(0));
  }
  const auto* found = std::ranges::find(kByNumber, name);
  return found == std::end(kByNumber) ? 0 : static_cast<int>(found - std::begin(kByNumber));
}

void SetSeccomp(const kubelet::Security& security, cri::SecurityProfile& to) {
  if (security.privileged || security.seccomp == kubelet::Seccomp::kUnconfined)
    return to.set_profile_type(cri::SecurityProfile::Unconfined);
  if (security.seccomp == kubelet::Seccomp::kRuntimeDefault)
    return to.set_profile_type(cri::SecurityProfile::RuntimeDefault);
  to.set_profile_type(cri::SecurityProfile::Localhost);
  to.set_localhost_ref(security.seccomp_profile);
}

void SetSecurity(const kubelet::Security& security, cri::LinuxContainerSecurityContext& to) {
  if (security.user) to.mutable_run_as_user()->set_value(*security.user);
  if (security.group) to.mutable_run_as_group()->set_value(*security.group);
  for (int64_t group : security.groups) to.add_supplemental_groups(group);
  to.set_privileged(security.privileged);
  to.set_readonly_rootfs(security.read_only_root);
  to.set_no_new_privs(!security.may_gain_privileges);
  for (const std::string& name : security.add_capabilities) to.mutable_capabilities()->add_add_capabilities(name);
  for (const std::string& name : security.drop_capabilities) to.mutable_capabilities()->add_drop_capabilities(name);
  if (!security.has_image_groups) to.set_supplemental_groups_policy(cri::Strict);
  SetSeccomp(security, *to.mutable_seccomp());
  if (security.sees_kernel_files) return;
  for (const std::string& path : HiddenKernelPaths()) to.add_masked_paths(path);
  for (const std::string& path : ReadOnlyKernelPaths()) to.add_readonly_paths(path);
}

}  // namespace

void SetResources(const kubelet::Resources& resources, cri::LinuxContainerResources& to) {
  to.set_cpu_shares(resources.cpu_shares);
  if (resources.cpu_quota_micros > 0) {
    to.set_cpu_period(kCpuPeriodMicros);
    to.set_cpu_quota(resources.cpu_quota_micros);
  }
  to.set_memory_limit_in_bytes(resources.memory_bytes);
  to.set_oom_score_adj(resources.oom_score_adjustment);
  const std::map<std::string, std::string> unified = UnifiedSettings();
  to.mutable_unified()->insert(unified.begin(), unified.end());
}

cri::PodSandboxConfig SandboxMessageOf(const kubelet::SandboxConfig& config, const std::string& node,
                                       const std::string& log_folder, uint32_t attempt) {
  cri::PodSandboxConfig message;
  cri::PodSandboxMetadata& metadata = *message.mutable_metadata();
  metadata.set_name(config.name);
  metadata.set_uid(config.uid);
  metadata.set_namespace_(config.ns);
  metadata.set_attempt(attempt);
  // On the node's network the node's name stays.
  if (!config.host_network) message.set_hostname(config.hostname);
  message.set_log_directory(log_folder);
  const kubelet::ResolverConfig resolver = kubelet::ParseResolvConf(config.resolv_conf);
  cri::DNSConfig& dns = *message.mutable_dns_config();
  dns.mutable_servers()->Assign(resolver.servers.begin(), resolver.servers.end());
  dns.mutable_searches()->Assign(resolver.searches.begin(), resolver.searches.end());
  dns.mutable_options()->Assign(resolver.options.begin(), resolver.options.end());
  for (const kubelet::HostPort& port : config.host_ports) {
    cri::PortMapping& mapping = *message.add_port_mappings();
    mapping.set_protocol(port.protocol == "UDP" ? cri::UDP : port.protocol == "SCTP" ? cri::SCTP : cri::TCP);
    mapping.set_container_port(port.container_port);
    mapping.set_host_port(port.number);
    mapping.set_host_ip(port.ip);
  }
  auto& labels = *message.mutable_labels();
  labels[kNodeLabel] = node;
  labels["io.kubernetes.pod.name"] = config.name;
  labels["io.kubernetes.pod.namespace"] = config.ns;
  labels["io.kubernetes.pod.uid"] = config.uid;
  (*message.mutable_annotations())[kShared] = SharedOf(config);
  message.mutable_linux()->mutable_sysctls()->insert(config.sysctls.begin(), config.sysctls.end());
  cri::LinuxSandboxSecurityContext& security = *message.mutable_linux()->mutable_security_context();
  security.set_privileged(config.privileged);
  security.mutable_seccomp()->set_profile_type(cri::SecurityProfile::RuntimeDefault);
  SetNamespaces(config, *security.mutable_namespace_options());
  return message;
}

void ReadShared(const std::string& shared, kubelet::SandboxConfig& config) {
  for (std::string_view word : Split(shared, ' ')) {
    if (word == "network") config.host_network = true;
    if (word == "ipc") config.host_ipc = true;
    if (word == "processes") config.processes = Processes::kNode;
    if (word == "own-processes") config.processes = Processes::kPod;
    if (word == "devices") config.privileged = true;
    if (ConsumePrefix(word, kHostname)) config.hostname = std::string(word);
  }
}

cri::ContainerConfig ContainerMessageOf(const kubelet::ContainerConfig& config, const std::string& node,
                                        const kubelet::SandboxConfig& sandbox) {
  cri::ContainerConfig message;
  message.mutable_metadata()->set_name(config.name);
  message.mutable_metadata()->set_attempt(static_cast<uint32_t>(config.attempt));
  message.mutable_image()->set_image(config.image);
  message.mutable_command()->Assign(config.command.begin(), config.command.end());
  message.mutable_args()->Assign(config.args.begin(), config.args.end());
  message.set_working_dir(config.folder);
  for (const auto& [name, value] : config.environment) {
    cri::KeyValue& entry = *message.add_envs();
    entry.set_key(name);
    entry.set_value(value);
  }
  for (const std::string& device : config.cdi_devices) message.add_cdi_devices()->set_name(device);
  (*message.mutable_labels())[kNodeLabel] = node;
  (*message.mutable_labels())["io.kubernetes.container.name"] = config.name;
  (*message.mutable_annotations())[kSpecImage] = config.spec_image;
  message.set_stdin(config.input);
  message.set_stdin_once(config.input_once);
  message.set_tty(config.terminal);
  message.set_stop_signal(SignalOf(config.stop_signal));
  SetResources(config.resources, *message.mutable_linux()->mutable_resources());
  cri::LinuxContainerSecurityContext& security = *message.mutable_linux()->mutable_security_context();
  SetSecurity(config.security, security);
  cri::NamespaceOption& namespaces = *security.mutable_namespace_options();
  SetNamespaces(sandbox, namespaces);
  if (!config.beside.empty()) {
    namespaces.set_pid(cri::TARGET);
    namespaces.set_target_id(config.beside);
  }
  return message;
}

}  // namespace kp::containers
