// The methods that reach into pods through the API server.
#pragma once

#include "bindings/python/core/session.h"

namespace kp::python {

// Exec and port forwarding.
void AddPodStreams(Methods& methods);
// HTTP requests at a fixed rate.
void AddTraffic(Methods& methods);

}  // namespace kp::python
