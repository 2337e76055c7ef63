// Commands of an ordinary user that need root, run as root of namespaces of his own.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/rootless/open_gateway_ports.h"
#include "fixtures/rootless/open_node_ports.h"
#include "fixtures/rootless/outside.h"

namespace kp::cli {

// Runs `inside` as root there, in a process of its own; its exit code, or why this user may not. `outside` is for
// OpenedCluster.
Result<int> AsOwnRoot(const std::function<int(const std::string& outside)>& inside);

// A cluster in there, connected to the network outside in both directions.
class OpenedCluster {
 public:
  using Tell = std::function<void(const std::string&)>;

  // Before the cluster starts: chooses ports that are free outside for its API and for a store under fault injection,
  // configures name resolution, and connects it to an external store.
  static Status Prepare(const std::string& outside, fixtures::ProcessClusterOptions& options);

  // `tell` gets a line for each missing feature. Fails if the API cannot be reached from outside.
  static Result<std::unique_ptr<OpenedCluster>> Open(fixtures::ProcessCluster& cluster, const std::string& outside,
                                                     const Tell& tell);

  // Makes this TCP port of the machine's loopback, or a free one for 0, lead to the same one in here.
  Result<int> OpenLoopbackPort(int wanted);

 private:
  std::unique_ptr<fixtures::OutsideLine> line_;
  std::unique_ptr<fixtures::OpenNodePorts> node_ports_;
  std::unique_ptr<fixtures::OpenGatewayPorts> gateway_ports_;
};

}  // namespace kp::cli
