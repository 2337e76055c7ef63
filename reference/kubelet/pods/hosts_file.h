// The /etc/hosts of a pod's containers: its own names and core/v1 PodSpec hostAliases.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::kubelet {

// The volume that holds the file. No volume of a pod can have this name.
inline constexpr char kHostsVolume[] = "pod.hosts";

// On the node's network the names are those of `node_file`, the text of the node's own.
std::string HostsFileOf(const api::Value& pod, const std::string& ip, const std::string& cluster_domain,
                        std::string_view node_file, const std::string& second_ip = "");

}  // namespace kp::kubelet
