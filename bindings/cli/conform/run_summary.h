// The text that a run of conform prints between its tests and its verdict.
#pragma once

#include "conformance/engine/run_options.h"

namespace kp::cli {

void PrintSummary(const conformance::ConformResult& ended);

}  // namespace kp::cli
