// Links to the logs of containers, named as log collectors expect them in /var/log/containers:
// POD_NAMESPACE_CONTAINER-ID.log.
//
// Source: kubernetes v1.37.0 pkg/kubelet/kuberuntime/legacy.go, logSymlink.
#pragma once

#include <string>

#include "reference/base/status.h"
#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

// For a container that has started. Links to its earlier runs go with their logs.
Status LinkLog(const std::string& links_folder, const PodSpec& pod, const std::string& container, const std::string& id,
               const std::string& log_path);
// Removes the links into `log_folder` that lead to no file any more.
void RemoveDeadLogLinks(const std::string& links_folder, const std::string& log_folder);

}  // namespace kp::containers
