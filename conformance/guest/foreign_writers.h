// Controllers of the cluster that add labels, annotations or finalizers to objects shortly after their creation. A test
// that follows the versions of its object can lose the race against them.
#pragma once

#include <string>
#include <string_view>

#include "conformance/context.h"

namespace kp::conformance {

inline constexpr std::string_view kForeignWriter = "a controller of the cluster changes new ";

// The change that explains the failure, as a clause; "" if there is none. It creates objects and watches what happens.
std::string ForeignWriterAgainst(Context& t, std::string_view failure);

}  // namespace kp::conformance
