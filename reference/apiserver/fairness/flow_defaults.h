// The FlowSchemas and PriorityLevelConfigurations that every cluster has.
// Source: k8s.io/apiserver v0.37.3 pkg/apis/flowcontrol/bootstrap/default.go.
#pragma once

#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::apiserver {

const std::vector<api::Value>& DefaultFlows();
// The default object of that kind and name; null if there is none.
api::Value DefaultFlow(std::string_view kind, std::string_view name);

}  // namespace kp::apiserver
