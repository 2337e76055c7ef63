#include "reference/kubelet/pods/sandbox_config.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/sysctls.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::ContainerPortView;
using api::ContainerView;
using api::PodView;
using api::Value;

namespace {

constexpr std::string_view kHandler = "runc";  // what others call containers like these
constexpr size_t kLongestHostname = 64;

bool HasPrivileged(const PodView& pod) {
  return std::ranges::any_of(pod.AllContainers(), [](const ContainerView& container) {
    return container.SecurityContext()["privileged"].AsBool();
  });
}

// On the node's own network every port is one of the node's.
std::vector<HostPort> HostPortsOf(const PodView& pod) {
  std::vector<HostPort> ports;
  if (pod.HostNetwork()) return ports;
  for (ContainerView container : pod.Containers()) {
    for (ContainerPortView port : container.Ports()) {
      if (port.HostPort() == 0) continue;
      ports.push_back({static_cast<int>(port.HostPort()), static_cast<int>(port.ContainerPort()),
                       std::string(port.Protocol()), std::string(port.HostIp())});
    }
  }
  return ports;
}

}  // namespace

SandboxConfig SandboxConfigOf(const Value& object, std::string resolv_conf, const std::string& cluster_domain,
                              int64_t node_memory) {
  const PodView pod(object);
  SandboxConfig config;
  config.ns = pod.Namespace();
  config.name = pod.Name();
  config.uid = pod.Uid();
  config.host_network = pod.HostNetwork();
  const bool full = pod.Spec()["setHostnameAsFQDN"].AsBool();
  config.hostname = full ? FullHostnameOf(object, cluster_domain) : HostnameOf(object);
  if (config.host_network) config.hostname = pod.NodeName();
  config.memory_volumes = MemoryVolumesOf(object, node_memory);
  config.resolv_conf = std::move(resolv_conf);
  config.host_ports = HostPortsOf(pod);
  if (pod.Spec()["shareProcessNamespace"].AsBool()) config.processes = Processes::kPod;
  if (pod.HostPid()) config.processes = Processes::kNode;
  config.host_ipc = pod.HostIpc();
  config.privileged = HasPrivileged(pod);
  config.networks = object["metadata"]["annotations"]["k8s.v1.cni.cncf.io/networks"].str();
  config.sysctls = SysctlsOf(object);
  return config;
}

// Source: kubernetes pkg/kubelet/util/util.go, GetNodenameForKernel.
Status CheckHostname(const std::string& name) {
  if (name.size() <= kLongestHostname) return Status::Ok();
  return {Code::kInvalidArgument, "failed to construct FQDN from pod hostname and cluster domain, FQDN " + name +
                                      " is too long (64 characters is the max, " + std::to_string(name.size()) +
                                      " characters requested)"};
}

Status CheckHandler(const std::string& handler) {
  if (handler.empty() || handler == kHandler) return Status::Ok();
  return {Code::kNotFound, "no runtime for " + Quote(handler) + " is configured"};
}

}  // namespace kp::kubelet
