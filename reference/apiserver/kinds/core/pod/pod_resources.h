// The rules of what containers and pods need of a node.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// resources and resizePolicy of one container. `spec` is its pod's.
void CheckContainerResources(const Checked& container, const api::Value& spec);
// Of the pod as a whole: resources, overhead and resourceClaims.
void CheckPodResources(const Checked& spec);
// `amounts` are what a pod takes beside its containers, as `place` says.
void CheckOverhead(const Checked& place, const api::Value& amounts);

}  // namespace kp::apiserver
