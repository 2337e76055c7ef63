// What a Placement asks for, and what its status says. The kind is defined in placements.yaml.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "reference/api/api_status.h"
#include "reference/api/value.h"

namespace kp::federation {

// What came of placing the object on a cluster, or of removing it.
struct Outcome {
  int64_t generation = 0;  // of the Placement
  bool was_wanted = false;
  api::ApiResult<api::Value> object;  // null: it is gone
};
using Outcomes = std::map<std::string, Outcome>;  // the last one, by cluster

// Whether the cluster is to have the object.
bool IsWantedOn(const api::Value& placement, const std::string& cluster);
// Whether the outcome is that of what the Placement asks for now.
bool IsCurrent(const Outcome& outcome, const api::Value& placement, const std::string& cluster);
// The template with the cluster's patch, the namespace and the owner.
api::Value ObjectFor(const api::Value& placement, const std::string& cluster);

// A cluster is in the status from before it gets the object until it is known not to have it. So the status says where
// something is left to delete, also after a restart.
api::Value NextStatus(const api::Value& placement, const Outcomes& outcomes,
                      const std::function<bool(const std::string&)>& is_member);

}  // namespace kp::federation
