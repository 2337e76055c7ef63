// How a Service of type LoadBalancer chooses an algorithm. Kubernetes leaves that to the provider, so it is an
// annotation, which the cloud's controller and the load balancer both read.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "reference/api/views/service.h"
#include "reference/base/status.h"

namespace kp::api {

inline constexpr std::string_view kAlgorithmAnnotation = "kubeproof.dev/load-balancer-algorithm";
inline constexpr std::string_view kWeightLabel = "kubeproof.dev/load-balancer-weight";  // of a pod
// Of a node that gets no traffic from load balancers, whatever its value.
inline constexpr std::string_view kExcludedNodeLabel = "node.kubernetes.io/exclude-from-external-load-balancers";

enum class BalancingAlgorithm : uint8_t {
  kRoundRobin,
  kWeightedRoundRobin,
  kSource,
  kIpHash,
  kUriHash,
  kLeastConnections,
  kLeastResponseTime,
};

// Nothing without the annotation. kInvalidArgument for an unknown name, and for a Service with other ports than TCP.
Result<std::optional<BalancingAlgorithm>> BalancingAlgorithmOf(const ServiceView& service);

}  // namespace kp::api
