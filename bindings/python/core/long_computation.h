// Computations that can take minutes, such as the check of a history.
#pragma once

#include <functional>

#include "bindings/python/core/session.h"

namespace kp::python {

// Returns the result of `work`, or throws its Failure. The event loops of real clusters keep running meanwhile, so that
// their faults and Leases are renewed. `work` may run in a child process, and must neither call Python nor change the
// session.
api::Value ComputeBesideLoops(Session& session, const std::function<api::Value()>& work);

}  // namespace kp::python
