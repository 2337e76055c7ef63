// The report of a run of conform while the run lasts, so that a job that is killed leaves the results so far.
#pragma once

#include "reports/results.h"

namespace kp::cli {

// A copy that is cheap to write often. Only tests that did not pass have their steps and their descriptions.
reports::RunRecord Abridged(const reports::RunRecord& run);

}  // namespace kp::cli
