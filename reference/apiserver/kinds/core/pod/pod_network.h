// The rules of a pod's names, name servers and ports on the node.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckPodNetwork(const Checked& spec);

}  // namespace kp::apiserver
