// The line that tells the reader of a failure which kind of source supports the behaviour.
#pragma once

#include <string>
#include <string_view>

#include "reports/results.h"

namespace kp::reports {

// Such as "basis: documentation". It is empty if the run records no basis for `id`, as for a health check.
std::string BasisLine(const RunRecord& run, std::string_view id);

}  // namespace kp::reports
