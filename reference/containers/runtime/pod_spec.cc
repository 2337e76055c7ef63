#include "reference/containers/runtime/pod_spec.h"

#include <algorithm>
#include <iterator>

namespace kp::containers {
namespace {

// Settings of a pod that shares its network with nobody, as far as its node lets it have them: a user namespace does
// not know all groups. Source: containerd internal/cri/config/config_unix.go, EnableUnprivilegedPorts and
// EnableUnprivilegedICMP.
constexpr const char* kUsualSettings[] = {"-net/ipv4/ip_unprivileged_port_start=0",
                                          "-net/ipv4/ping_group_range=0 2147483647"};

std::vector<std::string> SysctlsOf(const kubelet::SandboxConfig& config) {
  std::vector<std::string> settings;
  // The pod's own come later.
  if (!config.host_network) settings.assign(std::begin(kUsualSettings), std::end(kUsualSettings));
  for (const auto& [name, value] : config.sysctls) {
    std::string path = name;
    for (char& c : path) c = c == '.' ? '/' : c == '/' ? '.' : c;
    // Repeating a usual setting asks for nothing more, so it also works for traced containers.
    const std::string setting = path + "=" + value;
    if (std::find(settings.begin(), settings.end(), "-" + setting) == settings.end()) settings.push_back(setting);
  }
  return settings;
}

}  // namespace

PodSpec SpecOf(const kubelet::SandboxConfig& config, const VolumeFolders& volumes, const NodeNetwork& network) {
  PodSpec spec;
  spec.ns = config.ns;
  spec.name = config.name;
  spec.uid = config.uid;
  spec.hostname = config.hostname;
  spec.host_network = config.host_network;
  spec.host_ipc = config.host_ipc;
  if (config.processes == kubelet::Processes::kPod) spec.processes = "pod";
  if (config.processes == kubelet::Processes::kNode) spec.processes = "node";
  spec.node_network = network.path();
  spec.bridge = NodeNetwork::kBridge;
  // Neighbours, too, are reached through the node: only so does it see both ways of a connection that its rules for
  // Services have changed.
  spec.prefix = 32;
  spec.gateway = network.gateway();
  spec.second_gateway = network.gateway(1);
  spec.sysctls = SysctlsOf(config);
  for (const kubelet::MemoryVolume& volume : config.memory_volumes) {
    spec.memory.push_back({.path = volumes.PathOf(config.uid, volume.name, {}),
                           .limit = volume.limit_bytes,
                           .group = volume.group.value_or(-1)});
  }
  return spec;
}

}  // namespace kp::containers
