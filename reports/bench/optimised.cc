// This is not part of the command line, because that is never optimized.
#include "reports/bench/bench.h"

namespace kp::cli {

bool IsOptimised() {
#ifdef __OPTIMIZE__
  return true;
#else
  return false;
#endif
}

}  // namespace kp::cli
