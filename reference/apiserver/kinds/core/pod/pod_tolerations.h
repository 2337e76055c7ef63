// The rules of a pod's tolerations.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckTolerations(const Checked& tolerations);

}  // namespace kp::apiserver
