// The part of a failure that stays the same when it happens again for the same reason.
#pragma once

#include <string>
#include <string_view>

#include "reports/results.h"

namespace kp::conformance {

// The text without its generated names, addresses, counts and times. HTTP status codes stay.
std::string WithoutVolatileWords(std::string_view text);

// The step at which the test failed and its failed checks, all without volatile words. `message` is the
// result's message as the test gave it.
std::string CauseOf(const reports::TestResult& result, std::string_view message);

}  // namespace kp::conformance
