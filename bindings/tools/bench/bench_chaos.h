// What experiments cost: seeds in the simulator, and system calls that faults look at.
#pragma once

#include "bindings/tools/bench/bench.h"

namespace kp::cli {

Result<Measures> BenchChaos(const BenchOptions& options);

}  // namespace kp::cli
