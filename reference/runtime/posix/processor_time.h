#pragma once

#include <sys/types.h>

#include "reference/base/time.h"

namespace kp::runtime::posix {

// What the process has had of the processors so far; nothing for one that is gone.
Duration ProcessorTimeOf(pid_t pid);
// Whether it runs, or waits for nothing but a processor.
bool IsRunnable(pid_t pid);

}  // namespace kp::runtime::posix
