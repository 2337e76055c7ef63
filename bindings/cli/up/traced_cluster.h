// A cluster on the machine's loopback range, as `up` shows it to the machine: its node ports are those of 127.0.0.1.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "fixtures/network/doorway.h"
#include "fixtures/processes/process_cluster.h"
#include "fixtures/rootless/open_node_ports.h"

namespace kp::cli {

class TracedCluster {
 public:
  // `tell` gets a line for each port that is not available.
  TracedCluster(fixtures::ProcessCluster& cluster, const std::function<void(const std::string&)>& tell);

 private:
  Status Open(fixtures::OutsidePort wanted);

  fixtures::ProcessCluster& cluster_;
  std::map<int, std::unique_ptr<fixtures::Doorway>> doors_;
  fixtures::OpenNodePorts node_ports_;
};

}  // namespace kp::cli
