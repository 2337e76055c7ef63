// Copies of an operator's objects that belong to another owner, and that it therefore has to leave alone.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "chaos/hunt/operators/trials/operator_cluster.h"

namespace kp::chaos::operators {

// Objects like these, as another custom resource with another name would have them.
std::vector<api::Value> BystandersOf(const api::Value& created, const std::string& owner);

class Bystanders {
 public:
  explicit Bystanders(OperatorCluster& cluster) : cluster_(cluster) {}

  // A kind that cannot be copied in this way has none.
  void Create(const std::vector<api::Value>& objects);
  // A finding for each that the operator has written to.
  Findings Harm(const Observation& seen) const;

 private:
  OperatorCluster& cluster_;
  std::map<std::string, api::Value> bystanders_;
};

}  // namespace kp::chaos::operators
