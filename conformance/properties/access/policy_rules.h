// The rules of roles, and the requests that they allow.
#pragma once

#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/draw.h"

namespace kp::conformance {

// A rule always has an invented verb, API group, resource or path, so it grants nothing that exists.
Value DrawResourceRule(Draw& draw);
Value DrawPathRule(Draw& draw);
// Replaces the verbs by an invented one if the rule covers a resource or a path that may exist.
Value WithoutRealPermissions(const Value& rule);

// A request has the attributes of a SubjectAccessReview: verb, and either path or group, resource, subresource and
// name. The text does not define "*/status" and "things/*", so `is_generous` says whether they are wildcards.
bool Allows(const Value& rule, const Value& request, bool is_generous);

// Each combination of the rule's lists as a request, in which "*" and an absent name stand for all.
std::vector<Value> RequestsOf(const Value& rule);

bool Contains(const Value& list, const Value& item);

}  // namespace kp::conformance
