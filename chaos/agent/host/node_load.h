// The load of the node, which even an unprivileged container can read.
#pragma once

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

namespace kp::chaos {

// The average number of tasks that were running or waiting in the last minute, for each CPU. 0 if it is unknown.
inline double LoadPerCpu() {
  double load = 0;
  if (getloadavg(&load, 1) != 1) return 0;
  return load / static_cast<double>(std::max(sysconf(_SC_NPROCESSORS_ONLN), 1L));
}

}  // namespace kp::chaos
