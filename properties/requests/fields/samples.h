// The built-in objects of `conform compare --fields`: at least one valid object of each kind that Kubernetes 1.34
// stores.
#pragma once

#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::requests {

// In any text of an object, this is replaced by the temporary namespace of the server that receives it. The names of
// cluster-scoped samples contain it too, so that they belong to one run.
constexpr std::string_view kNamespacePlaceholder = "kubeproof-compare-namespace";

std::vector<api::Value> BuiltinSamples();

}  // namespace kp::requests
