// A cluster as Python holds it, and the clients that use it.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "bindings/python/core/awaited.h"
#include "bindings/python/core/session.h"
#include "chaos/api/broken_api.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/control/control_line.h"

namespace kp::fixtures {
class RunLease;
}  // namespace kp::fixtures

namespace kp::python {

// Clients keep their cluster: they use its Env.
class Held : public Object {
 public:
  Held(std::unique_ptr<fixtures::Cluster> cluster, std::shared_ptr<chaos::BrokenApi> api)
      : api_(std::move(api)), cluster_(std::move(cluster)) {}
  fixtures::Cluster& cluster() const { return *cluster_; }
  // The API faults that are in force, for the test's programs and for components that use the proxy.
  chaos::BrokenApi& api() const { return *api_; }
  // Null unless this connection renews the Lease of a pytest session.
  std::shared_ptr<fixtures::RunLease>& lease() { return lease_; }

  std::shared_ptr<fixtures::ControlLine> control;  // only for a cluster of `kubeproof up`

 private:
  std::shared_ptr<chaos::BrokenApi> api_;
  std::unique_ptr<fixtures::Cluster> cluster_;
  std::shared_ptr<fixtures::RunLease> lease_;  // it uses the cluster's Env
};
using HeldCluster = std::shared_ptr<Held>;

// Of any sign; cut to 200 years.
Duration FromSeconds(double seconds);

// Gives the loops of real clusters a turn, if `held` is simulated. A request that runs a simulation calls it regularly,
// so that their faults stay attended. The loop of a real cluster does that by itself.
void TurnRealClusters(Session& session, const Held& held);

// Lets the cluster run until `done`; false when `budget` passed before. Throws Raised when the request must end.
bool Pump(Session& session, const Held& held, const std::function<bool()>& done, Duration budget);

// Each adds the methods of one kind of object.
void AddClusters(Methods& methods);
void AddKube(Methods& methods);
void AddInstalls(Methods& methods);
void AddStores(Methods& methods);
void AddFaults(Methods& methods);
void AddInjections(Methods& methods);
void AddProxies(Methods& methods);
void AddExperiments(Methods& methods);
void AddPodTraffic(Methods& methods);
void AddHistories(Methods& methods);
void AddClaims(Methods& methods);
void AddReports(Methods& methods);
void AddRoutingLibrary(Methods& methods);
void AddRuns(Methods& methods);

}  // namespace kp::python
