// The model of the values that the expressions of a ValidatingAdmissionPolicy see, and of the messages that they give.
#pragma once

#include "conformance/properties/admission/policy_world.h"

namespace kp::conformance {

// It shares the world of the model of matching, because Kubernetes takes long to discover the kinds of a new one.
void CheckPolicyExpressions(Context& t, const PolicyWorld& world);

}  // namespace kp::conformance
