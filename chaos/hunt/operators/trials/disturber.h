// The disturbances of an operator's objects and pods, as other controllers and people cause them.
#pragma once

#include <string>

#include "chaos/hunt/operators/oracles/reference.h"
#include "chaos/hunt/operators/trials/api_faults.h"
#include "chaos/hunt/operators/trials/hunt_cluster.h"

namespace kp::chaos::operators {

// Whether edit-object knows an edit for an object with these fields.
bool CanBeEdited(std::string_view resource, const Fields& fields);

// Registers an API group whose server is missing, as that of metrics-server often is. Discovery then fails in part.
Status AddUnavailableApi(HuntCluster& cluster);

class Disturber {
 public:
  Disturber(HuntCluster& cluster, const Reference& reference) : cluster_(cluster), reference_(reference) {}

  // Returns the general key of the object, once the mirror shows the disturbance, or "" if it cannot be caused.
  std::string Begin(const TimedApiFault& planned);
  // Keeps one of the operator's objects from being removed, as a pod does that takes long to stop.
  void HoldDependent();
  // Whether the disturbance lasts until End is called.
  bool is_lasting() const { return !undo_.is_null(); }
  void End();

 private:
  // Null if there is none.
  api::Value Find(const std::string& target) const;
  std::string KeyOf(const api::Value& object) const;
  Status Hold(const api::Value& object);

  HuntCluster& cluster_;
  const Reference& reference_;
  api::Value object_;
  api::Value undo_;  // a merge patch
};

}  // namespace kp::chaos::operators
