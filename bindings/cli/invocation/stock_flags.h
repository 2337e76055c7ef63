// The flags that put binaries of a real Kubernetes release into a cluster of processes.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "fixtures/backends/releases/stock_release.h"

namespace kp::cli {

struct StockFlags : fixtures::StockRequest {
  // --kubernetes, --stock and --feature-gates.
  void AddTo(Flags& flags);
  // Sets `components`. The error is one of usage. `real_containers`: the command was asked for them, so kubelet and
  // kube-proxy can be stock, and are by default.
  Status Check(bool real_containers);
  // As they were given, to repeat a run.
  std::vector<std::string> Words() const;
};

}  // namespace kp::cli
