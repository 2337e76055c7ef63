// The addresses at which the clients of a history reach the cluster's API servers.
#pragma once

#include <vector>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance::histories {

struct Servers {
  // Each has one address. Empty if the cluster lends only its own client, as in a rehearsal.
  std::vector<client::KubeClientOptions> addresses;
  size_t distinct = 1;  // API servers, at least; a load balancer may hide more
};

// The addresses of the cluster's own client, and those of DirectAddresses that serve this very namespace.
Servers FindServers(fixtures::Cluster& cluster, const api::Value& name_space);

// The addresses in the EndpointSlices of the Service default/kubernetes that may be dialled with the credentials of
// `own`. Each option requires a certificate for that Service from the kubeconfig's CA, so nobody else gets a request.
std::vector<client::KubeClientOptions> DirectAddresses(const client::KubeClientOptions& own, const api::Value& slices);

}  // namespace kp::conformance::histories
