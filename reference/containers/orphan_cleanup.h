// Cleans up after pods whose supervisor was killed, or is to be: processes, control groups and folders. Network and
// mounts end with the last process by themselves.
#pragma once

#include <string>

namespace kp::containers {

// Kills and removes what can be removed now. True when nothing is left; else call it again in a moment.
bool CleanUpPod(const std::string& pod_folder);
// Of all pods of all nodes whose folders are in `cluster_folder`. Also unmounts what CSI drivers have mounted there.
bool CleanUpCluster(const std::string& cluster_folder);

}  // namespace kp::containers
