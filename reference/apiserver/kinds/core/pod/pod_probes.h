// The rules of what is done to a container while it runs: probes and hooks.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// Of one container: livenessProbe, readinessProbe, startupProbe and lifecycle. `spec` is its pod's.
void CheckProbesAndHooks(const Checked& container, const api::Value& spec);

}  // namespace kp::apiserver
