// The rules of what pods and containers may do on a node.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckPodSecurity(const Checked& spec);
// `spec` is the pod's.
void CheckContainerSecurity(const Checked& container, const api::Value& spec);

// What fits the pod's operating system.
void CheckOs(const Checked& spec);
// {"runAsUserName": ...} of a pod or a container.
void CheckWindowsOptions(const Checked& options);

}  // namespace kp::apiserver
