// The kubelet's /logs/, which is /var/log upstream. Several nodes may share a machine here, so it has only the logs of
// this node's containers: pods/NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log.
#pragma once

#include <string_view>

#include "reference/kubelet/server/served_pods.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::kubelet {

// Sends a file, the listing of a directory, or 404. `path` begins with "/logs/".
void SendNodeLog(runtime::Disk& disk, ServedPods& pods, std::string_view path, transport::HttpResponder& responder);

}  // namespace kp::kubelet
