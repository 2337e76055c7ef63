// For work that takes its time while the process' event loop does not run.
#pragma once

namespace kp::containers {

// From now on, SIGINT and SIGTERM wait for IsInterrupted. Child processes inherit this.
void DeferInterruptions();

// Whether a SIGINT or SIGTERM waits that the process takes as an event later.
bool IsInterrupted();

}  // namespace kp::containers
