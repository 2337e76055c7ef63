// The basis of a behaviour: the kind of source that supports it. docs/reference/conformance.md defines the kinds.
#pragma once

#include <string_view>

#include "reference/base/status.h"

namespace kp::conformance {

// In ascending order of strength.
enum class Basis { kRoadmap, kImplementation, kApiReference, kDocumentation };
inline constexpr Basis kBases[] = {Basis::kDocumentation, Basis::kApiReference, Basis::kImplementation,
                                   Basis::kRoadmap};

// "api-reference" and so on, as in the catalogue, on the command line and in results.json.
std::string_view BasisName(Basis basis);
Result<Basis> ParseBasis(std::string_view name);

// Whether `--basis chosen` selects a behaviour of `basis`. The documentation includes the API reference.
bool Includes(Basis chosen, Basis basis);

// The strongest basis among the references in a source's `page`, which are separated by "; ". A reference is a link
// with an optional remark, an API type such as "core/v1 PodSpec", or a section such as "roadmap 1.2". Returns
// kInvalidArgument if any reference is of no known kind.
Result<Basis> BasisOfPage(std::string_view page);

}  // namespace kp::conformance
