// Results of CEL expressions, from the documentation of Kubernetes and the specifications to which it links.
#pragma once

#include "reference/api/value.h"

namespace kp::conformance {

// An array of tables. Each of their `rows` has the argument $a, then $b if `arguments` is 2, and then the result of
// each expression in `of`. A result is null or absent if the expression fails, and "?" if the text leaves it open. The
// first row determines the types, but one fraction makes all results doubles. `since` is the first minor release that
// has the functions.
api::Value CelSamples();

}  // namespace kp::conformance
