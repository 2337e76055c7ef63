// A cluster as Python holds it, and the clients that use it.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "bindings/python/core/awaited.h"
#include "bindings/python/core/session.h"
#include "fixtures/cluster/cluster.h"

namespace kp::python {

// Clients keep their cluster: they use its Env.
class Held : public Object {
 public:
  explicit Held(std::unique_ptr<fixtures::Cluster> cluster) : cluster_(std::move(cluster)) {}
  fixtures::Cluster& cluster() const { return *cluster_; }

 private:
  std::unique_ptr<fixtures::Cluster> cluster_;
};
using HeldCluster = std::shared_ptr<Held>;

// Of any sign; cut to 200 years.
Duration FromSeconds(double seconds);

// Lets the cluster run until `done`; false when `budget` passed before. Throws Raised when the request must end.
bool Pump(Session& session, const Held& held, const std::function<bool()>& done, Duration budget);

// Each adds the methods of one kind of object.
void AddClusters(Methods& methods);
void AddKube(Methods& methods);
void AddStores(Methods& methods);
void AddFaults(Methods& methods);
void AddHistories(Methods& methods);
void AddReports(Methods& methods);
void AddRuns(Methods& methods);

}  // namespace kp::python
