// One change for each field of a CRD, to a value that a user might choose.
#pragma once

#include <vector>

#include "chaos/hunt/operators/search/boundary_changes.h"

namespace kp::chaos::operators {

// Most fields belong to an optional feature, and do nothing while it is off. Their changes therefore have a context:
// the specification with that feature turned on. It comes from `others`, which are objects of the same kind, if one has
// it.
std::vector<BoundaryChange> TypicalChangesOf(const api::Value& object, const api::Value& schema,
                                             const std::vector<api::Value>& others);

}  // namespace kp::chaos::operators
