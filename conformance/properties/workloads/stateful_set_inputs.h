// The generator of the model of StatefulSets, and the objects that follow from its inputs.
#pragma once

#include "conformance/properties/workloads/stage.h"

namespace kp::conformance::workloads {

// A valid spec, the names of its claim templates, and a list of actions.
Value DrawStatefulSet(Draw& draw);

// Its pod template has the volumes "a" and "other". A claim takes the place of the volume with its name.
Value StatefulSetWithClaims(Trial& t, const Value& spec, const Value& claims);
Value ClaimTemplate(Trial& t, std::string_view name);
// Like WrongField, for all that follows from the name that a pod must have.
std::string WrongIdentity(const Value& pod, const std::string& name, const Value& claims);

}  // namespace kp::conformance::workloads
