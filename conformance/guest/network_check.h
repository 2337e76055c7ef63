// The part of a health check that sends requests from inside pods: to another node, to a Service, and to its DNS name.
#pragma once

#include <vector>

#include "conformance/guest/health_check.h"

namespace kp::conformance {

// Bytes, with the MTU of Ethernet.
inline constexpr size_t kMoreThanOnePacket = 2000;

struct ProbeService {
  api::Value service;
  std::vector<api::Value> servers;  // its running pods, one on each node
};

// Adds its findings to `report`. Nodes whose pods cannot even reach themselves, such as simulated ones, are left out.
// If the cluster has put a NetworkPolicy into the namespace, another one allows the requests of these pods.
void CheckNetwork(fixtures::Cluster& cluster, const ProbeSite& site, const ProbeService& probe,
                  const HealthCheckOptions& options, HealthReport& report);

}  // namespace kp::conformance
