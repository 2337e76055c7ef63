// The part of a health check that sends requests from inside pods: to another node, to a Service, and to its DNS name.
#pragma once

#include <vector>

#include "conformance/guest/health_check.h"

namespace kp::conformance {

// `servers` are running pods of `service`, one on each node. Nodes whose pods cannot even reach themselves, such as
// simulated ones, are left out, and so is a namespace in which the cluster has put a NetworkPolicy.
std::vector<Outage> CheckNetwork(fixtures::Cluster& cluster, const ProbeSite& site, const api::Value& service,
                                 const std::vector<api::Value>& servers, const HealthCheckOptions& options);

}  // namespace kp::conformance
