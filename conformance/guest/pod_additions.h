// The fields and containers that a cluster's admission adds to a probe pod, in a form that can be added to other pods.
//
// The additions have the shape of a pod, with the further key `everyContainer` for the fields that each of the pod's
// own containers gets. They refer to no object and no image of the cluster, so a pod with them runs in the simulator.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/guest/sidecars.h"
#include "reference/api/value.h"

namespace kp::conformance {

// Returns null if there are none. `sent` has one container. `defaulted` names the resources that come from a
// LimitRange.
api::Value AdditionsTo(const api::Value& sent, const api::Value& made, const std::set<std::string>& defaulted);

// Returns whether the additions include the change at this path of ChangesByAdmission.
bool IsImitable(std::string_view path);

// Returns the pod with those additions that it lacks. `sidecars` says where the added containers go.
api::Value WithAdditions(const api::Value& pod, const api::Value& additions, const Sidecars& sidecars);

// Returns names such as "securityContext" and "the container istio-proxy".
std::vector<std::string> NamesOfAdditions(const api::Value& additions);

}  // namespace kp::conformance
