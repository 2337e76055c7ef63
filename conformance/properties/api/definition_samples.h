// Parts of CustomResourceDefinitions that the documentation allows or forbids.
#pragma once

#include "reference/api/value.h"

namespace kp::conformance {

// Topics by their names. Each has lists of `valid` and `invalid` schemas. Those in `unbounded` are valid unless they
// are repeated, and those in `correlated` unless they are below a list without keys. `misjudged` names contradictions.
api::Value SampleSchemas();
// Lists of `valid` and `invalid` merge patches. Each changes the `spec` of a definition, one `version`, or the `root`
// of that version's schema. `by` names a contradiction.
api::Value SampleEdits();

}  // namespace kp::conformance
