// What an object uses of the ResourceQuotas of its namespace.
// Source: kubernetes pkg/quota/v1/evaluator/core, and the documentation's "Resource Quotas".
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "reference/api/quantity.h"
#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::api {

// By the names that limits have: {"pods": 1, "requests.cpu": 100m, "count/pods": 1}.
using QuotaUse = std::map<std::string, Quantity, std::less<>>;

// `resource` is one as messages name it: "pods", "deployments.apps". A pod that has ended, or should have by `now`,
// holds nothing but its place in the store.
QuotaUse QuotaUseOf(std::string_view resource, const Value& object, WallTime now);
// Of a list such as `requests`.
QuotaUse AmountsOf(const Value& list);
// Of a pod's containers, `part` being "requests" or "limits": what they need together, or any init container with the
// sidecars that were started before it.
QuotaUse ContainersUse(const Value& spec, std::string_view part);
// Of a pod: what it says for itself as a whole, and for all else what its containers need.
QuotaUse PodUse(const Value& spec, std::string_view part);
// Returns the pod with the resources that its containers hold during a resize: the larger of the old and new amounts,
// or the old ones if the kubelet has found the resize infeasible.
Value WithHeldResources(const Value& pod);
// The same for the requests of the pod as a whole.
Value HeldPodLevelRequests(const Value& pod);
// Whether objects of `resource` may use what `limit` is about.
bool IsLimitOf(std::string_view limit, std::string_view resource);
// The VolumeAttributesClasses that a claim requests, has, or is changing to.
std::set<std::string> AttributesClassesOf(const Value& claim);
// Whether the quota's scopes take the object in.
bool IsInScope(const Value& quota, std::string_view resource, const Value& object);
// Containers must say what they need of some limits: "limits.cpu for: a,b; limits.memory for: b", or "".
std::string UnsaidLimits(const Value& hard, const Value& pod);

}  // namespace kp::api
