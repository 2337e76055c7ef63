#include "reference/kubelet/pods/hosts_file.h"

#include "reference/api/views/pod.h"
#include "reference/kubelet/pods/container_config.h"

namespace kp::kubelet {

using api::Value;

namespace {

constexpr std::string_view kLocal =
    "# Kubernetes-managed hosts file.\n"
    "127.0.0.1\tlocalhost\n"
    "::1\tlocalhost ip6-localhost ip6-loopback\n"
    "fe00::0\tip6-localnet\n"
    "fe00::0\tip6-mcastprefix\n"
    "fe00::1\tip6-allnodes\n"
    "fe00::2\tip6-allrouters\n";

std::string OwnNames(const Value& pod, const std::string& cluster_domain) {
  const std::string host = HostnameOf(pod);
  const std::string full = FullHostnameOf(pod, cluster_domain);
  return full == host ? host : full + "\t" + host;
}

}  // namespace

std::string HostsFileOf(const Value& pod, const std::string& ip, const std::string& cluster_domain,
                        std::string_view node_file, const std::string& second_ip) {
  const api::PodView view(pod);
  std::string text;
  if (view.HostNetwork()) {
    text = "# Kubernetes-managed hosts file (host network).\n" + std::string(node_file);
  } else {
    text = std::string(kLocal) + ip + "\t" + OwnNames(pod, cluster_domain) + "\n";
    if (!second_ip.empty()) text += second_ip + "\t" + OwnNames(pod, cluster_domain) + "\n";
  }
  const Value& aliases = view.Spec()["hostAliases"];
  if (aliases.size() == 0) return text;
  text += "\n# Entries added by HostAliases.\n";
  for (const Value& alias : aliases.items()) {
    text += alias["ip"].str();
    for (const Value& name : alias["hostnames"].items()) text += "\t" + name.str();
    text += "\n";
  }
  return text;
}

}  // namespace kp::kubelet
