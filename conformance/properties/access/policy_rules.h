// The rules of roles, and the requests that they allow.
#pragma once

#include <string>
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
// name. The text does not define "things/*", so `is_generous` says whether it is a wildcard.
bool Allows(const Value& rule, const Value& request, bool is_generous);

// Each combination of the rule's lists as a request, in which "*" and an absent name stand for all.
std::vector<Value> RequestsOf(const Value& rule);

// The sorted requests of all rules, without duplicates. Neither the order nor the grouping of permissions is promised.
Value PermissionsOf(const Value& rules);

// `kind` is that of the role.
Value BindingOf(const std::string& name, const std::string& kind, const std::string& role, const Value& subject);

bool Contains(const Value& list, const Value& item);

}  // namespace kp::conformance
