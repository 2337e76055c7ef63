// The file system of a node with a stock kubelet.
#pragma once

#include <string>

#include "reference/base/status.h"

namespace kp::cli {

// Call it in new mount and PID namespaces. The new root is an overlay of the machine's, so mount points and hostPath
// volumes leave no trace. /var/lib and /var/log are in the directory `cluster_directory`/`node`, and that of the
// cluster keeps its path. Sysctls that are not namespaced are read-only.
Status EnterNodeRoot(const std::string& cluster_directory, const std::string& node);

}  // namespace kp::cli
