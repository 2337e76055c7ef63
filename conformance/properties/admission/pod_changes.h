// Changes to a restricted pod, which together give each control of the Pod Security Standards each kind of value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

const std::vector<Value>& PodChanges();
// The changes whose verdict at their `level` differs between their `version` and the one before it.
Value PodChangesAtEdges();
// The containers in which a change can be made, and "pod" if it can be made in the pod's security context.
std::vector<Value> PlacesOf(const Value& change);

// A restricted pod with one container of each kind, after `changes`, each of which has a `place`. The settings that a
// container can inherit are in the pod if `inherits` is "yes", in the containers if it is "no", or else in both.
Value SecuredPod(const std::string& name, const Value& changes, std::string_view inherits);

}  // namespace kp::conformance
