// The volumes and claims of the model in binding.cc, and the documented reasons against a pair of them.
#pragma once

#include <set>
#include <string>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"

namespace kp::conformance::binding_model {

Value DrawBindings(Draw& draw);
Value WithoutAttributesClasses(const Value& input);
Value VolumeObject(const std::string& name, const Value& drawn);
Value ClaimObject(Trial& t, const std::string& name, const Value& drawn);
Value ClassOf(const Value& object);
std::set<std::string> ModesIn(const Value& part);
// The first reason against a pair, or "". Both are as the user wrote them. The text leaves open whether labels and
// attributes classes matter to a pair that was chosen in advance, so these reasons are then "unspecified".
std::string Mismatch(const Value& claim, const Value& volume);

}  // namespace kp::conformance::binding_model
