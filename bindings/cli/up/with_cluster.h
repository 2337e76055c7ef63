// `kubeproof up [flags] -- COMMAND`: a cluster for as long as a command runs.
#pragma once

#include <string>
#include <vector>

namespace kp::cli {

struct ClusterCommand {
  std::vector<std::string> flags;    // of `kubeproof up`
  std::vector<std::string> command;  // with its arguments; finds programs on PATH
  bool store_only = false;
};

// The command gets the variables that `up` prints, KUBECONFIG among them. Returns its exit code, or 128 and the number
// of the signal that ended it; what `up` returns if the cluster does not start.
int RunWithCluster(const ClusterCommand& wanted);

}  // namespace kp::cli
