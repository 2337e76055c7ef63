// The generator of the model of Jobs, and the text form of their indexes.
#pragma once

#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/draw.h"

namespace kp::conformance::workloads {

// A valid spec for the containers "c", "d" and "init", and a list of actions.
Value DrawJob(Draw& draw);

using Indexes = std::set<int64_t>;
std::string TextOfIndexes(const Indexes& indexes);  // "0,1,3-5"
Indexes IndexesOfText(std::string_view text);

}  // namespace kp::conformance::workloads
