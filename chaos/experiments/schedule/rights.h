// The least that RBAC has to allow for one experiment to run on a cluster, and to be undone.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/client/kube.h"

namespace kp::chaos {

// What verbs are about.
struct RightSubject {
  std::string group;
  std::string resource;                                   // "pods/eviction", or a path that is no resource: "/readyz"
  std::string name;                                       // "": all
  auto operator<=>(const RightSubject&) const = default;  // NOLINT: takes it for a null pointer
};
// Verbs by their subject, by namespace. The namespace "" is the whole cluster.
using Rights = std::map<std::string, std::map<RightSubject, std::set<std::string>>>;

// The resource of a kind that neither Kubernetes nor the experiment defines, by an object of it.
using FindResource = std::function<Result<client::Resource>(const api::Value& object)>;

// Of an experiment that uses agents, and whose run has this number in the journal. What its programs and commands need
// is not known. kInvalidArgument for what would need far more rights than its faults, or cannot run twice.
Result<Rights> RightsFor(const Experiment& experiment, const std::string& run, const FindResource& find);

}  // namespace kp::chaos
