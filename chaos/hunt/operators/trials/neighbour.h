// A second copy of a sample, which comes and goes while the first one has to stay as it is.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/operators/trials/operator_cluster.h"
#include "chaos/hunt/operators/trials/scenario.h"

namespace kp::chaos::operators {

class Neighbour {
 public:
  // The copy has either another name in the same namespace, or the same name in another.
  enum class Place : unsigned char { kSameNamespace, kOtherNamespace };

  Neighbour(OperatorCluster& cluster, const Scenario& scenario, Place place);

  // Fails if the copy is rejected, or if the sample has no namespace and the place needs one.
  Status Create();
  // In another namespace, it deletes that namespace with all of its objects.
  Status Delete();
  // The copy of the main custom resource.
  const api::Value& main() const { return main_; }
  // Whether one of these writes, as StepRecord has them, is to another resource than that of the copy.
  bool HasCausedWork(const std::vector<std::string>& writes) const;
  // The Services of the sample that also select pods of the copy, although the copy has Services of its own.
  Findings SharedSelectors() const;

 private:
  OperatorCluster& cluster_;
  const Scenario& scenario_;
  const Place place_;
  api::Value main_;
  std::set<std::string> earlier_;  // the UIDs of the sample's pods and Services
};

}  // namespace kp::chaos::operators
