// The class of Ingresses that name none. Source: kubernetes v1.37.0 plugin/pkg/admission/network/defaultingressclass.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"

namespace kp::api {

// The name of the newest one that is marked as the default, of several that are as new the first by name; "" without.
std::string DefaultIngressClassOf(const std::vector<Value>& classes);

}  // namespace kp::api
