// Mistakes in the input of an audit. They give exit code 2, whatever else keeps a release from being audited.
#pragma once

#include <vector>

#include "chaos/audit/charts/repository/declared.h"

namespace kp::chaos::charts {

// Returns an error for each part of a built release that cannot be parsed, unless the release already fails.
std::vector<Status> UnreadablePartsOf(const Declared& declared);

// Returns an error for each object that is meant for Flux or Argo CD, but whose kind is misspelled.
std::vector<Status> MisspelledKindsIn(const Manifest& manifest);

}  // namespace kp::chaos::charts
