// The addresses of a pod and of its node as the kubelet reports them: one, or one of each family.
// Source: kubernetes pkg/kubelet/kubelet_pods.go, sortPodIPs and generateAPIPodStatus.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/kubelet/pods/pod_worker.h"

namespace kp::kubelet {

// Without those that are "".
std::vector<std::string> BothIps(const std::string& first, const std::string& second);

// The one of the node's primary family comes first. A pod on the node's network has the node's. None without a sandbox.
std::vector<std::string> PodIpsOf(const PodWorker& worker, const std::vector<std::string>& host_ips);

// As status.podIPs and status.hostIPs list them.
api::Value IpList(const std::vector<std::string>& ips);
// With podIP and podIPs, if there are any.
api::Value WithPodIps(const api::Value& status, const std::vector<std::string>& ips);

}  // namespace kp::kubelet
