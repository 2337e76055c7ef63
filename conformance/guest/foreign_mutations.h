// Changes that the cluster's own mutating webhooks and policies make to the objects of tests.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// Whether Kubernetes adds such labels, annotations or finalizers by itself.
bool IsKeyOfKubernetes(std::string_view key);

// A map of labels or annotations without the keys that admission has added to the test's objects, unless `expected`
// has them.
api::Value WithoutAddedKeys(api::Value map, const api::Value& expected, const std::vector<Creation>& creations);

// Returns the name of a webhook or policy that may change new objects of the resource, "" if there is none, and nothing
// if the user may not list them.
std::optional<std::string> MutatorOf(Context& t, const client::Resource& resource);

// Returns the path of a field that two runs of a test have sent alike, and that their clusters have stored
// differently; "" if there is none.
std::string FieldStoredDifferently(const client::Resource& resource, const std::vector<Creation>& observed,
                                   const std::vector<Creation>& control);

}  // namespace kp::conformance
