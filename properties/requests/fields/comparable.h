// Answers and objects of `conform compare --fields` without the parts that each cluster chooses for itself.
#pragma once

#include <string_view>
#include <vector>

#include "properties/requests/servers.h"
#include "reference/api/value.h"

namespace kp::requests {

// An answer in normal form (normal_form.h) with the namespace `ns` named as in the samples. Allocated addresses and
// ports, the name of the token volume, the requester's identity, resourceVersion, selfLink and managedFields are masked
// or removed. `sent` is the request's object.
api::Value ComparableAnswer(const Answer& answer, std::string_view ns, const api::Value& sent);

// What controllers made of `object`: its status without messages, its finalizers, and the number of its dependents of
// each kind. `others` are the objects of its namespace, with their kinds.
api::Value ControllerResult(const api::Value& object, std::string_view ns, const std::vector<api::Value>& others);

}  // namespace kp::requests
