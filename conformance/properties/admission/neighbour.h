// A namespace beside that of a trial, whose objects must have no effect on the trial.
#pragma once

#include <string>

#include "conformance/trials/trial.h"

namespace kp::conformance {

// Whether the cluster is simulated and free of faults, so that time costs nothing and no cache lags for long.
inline bool IsCalmSimulation(Context& t) {
  return t.cluster().backend() == fixtures::Backend::kSim && !t.UnderFaults();
}

// Creates the object in a namespace whose name begins with that of the trial's. Namespaces are expensive, so only
// calm simulations should call this.
inline void CreateNextDoor(Trial& t, const client::Resource& resource, const api::Value& object) {
  const std::string ns = t.ns() + "-" + t.prefix();
  if (!t.Get(client::kNamespaces, ns).ok()) {
    t.MustCreate(client::kNamespaces, api::Value().With({"metadata", "name"}, ns));
    t.Eventually("the namespace has its default ServiceAccount", [&] {
      return t.GetAt({client::kServiceAccounts, ns, "default", ""}).ok();
    });
  }
  t.Must(t.CreateAt({resource, ns, "", ""}, object), "create an object in the namespace " + ns);
}

}  // namespace kp::conformance
