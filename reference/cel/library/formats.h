// What the cost of a call depends on in a named format.
#pragma once

#include <cstdint>

#include "reference/cel/value.h"

namespace kp::cel {

// Of the regular expression that stands for a kubernetes.NamedFormat in the cost of `validate`.
uint64_t RegexSizeOf(const Value& format);

}  // namespace kp::cel
